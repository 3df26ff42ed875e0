import type { ApplicationMessages } from '../../application.ts';
import type { Process } from '../../model/model.ts';
import { candidatesOf } from './candidates.ts';
import type { enTexts } from './en.ts';
import type { PatroniZnode } from './znodes.ts';

const source = 'Patroni 的 znode';
const NO_WRITES = 'PostgreSQL 无法写入。';
const FORCED = '用 patronictl failover 强制提升备库，可能丢失已提交的事务。';

function recovery(last: Process | undefined, isPaused: boolean): string {
  if (last === undefined)
    return '从 znode 无法确定上一任 leader，而数据较旧的成员可能自行提升为主库，因此先不要启动任何成员。请在 Patroni 的日志中查找上一任 leader，并用此命令查看每个数据库的状态。';
  const { name, state } = last;
  if (isPaused && state !== 'live')
    return `上一任 leader ${name} 上未见 PostgreSQL 运行。请先查明集群为何暂停；现在恢复集群，数据较旧的备库可能自行提升。`;
  return state === 'gone'
    ? `请确认上一任 leader ${name} 上的 Patroni 正在运行。在 ${name} 成为 leader 之前，不要启动其他成员。`
    : `上一任 leader ${name} 上的 Patroni 仍在运行。请在它的日志中查看未能成为 leader 的原因，先不要启动其他成员。`;
}

export const zhTexts: typeof enTexts = {
  bootstrapping: '有成员正在初始化数据库。',
  notStreaming: (name, leader) => `${name} 没有从 ${leader} 复制`,
  replicaDown: (name, isGone) => ({
    text: `备库 ${name} 已停止`,
    evidence: isGone
      ? `集群仍记录着 ${name}，但它没有会话。`
      : `${name} 上的 Patroni 在运行，但 PostgreSQL 没有运行。`,
    source,
    consequence: 'leader 故障时它无法接管。',
    fix: isGone
      ? `请确认 ${name} 上的 Patroni 正在运行。如果是有意移除的，集群会在 member_slots_ttl（默认 30 分钟）之后清除它。`
      : `请查看 ${name} 上 Patroni 和 PostgreSQL 的日志，找出无法启动的原因。`,
  }),
  noStandby: {
    text: '没有同步备库',
    evidence: '已开启 synchronous_mode，但 znode sync 中没有备库。',
    source,
    consequence: 'leader 故障时不会提升任何备库。',
    fix: '请确认有备库正在从 leader 流复制，且没有 nosync 或 nofailover 标签。',
  },
  noCandidate: {
    text: '没有可以接管的备库',
    evidence: '每个备库都带有 nofailover 标签，或者 failover_priority 为 0。',
    source,
    consequence: 'leader 故障时不会提升任何备库。',
    fix: '如果并非有意如此，请添加一个可以成为 leader 的备库。列出各成员及其标签：',
  },
  writesWait: (name) => ({
    text: '没有同步备库，提交被阻塞',
    evidence: '已开启 synchronous_mode_strict，但 znode sync 中没有备库。',
    source,
    consequence: '在备库恢复之前，写事务无法完成。',
    fix: `请确认备库${name === undefined ? '' : ` ${name} `}正在运行，并从 leader 流复制。`,
  }),
};

export const zh: ApplicationMessages<PatroniZnode> = {
  process: ['成员'],
  roles: {
    patroniMember: {
      noun: '成员',
      label: 'Patroni 成员',
      impact: '它会用新会话重新注册。如果它是 leader，PostgreSQL 可能被降级，由备库接管。',
    },
  },
  leaders: { leader: 'leader' },
  columns: { postgres: 'PostgreSQL', timeline: '时间线' },
  advice: {
    gone: ({ model, root }) => {
      const { isPaused, last } = candidatesOf(model, root);
      return {
        consequence: '没有成员报告 PostgreSQL 在运行，也无法进行故障切换。',
        fix: recovery(last, isPaused),
      };
    },
    noLeader: ({ model, root }) => {
      const { isPaused, isBlocked, last } = candidatesOf(model, root);
      const advice = { fix: recovery(last, isPaused) + FORCED };
      if (isPaused)
        return {
          ...advice,
          consequence: `${NO_WRITES}集群已暂停，Patroni 既不会启动 PostgreSQL，也不会提升备库。`,
        };
      if (isBlocked)
        return {
          ...advice,
          consequence: `${NO_WRITES}同步模式下只有上一任 leader 或同步备库可以成为 leader，而它们都没有运行。`,
        };
      return { ...advice, consequence: NO_WRITES };
    },
    leaderChanges: () => ({
      consequence: '每次切换都会断开主库的连接，还可能丢失尚未复制的事务。',
      fix: '请查看前几任 leader 上 Patroni 的日志。如果是会话丢失，请检查负载和网络，或调大 ttl。',
    }),
    backlog: ({ backlog: { name } }) => ({
      text: `备库 ${name} 复制滞后`,
      consequence: `${name} 上的查询会读到旧数据；延迟超过 maximum_lag_on_failover 时，它不会被提升。`,
      fix: `请查看 ${name} 上 PostgreSQL 的日志，并检查它的磁盘以及到 leader 的连接。`,
    }),
    failoverOff: () => ({
      text: '集群已暂停，自动故障切换已关闭',
      consequence: 'leader 故障时不会提升任何备库。',
      fix: '请在维护结束后，确认主库正在运行，再取消暂停。',
    }),
  },
  znodes: {
    root: () => ({
      is: '一个 PostgreSQL 集群的状态。',
      ifDeleted: '集群会失去 leader 和同步状态的记录。数据目录为空的成员随后可能初始化出一个新的空数据库。',
    }),
    leader: () => ({
      is: '运行主库的成员所持有的锁。',
      ifDeleted: '各成员会重新争抢这把锁，可能引发故障切换。要更换 leader，请使用 patronictl switchover。',
      ifChanged: 'leader 发现锁中不是自己的名字，会把 PostgreSQL 降级。',
    }),
    members: () => ({ is: '运行中的成员。', ifDeleted: '各成员会在下一个周期重新注册。' }),
    member: ({ member }) => ({
      is: `${member} 的地址和状态，由该成员写入。`,
      ifDeleted: `${member} 会在下一个周期重新注册。`,
    }),
    initialize: () => ({
      is: '数据库的系统标识符，初始化期间为空。',
      ifDeleted:
        '运行中的 leader 会重新写入。如果没有 leader，数据目录为空的成员可能初始化出一个新的空数据库。',
      ifChanged: '数据库标识符与它不一致的成员，其 Patroni 会退出。',
    }),
    config: () => ({
      is: '所有成员共用的配置。',
      ifDeleted: '运行中的 leader 会用自己保存的配置重新写入。',
      ifChanged: '所有成员会在下一个周期应用新配置。建议使用 patronictl edit-config。',
    }),
    sync: () => ({
      is: 'leader 及其同步备库，只有它们可以被提升。',
      ifDeleted: '在 leader 重新写入之前，缺少已提交事务的备库也可能被提升。',
      ifChanged: '其中列出的备库即使缺少已提交的事务，也可能被提升。',
    }),
    status: () => ({
      is: 'leader 最新的 WAL 位置，以及各复制槽的位置。',
      ifDeleted: '在 leader 重新写入之前，无论备库延迟多大都可能被提升。',
    }),
    failover: () => ({ is: '已请求的故障切换或主备切换。', ifDeleted: '尚未执行的请求会被取消。' }),
    history: () => ({ is: '历次提升的记录。', ifDeleted: 'leader 会根据 PostgreSQL 的时间线历史重新写入。' }),
  },
  oldTree:
    '旧的树中记录的同步备库可能早已落后，提升它会丢失事务；配置也会回到旧版本。请先用 patronictl list 记下当前的 leader。',
};
