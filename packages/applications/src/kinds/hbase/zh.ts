import type { ApplicationMessages } from '../../application.ts';
import { hasLive } from './commands.ts';
import type { enTexts } from './en.ts';
import type { HBaseZnode } from './znodes.ts';

export const zhTexts: typeof enTexts = {
  disabled: (peer) => `peer ${peer} 已禁用`,
  removed: (peer) => `peer ${peer} 未登记在 ZooKeeper 中`,
  shutDown: 'znode running 不存在，表示集群已收到关闭指令。',
};

const LOGS_PILE_UP = 'peer 的数据越来越落后，等待复制的日志会留在 oldWALs 中，逐渐占满磁盘。';
const EDITS_LOST = 'HBase 会删除等待复制的日志，其中的修改永远不会到达 peer。';

export const zh: ApplicationMessages<HBaseZnode> = {
  process: ['服务器'],
  unit: ['系统表'],
  copy: ['位置'],
  roles: {
    master: { noun: 'master', label: 'HBase master', impact: '它会停止。如果有备用 master，将由其接管。' },
    standby: {
      noun: '备用 master',
      label: '备用 HBase master',
      impact: '它将无法接管。当前的 master 不受影响。',
    },
    regionServer: {
      noun: 'region server',
      label: 'HBase region server',
      impact: '它会被视为已宕机，master 会把它的 region 移到其他服务器。',
    },
  },
  leaders: { master: 'active master' },
  columns: { name: '表', version: '版本' },
  legend: 'ZooKeeper 中只有 hbase:meta 的位置，其他表的 region 由 master 掌握。',
  advice: {
    gone: () => ({
      consequence: '所有表都无法读写。',
      fix: '请确认 master 和 region server 正在运行。',
    }),
    noLeader: ({ model }) => ({
      consequence: '已打开的 region 仍可服务，但故障服务器上的 region 会一直离线，也无法建表或改表。',
      fix: hasLive(model, 'standby')
        ? '备用 master 已注册，却没有接管。请查看它的日志。'
        : '请确认有 master 正在运行。如果已停止，请在其日志中查找原因。',
    }),
    leaderChanges: () => ({
      consequence: 'master 启动期间，region 不会被重新分配。',
      fix: '请在各 master 的日志中查找每次退出的原因，例如长时间 GC 导致会话过期。',
    }),
    unitsDown: ({ model, units, gone }) => {
      const consequence = '客户端无法定位 region，读写都会失败。';
      if (units[0].cells?.cluster === 'down')
        return {
          consequence,
          fix: 'znode running 不存在，region server 因此停止。请在 master 的日志中查看集群是否被关闭过。',
        };
      if (!hasLive(model, 'regionServer'))
        return {
          text: '没有运行中的 region server',
          consequence: '所有表都无法读写。',
          fix: `请确认 region server 正在运行${gone.length > 0 ? `，例如 ${gone[0]}` : ''}。`,
        };
      if (!hasLive(model, 'master'))
        return {
          consequence,
          fix: '请确认有 master 正在运行，它会把 hbase:meta 分配给在线的服务器。',
        };
      return {
        consequence,
        fix: 'master 切分完故障服务器的日志后，才会分配 hbase:meta。如果迟迟没有完成，请在 master 的日志中查找 hbase:meta。',
      };
    },
    backlog: ({ backlog: { cells } }) => {
      if (cells === undefined)
        return {
          consequence: '处于迁移状态的 region 无法读写。',
          fix: '请在 master 的日志中查找这些 region，并检查各表。下面的命令不会做任何修改：',
        };
      if (cells.state === 'disabled')
        return {
          consequence: LOGS_PILE_UP,
          fix: `如果不是有意禁用，请启用 peer ${cells.peer}。`,
        };
      if (cells.state === 'removed')
        return {
          consequence: '这些队列中的日志会留在 oldWALs 中，逐渐占满磁盘。',
          fix: 'HBase 也可能把 peer 保存在文件中，请向 HBase 查询该 peer 是否存在。如果存在，这些队列中还有它需要的修改。',
        };
      return {
        consequence: LOGS_PILE_UP,
        fix:
          cells.deadServer === null
            ? `请确认 peer ${cells.peer} 的集群可以连通，并且有要复制的表。不要删除队列中的条目，否则其中的修改永远不会到达 peer。`
            : `已停止的服务器 ${cells.deadServer} 的队列还没有被接管。请确认 master 和 region server 都在运行，并查看它们的日志。不要删除这个队列，否则其中的修改永远不会到达 peer。`,
      };
    },
  },
  znodes: {
    running: () => ({
      is: '表示集群正在运行。',
      ifDeleted: '所有 region server 会在几秒内关闭 region 并停止。恢复这个 znode 也不会让它们重新启动。',
    }),
    master: () => ({
      is: 'active master 的地址。',
      ifDeleted: '备用 master 会接管，而原来的 master 可能仍在运行。',
    }),
    standby: ({ server }) => ({
      is: `备用 master ${server} 的注册信息。`,
      ifDeleted: 'HBase 将不再列出这个备用 master。',
    }),
    regionServer: ({ server }) => ({
      is: `表示 region server ${server} 正在运行。`,
      ifDeleted: 'master 会判定它已宕机并迁走它的 region，这台服务器随后停止。',
    }),
    regionServers: () => ({
      is: '运行中的 region server 列表。',
      ifDeleted: 'master 会判定所有 region server 已宕机，它们随后停止。',
    }),
    meta: () => ({
      is: 'hbase:meta（记录所有 region 的表）的位置。',
      ifDeleted: '在 master 重新写入之前，通过 ZooKeeper 查找它的客户端将找不到任何表。',
    }),
    id: () => ({
      is: '集群的 ID。',
      ifDeleted: '新启动的客户端和 region server 读不到 ID，直到有 master 启动并重新写入。',
    }),
    table: ({ table }) => ({
      is: `表 ${table} 是否已启用。在 HBase 2 中，它只是给旧客户端看的副本。`,
      ifDeleted: 'HBase 1 将无法得知这张表是否已禁用。表和数据不受影响。',
    }),
    transition: () => ({
      is: 'HBase 1 正在打开、关闭或拆分的 region。',
      ifDeleted: '这次迁移会失败，region 可能一直离线。',
    }),
    split: () => ({
      is: '恢复故障 region server 日志的任务。',
      ifDeleted: '恢复会受到干扰，故障服务器上的 region 会离线更久。',
    }),
    peerState: ({ peer }) => ({
      is: `到 peer ${peer} 的复制是否已启用。`,
      ifDeleted: '服务器将无法加载这个 peer。请改用 enable_peer 或 disable_peer。',
    }),
    peer: ({ peer }) => ({
      is: `复制的目标 peer ${peer}。`,
      ifDeleted:
        '到它的复制会终止，队列可能残留。HBase 自带的命令会一并清除队列，等待复制的修改将不会到达 peer。',
    }),
    log: ({ queue }) => ({
      is: `队列 ${queue} 中一个尚未复制完的日志。`,
      ifDeleted: 'HBase 会删除这个日志，其中剩余的修改永远不会到达 peer。',
    }),
    queues: () => ({ is: '尚未复制的日志的队列。', ifDeleted: EDITS_LOST }),
    replication: () => ({
      is: '向其他集群复制的状态，HBase 无法重建。',
      ifDeleted: `复制会终止。${EDITS_LOST}`,
    }),
    tokenKeys: () => ({
      is: '用于签发 delegation token 的密钥。',
      ifDeleted: '使用这些密钥所签发的 token 进行认证的作业会被拒绝。',
    }),
  },
  oldTree: '旧的树里，hbase:meta 的位置和复制队列可能已经过时。请先停止 HBase；它启动时会重建大部分 znode。',
};
