import type { ApplicationMessages } from '../../application.ts';
import type { Advice, RuleInput } from '../../model/problem.ts';
import { contendersIn } from '../hadoop-elector.ts';
import type { HdfsZnode } from './znodes.ts';

function nobodyActive({ model }: RuleInput): Advice {
  const { last, winner } = contendersIn(model);
  const advice = {
    text: '没有 active NameNode',
    consequence:
      '客户端无法读写文件。如果停止的只是 zkfc，上一个 active NameNode 仍在服务，但它故障时无人接管。',
  };
  if (last === undefined) return { ...advice, fix: '请确认各 NameNode 及其 zkfc 正在运行。列出它们的状态：' };
  return {
    ...advice,
    evidence:
      winner === undefined
        ? `没有 zkfc 持有锁。上一个 active NameNode 是 ${last}。`
        : `${winner} 持有锁，但还没有隔离（fence）上一个 active NameNode ${last}。`,
    fix: `请确认 NameNode ${last} 及其 zkfc 正在运行。其他 NameNode 必须先隔离它才能接管；如果它一直没有运行，请在另一个 zkfc 的日志中查找隔离失败的原因，并检查 dfs.ha.fencing.methods。列出各自的状态：`,
  };
}

export const zh: ApplicationMessages<HdfsZnode> = {
  process: ['NameNode'],
  roles: {
    nameNode: {
      noun: 'NameNode',
      label: 'NameNode',
      impact: '这是该 NameNode 的 zkfc 的会话，备用 NameNode 可以接管。',
    },
  },
  leaders: { active: 'active NameNode' },
  summary: ({ facts: { active } }) => {
    if (active?.is === 'held') return `${active.by} 是 active NameNode。`;
    return active?.is === 'vacant' ? '没有 active NameNode。' : '无法确定 active NameNode。';
  },
  advice: {
    gone: nobodyActive,
    noLeader: nobodyActive,
    leaderChanges: () => ({
      consequence: '每次切换期间客户端都要等待。如果胜出者总是无法变为 active，HDFS 就不可用。',
      fix: '请在 zkfc 的日志中查找健康检查失败、会话过期和切换到 active 失败的记录。',
    }),
  },
  znodes: {
    lock: () => ({
      is: 'active NameNode 的 zkfc 持有的锁。只有 breadcrumb 也指向持有者时，它才是 active。',
      ifDeleted:
        '会开始一次选举。如果其他 NameNode 胜出，它会隔离当前的 active NameNode，可能直接杀掉该进程。',
    }),
    breadcrumb: () => ({
      is: '上一个 active NameNode 的名称，接任者必须先隔离它。',
      ifDeleted:
        '下一个 NameNode 会不经隔离就变为 active。只有确定它所指的 NameNode 已停止才能删除，否则可能出现两个 active。',
      ifChanged: '下一个 NameNode 会隔离错误的服务器，或无法变为 active。',
    }),
    root: () => ({
      is: '一个 name service 的 active NameNode 选举。',
      ifDeleted: 'zkfc 会停止，要运行 hdfs zkfc -formatZK 之后才能再启动。',
    }),
  },
  oldTree:
    '旧的树可能记错上一个 active NameNode，导致它被隔离（fence）。请先用 hdfs haadmin -getAllServiceState 确认哪一个是 active。',
};
