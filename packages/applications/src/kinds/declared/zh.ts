import { count } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  nouns: {
    process: ['进程'],
    roles: {
      declaredMember: { noun: '成员', label: '应用成员', impact: '它会从应用的成员列表中消失。' },
      declaredCandidate: { noun: '候选者', label: '选举候选者', impact: '它会失去在选举中的位置。' },
    },
    leaders: { leader: 'leader' },
  },
  znodes: {
    root: {
      is: '该应用的根节点，在 vivarium.yaml 中声明。',
      ifDeleted: '应用保存在 ZooKeeper 中的内容会全部丢失。',
    },
    leader: {
      is: '由其 leader 持有的 znode。',
      ifDeleted: '现任 leader 仍在工作时，其他进程就可能成为 leader。',
    },
    election: {
      is: '其选举的一部分，序号最小者是 leader。',
      ifDeleted: '候选者会失去位置；现任 leader 仍在工作时，其他候选者就可能成为 leader。',
    },
    members: { is: '其运行中成员列表的一部分。', ifDeleted: '成员仍在运行，但会被视为已离开。' },
    queue: { is: '待处理任务队列的一部分。', ifDeleted: '其中等待处理的任务会丢失。' },
  },
  onlyQueues: (n) => `它声明了 ${count(n)} 个队列，没有声明 leader 和成员。`,
  gone: (name, paths, isOnlyLeader) => ({
    ...(isOnlyLeader ? { text: '没有 leader' } : {}),
    evidence: `没有会话在 ${paths.join(' 或 ')} 持有 znode。`,
    consequence: `${name} 已停止，或无法连接 ZooKeeper。`,
    fix: `请确认 ${name} 正在运行。如果它已在运行，请检查它的日志以及 vivarium.yaml 中的路径。`,
  }),
  noLeader: (name) => ({
    consequence: 'leader 负责的工作无人执行。',
    fix: `请确认 ${name} 有可以担任 leader 的进程在运行，并查看它的日志。`,
  }),
  backlog: (name, path) => ({
    consequence: '任务被延误，积压的条目还会占用每台 ZooKeeper 服务器的内存。',
    fix: `请检查 ${name} 中消费 ${path} 的进程，以及它们的数量是否足够。如果这个长度属于正常，请在 vivarium.yaml 中调高 limit。`,
  }),
  tooFew: (name, path, n, atLeast) => ({
    text: `有 ${count(n)} 个成员在运行，但至少需要 ${count(atLeast)} 个`,
    evidence: `${path} 有 ${count(n)} 个临时子节点。`,
    source: `${path} 的子节点`,
    consequence: `${name} 的成员数低于 vivarium.yaml 中声明的下限。`,
    fix: `请查明 ${name} 为何缺少 ${count(atLeast - n)} 个成员。如果是有意缩容，请在 vivarium.yaml 中调低 atLeast。`,
  }),
  notEphemeral: (path) => `${path} 不是临时节点，无法据此判断 leader 是否在运行。`,
};
