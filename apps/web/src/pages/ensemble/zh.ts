import type { Message } from '../../shared/i18n/message.ts';
import { SPAN_ZH } from '../../shared/i18n/span-text.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  ...SPAN_ZH,
  reasons: '问题与风险',
  uptime: ({ span }) => `已服务 ${span}`,
  'uptime.process': ({ span }) => `已运行 ${span}`,
  answer: ({ took }) => `srvr 用时 ${took}`,
  seen: ({ command, ms }) => `每 ${ms} 用 ${command} 轮询`,
  'column.member': '成员',
  'column.mode': '状态',
  'column.lag': '同步情况',
  'column.latency': '延迟',
  'column.latency.hint': '成员自己统计的请求平均耗时',
  'column.version': '版本',
  'column.stop': '能否停止',
  'role.voter': '投票成员',
  'role.observer': 'observer',
  vote: ({ group, weight }) => `分组 ${group}，权重 ${weight}`,
  'reason.weighted': '按配置的分组和权重计算，可达的投票成员无法构成多数派。',
  'reason.uncertain': '未观测的成员可能仍有 leader 和多数派。',
  'reason.unobserved': '集群可能仍在为客户端服务。下方是最后已知的数据。',
  'reason.mayLead': ({ name }) =>
    `${name} 有应答但不服务客户端：它是设置了 leaderServes=no 的 leader，或者仍在加入集群。`,
  'reason.stray': ({ name }) => `${name} 无法对应到独立的 server 配置行，因此不计为投票成员。`,
  'margin.unknown': '部分投票成员未观测，无法判断还能容忍多少故障。',
  'margin.weighted': '单个投票成员故障就可能失去多数派，见标有“请勿停止”的成员。',
  'margin.none': '无法再容忍故障。',
  'margin.some': ({ n }) => `还能容忍 ${n} 个投票成员故障。`,
  'reason.silent': ({ name, cause }) => `${name} 没有应答：${cause}`,
  'reason.unreachable': ({ name }) => `从本机连接不到 ${name}。`,
  'reason.killed': ({ name }) => `${name} 未运行。`,
  'reason.paused': ({ name }) => `${name} 已暂停。`,
  'reason.isolated': ({ name }) => `${name} 已被隔离：它与其他成员的所有链路都已切断。`,
  'reason.cuts': ({ n, names }) => `${n} 条链路已切断：${names}。两端无法互相连接。`,
  'reason.noLeader': ({ n, needed }) =>
    `尚无 leader：${n} 个投票成员有应答，需要 ${needed} 个投给同一个候选者。`,
  'reason.minority': ({ n, needed }) =>
    `只有 ${n} 个投票成员有应答，选出 leader 或提交写入需要 ${needed} 个。`,
  'reason.syncing': ({ name }) => `${name} 仍在同步，暂不计入多数派。`,
  'reason.alone': ({ names }) => `独立运行的服务器：${names}。它们不与其他服务器共享数据。`,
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
  'stop.safe': ({ n }) =>
    Number(n) === 0 ? '可以安全停止；之后无法再容忍故障' : `可以安全停止；之后还能容忍 ${n} 个故障`,
  'stop.newElection': ({ n }) =>
    Number(n) === 0 ? '停止后会重新选举；之后无法再容忍故障' : `停止后会重新选举；之后还能容忍 ${n} 个故障`,
  'stop.quorumLost': ({ after, needed }) => `请勿停止：已同步的投票成员将只剩 ${after} 个，需要 ${needed} 个`,
  'stop.safe.bare': '可以安全停止',
  'stop.newElection.bare': '停止此成员会触发选举',
  'stop.quorumLost.bare': '请勿停止：其余投票成员无法构成多数派',
  'stop.unknown': '无法判断能否安全停止：取决于未观测的成员',
  'stop.noQuorum': '请勿停止：现在没有多数派',
  ifPressed: ({ button, effect }) => `如果点击“${button}”：${effect}`,
  cannotHandOver:
    '只有 Vivarium 自带的 ZooKeeper 服务器可以移交 leader 角色。如需维护，请直接停止此 leader：其他成员会选出新的 leader，它的客户端会重新连接。',
  'stop.onlyServer': '请勿停止：这是唯一的服务器',
};
