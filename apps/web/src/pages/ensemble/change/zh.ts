import type { Fill, Message } from '../../../shared/i18n/message.ts';
import type { en } from './en.ts';

const margin = ({ n, voters }: Fill): string => {
  if (Number(n) < 0) return '失去多数派，写入中断';
  return Number(n) === 0
    ? `${voters} 个投票成员都不能再出故障`
    : `${voters} 个投票成员中还能容忍 ${n} 个故障`;
};

export const zh: Record<keyof typeof en, Message> = {
  close: '关闭表单',
  plan: '变更成员',
  'change.replace': '替换',
  'change.add': '添加',
  'change.remove': '移除',
  'change.promote': '改为投票成员',
  'change.demote': '改为 observer',
  member: '成员',
  staysObserver: '保持为 observer',
  badAt: '请只填写主机和两个端口，例如 zk4:2888:3888。',
  'role.byHand':
    '在此更改角色需要每个成员的 zoo.cfg 中都有 reconfigEnabled=true。否则请用“添加”或“移除”来调整投票成员数。',
  'step.observe': ({ id }) => `把服务器 ${id} 改为 observer`,
  old: '要移除的成员',
  choose: '请选择…',
  newId: '新服务器 ID',
  newAt: '主机:quorum 端口:选举端口',
  newClient: '客户端端口',
  needsClient: ({ id }) =>
    `更改角色时，ZooKeeper 需要服务器 ${id} 的客户端端口。请填写它的 zoo.cfg 中的 clientPort；如果设置了 clientPortAddress，请填写“地址:端口”。该服务器将在此监听。`,
  'known.observer': ({ id }) => `服务器 ${id} 是此集群的 observer。`,
  'known.voter': ({ id }) => `服务器 ${id} 在此集群中有投票权。`,
  steps: '步骤',
  fill: '选择一种变更并填写各项，即可看到步骤。',
  'step.start': ({ id }) =>
    `把其他成员的 zoo.cfg 复制到服务器 ${id}，并在其 myid 文件中写入 ${id}。用以下内容替换 server 行（或 dynamicConfigFile 行），然后启动该服务器`,
  'step.join': ({ id }) => `把服务器 ${id} 作为 observer 加入：它会复制数据，暂时没有投票权`,
  'step.vote': ({ id, old }) =>
    old === undefined
      ? `把服务器 ${id} 设为投票成员`
      : `把服务器 ${id} 设为投票成员，并把服务器 ${old} 移出集群`,
  'step.leave': ({ old }) => `把服务器 ${old} 移出集群`,
  'step.stop': ({ old }) => `到所在机器上停止服务器 ${old}：集群已不再需要它`,
  throughout: (fill) => `此步骤期间及完成后：${margin(fill)}。`,
  during: (fill) => `此步骤期间：${margin(fill)}。`,
  after: (fill) => `完成后：${margin(fill)}。`,
  done: '已完成',
  begin: '继续…',
  send: '变更成员',
  waits: ({ ids }) => `所有成员同步后才能继续。正在等待服务器 ${ids}。`,
  unobserved: ({ ids }) =>
    `Vivarium 没有监控服务器 ${ids}。如果一分钟后仍然如此，请重新连接集群，并在地址中加上该服务器。`,
  stopsWrites: '现在不能进行：集群会失去多数派，所有写入都会中断。',
  even: ({ voters, fewer }) =>
    `变更后有 ${voters} 个投票成员，能容忍的故障并不比 ${fewer} 个多。建议使用奇数个投票成员；observer 不计入其中。`,
  leaderLeaves: ({ old }) =>
    `服务器 ${old} 是 leader。请先在上表中选中它并移交 leader 角色，这样客户端会保持连接。`,
  noConfiguration: '无法读取集群的配置，因此不能规划变更。',
  weighted: '此集群使用了分层多数派（分组或权重）。只有每个投票成员权重相同时，Vivarium 才能规划变更。',
  embedded: '此集群由 Vivarium 自己启动，不能增减成员。要规划成员变更，请连接在 Vivarium 之外运行的集群。',
  addEnsemble: '连接集群…',
  byHand: '此集群没有设置 reconfigEnabled=true，变更成员需要重启。完成最后一步之前，请不要关闭此页面。',
  'hand.planning': '正在规划步骤…',
  'hand.outdated': '规划这些步骤之后，集群状态发生了变化。如果还没有开始执行，请重新规划。',
  'hand.replan': '重新规划',
  'hand.server': ({ id }) => `服务器 ${id}`,
  'hand.extraVoter': ({ id }) =>
    `Vivarium 无法确认服务器 ${id} 已同步。每次重启前，请在它的机器上确认它正在服务。`,
  'hand.next': '（接下来重启这一台）',
  'hand.since': '跟踪重启',
  'hand.begin': '请在第一次重启前点击“跟踪重启”，之后 Vivarium 会标出已重启的成员。',
  'hand.blocked': ({ ids }) => `以下服务器不报告启动时间，无法跟踪其重启：${ids}。`,
};
