import type { OwningApplication } from '@vivarium/applications';
import { bytes, count, type FindingText, plural } from '@vivarium/base';
import type { StatCounterName } from '../../facts/tree-trends.ts';

export interface SizeDetails {
  readonly path: string;
  readonly size: number;
  readonly limit: number;
  readonly isAssumed: boolean;
}

const limitOf = ({ size, limit, isAssumed }: SizeDetails): string =>
  `That is ${count((100 * size) / limit)} % of jute.maxbuffer, ${bytes(limit + 1)}${isAssumed ? ' unless it was changed' : ''}.`;

const over = ({ size, limit }: SizeDetails): string => (size > limit ? ', over the limit' : '');

const belongs = ({ name, isKnown }: OwningApplication): string =>
  `${isKnown ? 'belongs' : 'may belong'} to ${name ?? 'an application that Vivarium could not identify'}`;

const COUNTERS: Record<StatCounterName, { name: string; consequence: string; fix: string }> = {
  version: {
    name: 'data version',
    consequence: 'Past the end the version is negative, which breaks clients that compare versions.',
    fix: 'Find its writers, and check whether they can use another path. Do not create the znode again while they run or remember versions.',
  },
  aversion: {
    name: 'ACL version',
    consequence: 'Past the end the version is negative, which breaks clients that compare versions.',
    fix: 'Find the client that keeps setting the ACL.',
  },
  sequence: {
    name: 'sequence number',
    consequence: 'At the end new sequential children no longer get rising numbers, so locks and queues fail.',
    fix: 'Find its users, and check whether they can use another path. Do not create the znode again while they run or keep the numbers as ids or fencing tokens: the numbers would restart at 0.',
  },
};

export const en = {
  checked: (n: number) => `${plural(n, 'znode')} checked`,
  unreadTree: {
    title: 'The tree may be read',
    denied: (paths: string, more: number) =>
      `Vivarium may not read ${paths}${more > 0 ? ` and ${plural(more, 'other path')}` : ''}. Give the connection a login, as with --connect-config FILE.`,
  },
  largeZnode: {
    title: 'Largest values and lists of children',
    summary: (size: number, isExact: boolean) => `value of ${isExact ? '' : 'at least '}${bytes(size)}`,
    data: (v: SizeDetails): FindingText => ({
      text: `Znode ${v.path} holds ${bytes(v.size)}${over(v)}`,
      evidence: limitOf(v),
      source: 'Stat',
      consequence: 'ZooKeeper closes the connection of a client that writes more than the limit.',
      fix: 'Find the client that writes it, and check whether it can compress or split the value.',
    }),
    children: (v: SizeDetails): FindingText => ({
      text: `The child names of ${v.path} total ${bytes(v.size)}${over(v)}`,
      evidence: limitOf(v),
      source: 'list of children',
      consequence:
        v.size > v.limit
          ? 'Clients with this limit lose their connection whenever they list the children.'
          : 'Above the limit, clients cannot list the children.',
      fix: `Find the application that owns the children, and check whether it should remove some.${v.size > v.limit ? ' Check jute.maxbuffer of the clients that list them; for a reply, the limit of the members does not count.' : ''}`,
    }),
  },
  znodes: {
    title: 'Daily growth of large trees',
    tooEarly: 'It needs the number of znodes a day ago.',
    found: (v: { now: number; dayAgo: number; percent: number }): FindingText => ({
      text: `The number of znodes grew by ${count(v.percent)} % in a day`,
      evidence: `It rose from ${count(v.dayAgo)} to ${count(v.now)}.`,
      source: 'srvr, hourly',
      consequence: 'Members need more memory, and restarts and snapshots take longer.',
      fix: 'Find the subtree that grows, and the client that does not delete its znodes.',
    }),
  },
  counterOverflow: {
    title: '32-bit counters of znodes',
    found: (v: {
      path: string;
      name: StatCounterName;
      left: number;
      perSecond: number | null;
      owner: OwningApplication | null;
      /** True if only an upper bound of the counter is known. */
      isBound: boolean;
    }): FindingText => ({
      text: `The ${COUNTERS[v.name].name} of ${v.path} ${v.isBound ? 'may be running out' : v.left > 0 ? 'is running out' : v.left === 0 ? 'is used up' : 'has overflowed'}`,
      evidence: v.isBound
        ? `ClickHouse Keeper does not show it. At least ${count(Math.max(0, v.left))} of 2,147,483,647 are left.`
        : v.left <= 0
          ? 'It has reached 2,147,483,647, the largest 32-bit number.'
          : `${count(v.left)} of 2,147,483,647 are left. ${v.perSecond === null ? 'Its rate is not known yet.' : `It rises by ${count(60 * v.perSecond)} a minute.`}`,
      source: v.isBound
        ? 'Stat: unsigned cversion, an upper bound'
        : v.name === 'sequence'
          ? 'Stat: (unsigned cversion + numChildren) / 2'
          : `Stat: ${v.name}`,
      consequence: COUNTERS[v.name].consequence,
      fix:
        v.owner === null
          ? COUNTERS[v.name].fix
          : `The znode ${belongs(v.owner)}, which may rely on this counter. Do not reset it by hand; follow the application’s own procedure.`,
    }),
  },
  leakedZnodes: {
    title: 'Znodes that are never deleted',
    undated: (path: string) =>
      `ClickHouse Keeper does not record when the locks below ${path} were released.`,
    found: (v: {
      path: string;
      children: number;
      sampled: number;
      idle: number;
      days: number;
      isWaste: boolean;
      owner: OwningApplication | null;
      perSecond: number | null;
    }): FindingText => ({
      text: `${v.path} has ${count(v.children)} children${v.isWaste ? ', and many are left over from locks' : v.perSecond === null ? '' : ', and their number keeps growing'}`,
      evidence: [
        v.sampled === 0
          ? 'They were not listed.'
          : `Of ${count(v.sampled)} that were read, ${count(v.idle)} look like parents of locks and have had no child for ${v.days} days.`,
        ...(v.perSecond === null ? [] : [`Their number rises by ${count(60 * v.perSecond)} a minute.`]),
      ].join(' '),
      source: 'Stat of the znode and of a sample of its children',
      consequence:
        'They use memory and slow down snapshots and restarts. Once their names exceed jute.maxbuffer, clients cannot list them.',
      fix: v.isWaste
        ? 'Preview a clean-up to see which are unused. Check whether their sequence numbers serve as ids or fencing tokens, and whether the application can create the parents of locks as container znodes.'
        : `${v.owner === null ? 'They may be in use' : `The znode ${belongs(v.owner)}, so they may be in use`}. Find the client that creates them, and check whether it should remove them.`,
    }),
  },
  openAcls: {
    title: 'Write access needs a login',
    found: (v: { path: string; n: number; open: number; walked: number }): FindingText => ({
      text: `Anyone can change ${v.path}${v.n > 1 ? ' and znodes below it' : ''}`,
      evidence: `Anyone can change ${count(v.open)} of the ${plural(v.walked, 'znode')} checked (ACL world:anyone), including ${count(v.n)} here.`,
      source: 'getAcl',
      consequence: 'Whoever reaches the client port can change or delete data without logging in.',
      fix: 'Check who can reach the client port, and which applications log in. A stricter ACL would lock out those that do not, and ACLs are not inherited.',
    }),
  },
};
