import { count } from '@vivarium/base';
import type { ApplicationMessages, MeaningMessages, Names } from '../../application.ts';
import type { en } from './en.ts';
import { atEachDepth, type ClickHouseZnode } from './znodes.ts';

const few = (names: readonly string[]): string =>
  names.slice(0, 3).join('、') + (names.length > 3 ? ' 等' : '');

const inactive = (gone: readonly string[]): string =>
  `${gone.length === 0 ? '如果该表不是在最近 8 分钟内被 DROP 的，请确认它的服务器在运行。' : `请确认 ${few(gone)} 正在运行。`}在运行中的服务器上，请确认表没有被 detach，并查询它只读的原因：`;

const texts: ApplicationMessages<ClickHouseZnode> = {
  process: ['服务器'],
  unit: ['表'],
  copy: ['副本'],
  roles: {
    replica: { noun: '服务器', label: 'ClickHouse', impact: '它的复制表会变为只读，直到它重新连接。' },
  },
  columns: { name: '表', part: '路径', behind: '最多落后条数', lostParts: '丢失的 part' },
  legend: '表的每个分片占一行。副本有 is_active 节点且未被标记为 lost，才算正常。',
  advice: {
    gone: () => ({
      consequence: '复制表无法写入。仍在运行的服务器可以继续查询。',
      fix: '请确认服务器正在运行。如果它们仍在运行，请查询表只读的原因：',
    }),
    unitsDown: ({ gone }) => ({ consequence: '这些表无法写入。', fix: inactive(gone) }),
    copiesMissing: ({ gone }) => ({
      consequence: '这些副本缺少最新的数据。离线过久的副本会被标记为 lost，之后必须从其他副本克隆。',
      fix: inactive(gone),
    }),
    backlog: ({ backlog: { cells: { table, replica, state, host } = {}, waiting } }) => {
      if (host !== undefined)
        return {
          text: `ClickHouse ${host} 没有执行 ON CLUSTER 语句`,
          consequence: '这些语句会超时，该服务器上的表会与其他服务器不一致。',
          fix: `请确认 ${host} 正在运行。如果它仍在运行，请确认它能在 remote_servers 中按该名称识别自己。列出这些语句：`,
        };
      const isDown = state === 'down';
      return {
        text: `ClickHouse ${replica} 的 ${table} 复制滞后`,
        evidence: isDown
          ? `复制日志中有 ${count(waiting ?? 0)} 项在等待，而该副本不在线。`
          : `复制队列中有 ${count(waiting ?? 0)} 项在等待。`,
        consequence: '在该副本上查询会缺少最新的数据。',
        fix: isDown
          ? `请确认 ${replica} 正在运行。如果它仍在运行，请确认表没有被 detach，并查询表只读的原因：`
          : '请在该副本上查询原因：',
      };
    },
  },
  znodes: {
    root: () => ({
      is: '复制表的元数据。',
      ifDeleted: '所有复制表都会变为只读，直到对每张表执行 SYSTEM RESTORE REPLICA。',
    }),
    ...atEachDepth<(names: Names) => MeaningMessages>({
      active: ({ replica }) => ({
        is: `副本 ${replica} 在线的标志。`,
        ifDeleted: '其他副本会认为它已离线，不再从它拉取 part，直到它重启。',
      }),
      queue: ({ replica }) => ({
        is: `副本 ${replica} 尚待执行的拉取、合并和 mutation。`,
        ifDeleted: '该副本可能跳过这些任务，从而缺少其他副本已有的数据。',
      }),
      parts: ({ replica }) => ({
        is: `副本 ${replica} 持有的数据 part。`,
        ifDeleted: '该副本下次启动时会 detach 未列出的 part，或拒绝加载这张表。',
      }),
      replica: ({ replica }) => ({
        is: `某张表的副本 ${replica} 的状态。`,
        ifDeleted: '这张表在该服务器上会变为只读。要移除已永久下线的副本，请使用 SYSTEM DROP REPLICA。',
      }),
      counter: ({ partition }) => ({
        is: `为分区 ${partition} 的 part 编号的计数器。它虽然是空的，但仍在使用。`,
        ifDeleted: '编号会从头开始。此后向该分区的写入可能返回成功，数据却没有保存。',
      }),
      log: () => ({
        is: '某张表的复制日志中的一项。ClickHouse 会自行清理旧的日志。',
        ifDeleted: '尚未读取它的副本会漏掉这次写入或合并。',
      }),
      mutation: () => ({
        is: '某张表的一次 mutation，例如 ALTER TABLE … DELETE。',
        ifDeleted: '该 mutation 会停止，已修改的 part 不会恢复。请使用 KILL MUTATION。',
      }),
      block: () => ({
        is: '最近一次写入的哈希。ClickHouse 会自行清理旧的哈希。',
        ifDeleted: '如果客户端重试这次写入，数据会重复保存。',
      }),
    }),
    tables: () => ({
      is: '复制表的元数据。',
      ifDeleted: '相关的表可能变为只读，直到执行 SYSTEM RESTORE REPLICA。要删除表，请使用 DROP TABLE。',
    }),
    ddl: () => ({
      is: 'ON CLUSTER 语句及其结果。ClickHouse 会自行清理旧的语句。',
      ifDeleted: '尚未执行这些语句的服务器不会再执行，其表会与其他服务器不一致。',
    }),
    databases: () => ({
      is: 'Replicated 数据库的表定义和日志。',
      ifDeleted: '该数据库的各副本会丢失共享的定义，不再同步变更。',
    }),
    access: () => ({
      is: '复制的用户、角色和授权，含密码的哈希。',
      ifDeleted: '所有服务器都会删除这些用户和权限。',
    }),
    zeroCopy: () => ({
      is: '各副本在对象存储中共享的数据的锁。',
      ifDeleted: '某个副本可能删除其他副本仍在使用的数据。',
    }),
  },
  oldTree:
    '旧的树里没有此后写入或合并的 part，表可能变为只读，数据也可能被 detach。如果只是元数据丢失，用 SYSTEM RESTORE REPLICA 从服务器上的数据重建更安全。',
};

export const zh: typeof en = {
  texts,
  markedLost: (replicas) => `已标记为 lost：${few(replicas)}`,
  lostParts: (parts, tables) => ({
    text: `ClickHouse 丢失过 ${count(parts)} 个数据 part`,
    evidence: `${few(tables)} 的丢失 part 计数大于 0。该计数从建表起累计。`,
    source: '各表的 lost_part_count',
    consequence: '所有副本上都没有这些 part，其中的数据可能已丢失。',
    fix: '请在服务端日志中搜索“is lost forever”。detached part 或备份中可能还有这些数据。列出这些表：',
  }),
};
