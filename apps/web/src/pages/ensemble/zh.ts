import type { Message } from '../../shared/i18n/message.ts';
import { SPAN_ZH } from '../../shared/i18n/span-text.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  ...SPAN_ZH,
  reasons: '问题与风险',
  uptime: ({ span }) => `已服务 ${span}`,
  'uptime.process': ({ span }) => `已运行 ${span}`,
  answer: ({ took }) => `srvr 用时 ${took}`,
  'column.member': '成员',
  'column.mode': '状态',
  'column.lag': '同步情况',
  'column.latency': '延迟',
  'column.latency.hint': '成员自己统计的请求平均耗时',
  'column.version': '版本',
  'column.stop': '能否停止',
  'role.observer': 'observer',
  vote: ({ group, weight }) => `分组 ${group}，权重 ${weight}`,
  'reason.weighted': '按配置的分组和权重计算，可达的投票成员无法构成多数派。',
  'reason.uncertain': '未观测的成员可能仍有 leader 和多数派。',
  'reason.unobserved': '集群可能仍在为客户端服务。下方是最后已知的数据。',
  'reason.mayLead': ({ name }) =>
    `${name} 有应答但不服务客户端：它是设置了 leaderServes=no 的 leader，或者仍在加入集群。`,
  'reason.stray': ({ name }) => `${name} 无法对应到独立的 server 配置行，因此不计为投票成员。`,
  'margin.unknown': '部分投票成员未观测，无法判断还能容忍多少故障。',
  'margin.doubted': ({ name }) => `${name} 从未应答，可能不是投票成员，因此无法判断还能容忍多少故障。`,
  'margin.weighted': '单个投票成员故障就可能失去多数派，见标有“请勿停止”的成员。',
  'margin.none': '无法再容忍故障。',
  'margin.some': ({ n }) => `还能容忍 ${n} 个投票成员故障。`,
  'reason.isolated': ({ name }) => `${name} 已被隔离：它与其他成员的所有链路都已切断。`,
  'reason.cuts': ({ n, names }) => `${n} 条链路已切断：${names}。两端无法互相连接。`,
  'reason.noLeader': ({ n, needed }) =>
    `尚无 leader：${n} 个投票成员有应答，需要 ${needed} 个投给同一个候选者。`,
  'reason.minority': ({ n, needed }) =>
    `只有 ${n} 个投票成员有应答，选出 leader 或提交写入需要 ${needed} 个。`,
  'reason.syncing': ({ name }) => `${name} 仍在同步，暂不计入多数派。`,
  'reason.leaders': ({ names }) => `有不止一个 leader：${names}。`,
  'reason.evenVoters': ({ voters, fewer, spare }) =>
    `${voters} 个投票成员并不比 ${fewer} 个更能容错：都只能容忍 ${spare} 个故障。请增加一个投票成员，或把其中一个改为 observer。`,
  'reason.sidTwice': ({ sid, address }) =>
    `有两台服务器使用 id ${sid}，其中一台报告的地址是 ${address}。请检查 myid 文件。`,
  'reason.sidTwiceSilent': ({ sid }) => `有两台服务器使用 id ${sid}。请检查 myid 文件。`,
  'reason.listsDiffer': ({ by, sid, theirs, ours, seers }) =>
    `关于 server ${sid} 的配置不一致：${by} 上为 ${theirs}，${seers} 上为 ${ours}。`,
  'reason.noLine': '空（没有 server 行）',
  'reason.memberRefused': ({ seers, at, why }) => `${seers} 与 ${at} 处的成员之间无法建立连接：${why}。`,
  'spare.wrong': ({ address }) => `${address} 没有应答，而且每个成员都另有地址。请更正连接串。`,
  'spare.unknown': ({ address }) => `${address} 没有应答。它可能是写错的地址，也可能属于某个未观测的成员。`,
  'spare.unlisted': ({ address }) => `${address} 不在集群的配置中。如果它已被移除，请把它从连接串中删去。`,
  'spare.duplicate': ({ address }) => `${address} 指向的成员在连接串中已有另一个地址。`,
  'link.down': '未连接',
  'ports.label': ({ host }) => `${host} 上其他成员的客户端端口`,
  'ports.find': '查找成员',
  'ports.invalid': ({ n }) => `请输入 1 到 65535 之间的端口，用逗号分隔，最多 ${n} 个。`,
  'ports.none': ({ ports }) => `端口 ${ports} 上没有本集群的成员在服务。请查看其 zoo.cfg 中的 clientPort。`,
  'stop.safe': '可以安全停止',
  'stop.observer': '可以安全停止：它不参与投票',
  'stop.newElection': '停止后会重新选举',
  'stop.quorumLost': ({ after, needed }) => `请勿停止：已同步的投票成员将只剩 ${after} 个，需要 ${needed} 个`,
  'stop.quorumLost.bare': '请勿停止：其余投票成员无法构成多数派',
  'stop.behind': '未知：此页面不是最新状态',
  'stop.unknown': '无法判断：取决于未观测的成员',
  'stop.noQuorum': '请勿停止：现在没有多数派',
  ifPressed: ({ button, effect }) => `如果点击“${button}”：${effect}`,
  cannotHandOver:
    '只有 Vivarium 自带的 ZooKeeper 服务器可以移交 leader 角色。如需维护，请直接停止此 leader：其他成员会选出新的 leader，它的客户端会重新连接。',
  'stop.onlyServer': '请勿停止：这是唯一的服务器',
};
