import { bytes, count, many, type Wording } from '../../engine/texts.ts';
import type { CounterName } from '../../facts/tree-trends.ts';

export interface Size {
  readonly path: string;
  readonly size: number;
  readonly limit: number;
  readonly isAssumed: boolean;
}

const limitOf = ({ size, limit, isAssumed }: Size): string =>
  `That is ${count((100 * size) / limit)} % of jute.maxbuffer, ${bytes(limit + 1)}${isAssumed ? ' unless it was changed' : ''}.`;

const over = ({ size, limit }: Size): string => (size > limit ? ', over the limit' : '');

const COUNTERS: Record<CounterName, { name: string; consequence: string; fix: string }> = {
  version: {
    name: 'data version',
    consequence: 'Past the end the version is negative, which breaks clients that compare versions.',
    fix: 'Stop its writers, then delete the znode and create it again with the same data and ACL.',
  },
  aversion: {
    name: 'ACL version',
    consequence: 'Past the end the version is negative, which breaks clients that compare versions.',
    fix: 'Find the client that keeps setting the ACL. Then delete the znode and create it again.',
  },
  sequence: {
    name: 'sequence number',
    consequence: 'At the end new sequential children no longer get rising numbers, so locks and queues fail.',
    fix: 'Stop its users, then delete the znode and create it again, or move them to another path. Numbers start at 0 again.',
  },
};

export const en = {
  checked: (n: number) => `${many(n, 'znode')} checked`,
  largeZnode: {
    title: 'Largest values and lists of children',
    data: (v: Size): Wording => ({
      text: `Znode ${v.path} holds ${bytes(v.size)}${over(v)}`,
      evidence: limitOf(v),
      source: 'Stat',
      consequence: 'ZooKeeper closes the connection of a client that writes more than the limit.',
      fix: 'Store less in one znode: compress the value, or split it.',
    }),
    children: (v: Size): Wording => ({
      text: `The child names of ${v.path} total ${bytes(v.size)}${over(v)}`,
      evidence: limitOf(v),
      source: 'list of children',
      consequence:
        v.size > v.limit
          ? 'Clients with this limit lose their connection whenever they list the children.'
          : 'Above the limit, clients cannot list the children.',
      fix: `Delete some children, or spread them over several parents.${v.size > v.limit ? ' Until then, raise the limit of the clients.' : ''}`,
    }),
  },
  znodes: {
    title: 'Daily growth of large trees',
    tooEarly: 'It needs the number of znodes a day ago.',
    found: (v: { now: number; dayAgo: number; percent: number }): Wording => ({
      text: `The number of znodes grew by ${count(v.percent)} % in a day`,
      evidence: `It rose from ${count(v.dayAgo)} to ${count(v.now)}.`,
      source: 'srvr, hourly',
      consequence: 'Members need more memory, and restarts and snapshots take longer.',
      fix: 'Find the subtree that grows, and the client that does not delete its znodes.',
    }),
  },
  counterOverflow: {
    title: '32-bit counters of znodes',
    found: (v: { path: string; name: CounterName; left: number; perSecond: number | null }): Wording => ({
      text: `The ${COUNTERS[v.name].name} of ${v.path} ${v.left > 0 ? 'is running out' : v.left === 0 ? 'is used up' : 'has overflowed'}`,
      evidence:
        v.left <= 0
          ? 'It has reached 2,147,483,647, the largest 32-bit number.'
          : `${count(v.left)} of 2,147,483,647 are left. ${v.perSecond === null ? 'Its rate is not known yet.' : `It rises by ${count(60 * v.perSecond)} a minute.`}`,
      source: v.name === 'sequence' ? 'Stat: (unsigned cversion + numChildren) / 2' : `Stat: ${v.name}`,
      consequence: COUNTERS[v.name].consequence,
      fix: COUNTERS[v.name].fix,
    }),
  },
  leakedZnodes: {
    title: 'Znodes that are never deleted',
    found: (v: {
      path: string;
      children: number;
      sampled: number;
      old: number;
      empty: number;
      perSecond: number | null;
    }): Wording => ({
      text: `${v.path} has ${count(v.children)} children, and nobody seems to delete them`,
      evidence: [
        v.sampled === 0
          ? 'They were not listed.'
          : `Of ${count(v.sampled)} that were read, ${count(v.old)} are childless and were last written over a day ago, and ${count(v.empty)} are childless and empty.`,
        ...(v.perSecond === null ? [] : [`Their number rises by ${count(60 * v.perSecond)} a minute.`]),
      ].join(' '),
      source: 'Stat of the znode and of a sample of its children',
      consequence:
        'They use memory and slow down snapshots and restarts. Once their names exceed jute.maxbuffer, clients cannot list them.',
      fix: 'Delete those that are not needed. Make the application delete them, or create the parents of locks as container znodes.',
    }),
  },
  openAcls: {
    title: 'Write access needs a login',
    found: (v: { path: string; n: number; open: number; walked: number }): Wording => ({
      text: `Anybody may change ${v.path}${v.n > 1 ? ' and znodes below it' : ''}`,
      evidence: `world:anyone has more than the right to read on ${many(v.n, 'znode')} there, and on ${count(v.open)} of all ${count(v.walked)} that were read.`,
      source: 'getAcl',
      consequence: 'Whoever reaches the client port can change or delete data without logging in.',
      fix: 'Give the applications a login first. Then log in as they do and set the ACL of each znode; ACLs are not inherited.',
    }),
  },
};
