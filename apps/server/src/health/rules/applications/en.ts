import { count, type FindingText, plural } from '@vivarium/base';

export const en = {
  titles: {
    gone: 'Applications are running',
    noLeader: 'Applications have a leader',
    leaderChanges: 'Applications keep their leader',
    unitsDown: 'Shards, partitions and jobs are served',
    noProvider: 'Consumers have a provider',
    copiesMissing: 'Applications have all their copies',
    backlog: 'Applications keep up with their queues',
    failoverOff: 'Applications can fail over',
    own: 'No fault of a single application',
  },
  replicationQueue: 'ClickHouse replicas keep up',
  shrunkIsr: 'Kafka replicas are in sync',
  leftovers: (name: string, n: number, roots: readonly string[]): FindingText => ({
    text: `${name}: no process is running at ${count(n)} roots`,
    evidence: `Vivarium has not seen them alive. They include ${roots.join(', ')}.`,
    source: 'znodes below these roots',
    consequence: 'They are down, or have ended and left their znodes behind.',
    fix: 'If one of them should run, its log says why it does not. For the others, mute this finding, or choose Forget on the page Applications.',
  }),
  denied: (n: number, paths: readonly string[]) =>
    `ACLs hide ${count(n)} of its znodes: ${paths.join(', ')}${n > paths.length ? ', …' : '.'} Give Vivarium a login.`,
  unread: (label: string, why: string) => `${label}: ${why}`,
  coverage: (isPartial: boolean) =>
    `Reads the znodes that have changed. Without the tap, a changed ACL of a single znode can stay unnoticed for days.${isPartial ? ' The tree is too large to be searched whole, so an application may be missing.' : ''}`,
  unmaskedSecrets: {
    title: 'Secrets of applications are masked',
    found: (names: readonly string[]): FindingText => ({
      text: `Everybody who may view this ensemble can read the secrets of ${names.join(', ')}`,
      evidence: 'They can store keys and passwords in znodes, and maskSecrets is not set.',
      source: 'vivarium.yaml',
      consequence: 'A viewer could use them to act as the application or its users.',
      fix: 'Add this line to the ensemble in vivarium.yaml. Seeing these values, and copying or moving a subtree, then needs the right reveal.',
    }),
  },
  heldLock: {
    title: 'Locks are released',
    found: (v: { path: string; name: string; waiting: number }): FindingText => ({
      text: `The lock ${v.path} is not being released`,
      evidence: `${v.name} has held it for more than 5 minutes. Before that, it changed hands regularly.`,
      source: 'children of the lock',
      consequence: `${plural(v.waiting, 'client is', 'clients are')} waiting.`,
      fix: 'The holder should release the lock. Its log, or a dump of its threads, shows what it waits for.',
    }),
    unclear: (v: { path: string; name: string; waiting: number }): FindingText => ({
      text: `The lock ${v.path} has not been released, and clients are waiting`,
      evidence: `${v.name} is first in line, and its znode is more than 5 minutes old. Znodes do not show whether that is intended.`,
      source: 'children of the lock',
      consequence: `${plural(v.waiting, 'client is', 'clients are')} waiting.`,
      fix: 'If it elects a leader, nothing is wrong. Otherwise find out from the holder’s log why it keeps the lock.',
    }),
    ownLock: (v: { path: string; name: string; waiting: number }): FindingText => ({
      text: `A session is waiting behind its own lock at ${v.path}`,
      evidence: `The session that holds the lock as ${v.name} has requested it again. The holder’s znode is more than 5 minutes old.`,
      source: 'children of the lock',
      consequence: `${plural(v.waiting, 'client is', 'clients are')} waiting. If the same thread asked twice, the lock will never be released.`,
      fix: 'Take a thread dump of the holder, and check whether it acquires a non-reentrant lock twice.',
    }),
  },
  growingQueue: {
    title: 'Queues are drained',
    tooEarly: 'A long queue must be watched for 5 minutes to know whether it grows.',
    found: (v: { path: string; depth: number; perMinute: number }): FindingText => ({
      text: `Queue ${v.path} keeps growing`,
      evidence: `${plural(v.depth, 'item waits', 'items wait')}; it grows by ${count(v.perMinute)} a minute.`,
      source: 'Stat of the queue',
      consequence: 'Work is delayed, and the queue may get too long to list.',
      fix: 'Check that its consumers are running, or add more.',
    }),
  },
};
