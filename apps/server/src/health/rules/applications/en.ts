import { count, type FindingText, plural } from '@vivarium/base';

export const en = {
  titles: {
    gone: 'Applications are running',
    noLeader: 'Applications have a leader',
    leaderChanges: 'Application leaders are stable',
    unitsDown: 'Shards, partitions and jobs are available',
    noProvider: 'Consumers have a provider',
    copiesMissing: 'Shards and partitions have all their replicas',
    instancesLost: 'No service has suddenly lost most of its instances',
    backlog: 'Application queues are keeping up',
    failoverOff: 'Applications can fail over',
    own: 'No application-specific problems',
  },
  replicationQueue: 'ClickHouse replicas are keeping up',
  shrunkIsr: 'Kafka replicas are in sync',
  leftovers: (name: string, n: number, roots: readonly string[]): FindingText => ({
    text: `${name}: no processes are running under ${count(n)} root paths`,
    evidence: `Vivarium has never seen a process running under these paths, which include ${roots.join(', ')}.`,
    source: 'znodes under these root paths',
    consequence: 'These applications are down, or they were retired and left their znodes behind.',
    fix: 'If you expect one of them to be running, check its log for the cause. For the others, mute this finding or click Forget on the Applications page.',
  }),
  denied: (n: number, paths: readonly string[]) =>
    `ACLs hide ${count(n)} of its znodes: ${paths.join(', ')}${n > paths.length ? ', …' : '.'} Add credentials to the connection.`,
  unread: (label: string, why: string) => `${label}: ${why}`,
  coverage: (isPartial: boolean) =>
    `Reads znodes that have changed. Without the tap, an ACL change on a single znode may go unnoticed for days.${isPartial ? ' The tree is too large to search completely, so some applications may not be detected.' : ''}`,
  heldLock: {
    title: 'Locks are released',
    found: (v: { path: string; name: string; waiting: number }): FindingText => ({
      text: `The lock ${v.path} is not being released`,
      evidence: `${v.name} has held it for more than 5 minutes. Before that, the lock changed owners regularly.`,
      source: 'lock znode’s children',
      consequence: `${plural(v.waiting, 'lock request is', 'lock requests are')} waiting.`,
      fix: 'Check the lock holder’s log or take a thread dump to see why it is not releasing the lock.',
    }),
    unclear: (v: { path: string; name: string; waiting: number }): FindingText => ({
      text: `The lock ${v.path} has not been released, and requests are waiting`,
      evidence: `${v.name} is first in line, and its znode is more than 5 minutes old. Vivarium cannot tell from the znodes whether this is intended.`,
      source: 'lock znode’s children',
      consequence: `${plural(v.waiting, 'lock request is', 'lock requests are')} waiting.`,
      fix: 'If the lock is used for leader election, no action is needed. Otherwise, check the holder’s log to see why it is still holding the lock.',
    }),
    ownLock: (v: { path: string; name: string; waiting: number }): FindingText => ({
      text: `A session is waiting behind its own lock at ${v.path}`,
      evidence: `The session that holds the lock as ${v.name} has requested it again. The holder’s znode is more than 5 minutes old.`,
      source: 'lock znode’s children',
      consequence: `${plural(v.waiting, 'lock request is', 'lock requests are')} waiting. If the same thread made both requests, the lock will never be released.`,
      fix: 'Take a thread dump of the holder and check whether it is acquiring a non-reentrant lock twice.',
    }),
  },
  growingQueue: {
    title: 'Queues are draining',
    tooEarly: 'A long queue must be monitored for 5 minutes to determine whether it is growing.',
    found: (v: { path: string; depth: number; perMinute: number }): FindingText => ({
      text: `Queue ${v.path} keeps growing`,
      evidence: `${plural(v.depth, 'item is waiting', 'items are waiting')}, and the queue is growing by ${count(v.perMinute)} per minute.`,
      source: 'queue znode’s Stat',
      consequence: 'Work is being delayed, and the queue may become too long to list.',
      fix: 'Check that its consumers are running, or add more consumers.',
    }),
  },
};
