import { count } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  titles: {
    gone: '应用在运行',
    noLeader: '应用有 leader',
    leaderChanges: '应用的 leader 稳定',
    unitsDown: '分片、分区和作业可用',
    noProvider: '消费者有提供者',
    copiesMissing: '分片和分区的副本齐全',
    instancesLost: '服务的实例数没有骤降',
    backlog: '应用的队列没有积压',
    failoverOff: '应用能够故障切换',
    own: '无应用特有的故障',
  },
  replicationQueue: 'ClickHouse 副本没有落后',
  shrunkIsr: 'Kafka 副本保持同步',
  leftovers: (name, n, roots) => ({
    text: `${name}：${count(n)} 个根路径下没有进程在运行`,
    evidence: `Vivarium 从未见过它们运行，其中包括 ${roots.join('、')}。`,
    source: '这些根路径下的 znode',
    consequence: '这些应用可能已宕机，也可能已停用，只留下了 znode。',
    fix: '如果其中有应当运行的应用，请在它的日志中查找原因。其余的可以静默此问题，或在“应用”页面点击“忽略”。',
  }),
  denied: (n, paths) =>
    `ACL 不允许读取它的 ${count(n)} 个 znode：${paths.join('、')}${n > paths.length ? ' 等' : ''}。请为 Vivarium 配置凭据。`,
  unread: (label, why) => `${label}：${why}`,
  coverage: (isPartial) =>
    `只读取有变化的 znode。未启用 tap 时，单个 znode 的 ACL 变更可能数天后才会被发现。${isPartial ? '树太大，未能完整搜索，可能遗漏了应用。' : ''}`,
  heldLock: {
    title: '锁正常释放',
    found: (v) => ({
      text: `锁 ${v.path} 一直未释放`,
      evidence: `${v.name} 已持有超过 5 分钟，而此前这把锁一直在正常交接。`,
      source: '锁的子节点',
      consequence: `${count(v.waiting)} 个加锁请求在等待。`,
      fix: '请查看持有者的日志或导出线程栈，查明它为何不释放锁。',
    }),
    unclear: (v) => ({
      text: `锁 ${v.path} 尚未释放，仍有请求在等待`,
      evidence: `${v.name} 排在队首，其 znode 已创建超过 5 分钟。仅凭 znode 无法判断这是否正常。`,
      source: '锁的子节点',
      consequence: `${count(v.waiting)} 个加锁请求在等待。`,
      fix: '如果用于选主，则无需处理；否则请从持有者的日志中查明它为何不释放。',
    }),
    ownLock: (v) => ({
      text: `有会话在等待自己持有的锁 ${v.path}`,
      evidence: `以 ${v.name} 持有该锁的会话再次申请了这把锁。持有者的 znode 已创建超过 5 分钟。`,
      source: '锁的子节点',
      consequence: `${count(v.waiting)} 个加锁请求在等待。如果两次申请来自同一线程，这把锁将永远不会释放。`,
      fix: '请导出持有者的线程栈，检查是否重复获取了不可重入的锁。',
    }),
  },
  growingQueue: {
    title: '队列正常消费',
    tooEarly: '较长的队列需观察 5 分钟才能判断是否在增长。',
    found: (v) => ({
      text: `队列 ${v.path} 不断积压`,
      evidence: `${count(v.depth)} 项在等待，每分钟增加 ${count(v.perMinute)} 项。`,
      source: '队列的 Stat',
      consequence: '任务会延迟，队列还可能长到无法列出。',
      fix: '请检查消费者是否在运行，或增加消费者。',
    }),
  },
};
