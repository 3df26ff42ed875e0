import { count } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { en } from './en.ts';
import type { BookkeeperZnode } from './znodes.ts';

const ERASED = 'bookie 随后会清除其中的数据，事后撤销也无法找回。';

const ledger = () => ({
  is: '一个 ledger 的元数据，记录它位于哪些 bookie。无论多旧，它都仍在使用。',
  ifDeleted: `该 ledger 将无法打开。${ERASED}`,
});

const bookie = ({ bookie: name }: Names) => ({
  is: `bookie ${name} 的注册信息，随其会话存在。`,
  ifDeleted: '该 bookie 会被视为故障，自动恢复会把它的 ledger 复制到其他 bookie。',
});

const texts: ApplicationMessages<BookkeeperZnode> = {
  process: ['bookie'],
  roles: { bookie: { noun: 'bookie', label: 'bookie', impact: '它会被视为故障，写入方会改用其他 bookie。' } },
  leaders: { auditor: 'auditor' },
  columns: { mode: '模式' },
  advice: {
    gone: () => ({
      consequence: '所有 ledger 都无法读写。',
      fix: '请确认 bookie 正在运行。如果有 bookie 已停止，请在其日志中查找原因，例如 cookie 不匹配。',
    }),
    noLeader: () => ({
      consequence: '故障 bookie 上的 ledger 不会被复制到其他 bookie。',
      fix: '请确认自动恢复正在运行：可以是独立进程，也可以是设置了 autoRecoveryDaemonEnabled=true 的 bookie。列出等待恢复的 ledger：',
    }),
    backlog: ({ backlog: { waiting, cells } }) => ({
      text: `${count(waiting ?? 0)} 个 ledger 副本不足`,
      consequence: '若再有 bookie 故障，数据可能丢失。',
      fix: `请确认${cells?.bookies ? ` ${cells.bookies}` : '已下线的 bookie'} 正在运行。自动恢复只能用可写且尚未持有该 ledger 的 bookie 来替换，因此可能需要增加 bookie。列出这些 ledger：`,
    }),
    failoverOff: () => ({
      text: '自动恢复已关闭',
      consequence: '故障 bookie 上的 ledger 不会被复制到其他 bookie。',
      fix: '维护结束后请重新开启。列出等待恢复的 ledger：',
    }),
  },
  znodes: {
    ledgers: () => ({
      is: '所有 ledger 和 bookie 的元数据。',
      ifDeleted: '所有 ledger 都会丢失，带有数据的 bookie 将拒绝启动。',
    }),
    readOnlyBookie: bookie,
    readOnlyBookies: () => ({
      is: '只读 bookie 的列表。',
      ifDeleted: '这些 bookie 会被视为故障，自动恢复会把它们的 ledger 复制到其他 bookie。',
    }),
    bookie,
    cookie: ({ bookie: name }) => ({
      is: `bookie ${name} 的身份和目录。`,
      ifDeleted: '该 bookie 将拒绝带着现有数据启动。',
      ifChanged: '如果它与磁盘上的 cookie 不一致，该 bookie 将拒绝启动。',
    }),
    instance: () => ({
      is: '集群的 ID，每个 cookie 都包含它。',
      ifDeleted: 'cookie 不再匹配，bookie 将拒绝启动。',
    }),
    layout: () => ({
      is: 'ledger 在此处的存储布局。',
      ifDeleted: '配置不同的进程可能选用另一种布局，从而找不到任何 ledger。',
    }),
    ids: () => ({
      is: 'ledger ID 的计数器。它虽然是空的，但仍在使用。',
      ifDeleted: 'ID 会被重复分配，与旧的 ledger 冲突。',
    }),
    recoveryOff: () => ({
      is: '关闭自动恢复的开关。',
      ifDeleted: '自动恢复会启动，并复制所有已下线 bookie 上的 ledger。',
    }),
    underReplicated: () => ({
      is: '副本不足的 ledger 的标记，由 auditor 写入。',
      ifDeleted: '在 auditor 再次发现之前，这些 ledger 不会得到修复。',
    }),
    recovery: () => ({
      is: '自动恢复的状态：选举、锁和设置。',
      ifDeleted: '自动恢复可能停止，直到其进程重启。',
    }),
    flatLedger: ledger,
    ledger,
    longLedger: ledger,
    folder: () => ({
      is: 'ledger 的父节点。其下有多达 10,000 个旧 ledger 是正常的。',
      ifDeleted: `这些 ledger 将无法打开。${ERASED}`,
    }),
  },
  oldTree:
    '旧的树里没有此后创建的 ledger，而 bookie 会删除树中未列出的 ledger 的数据。请先停止所有 bookie，并保留其磁盘的副本。',
};

export const zh: typeof en = {
  texts,
  writable: '可写',
  readOnly: '只读',
  noWritable: (readOnly) => ({
    text: '没有可写的 bookie',
    evidence: readOnly === 0 ? '没有已注册的 bookie。' : `${count(readOnly)} 个 bookie 处于只读状态。`,
    source: 'available 的子节点',
    consequence: '无法创建或写入 ledger。',
    fix: '请确认已下线的 bookie 正在运行。磁盘将满时 bookie 会变为只读，此时请扩容磁盘或增加 bookie。',
  }),
  bookieDown: (name, isRecovered) => ({
    text: `bookie ${name} 已下线`,
    evidence: `它有 cookie，但没有注册。${isRecovered ? '没有 ledger 被标记为副本不足。' : ''}`,
    source: 'cookies 和 available 的子节点',
    consequence: isRecovered
      ? '可用于新 ledger 和自动恢复的 bookie 少了一个。'
      : '它的 ledger 可能缺少副本，且无法确认自动恢复会补上。',
    fix: `请确认 ${name} 正在运行。如果它已永久下线，只要还有 ledger 缺少副本，就请保留它的磁盘。列出这些 ledger：`,
  }),
};
