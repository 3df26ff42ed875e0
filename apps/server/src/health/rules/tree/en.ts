import { bytes, count, type Wording } from '../../engine/texts.ts';

export interface Size {
  readonly path: string;
  readonly size: number;
  readonly limit: number;
  readonly isAssumed: boolean;
}

const limitOf = ({ size, limit, isAssumed }: Size): string =>
  `That is ${count((100 * size) / limit)} % of jute.maxbuffer, ${bytes(limit + 1)}${isAssumed ? ' unless it was changed' : ''}.`;

export const en = {
  largeZnode: {
    title: 'Largest values and lists of children',
    data: (v: Size): Wording => ({
      text: `Znode ${v.path} holds ${bytes(v.size)}`,
      evidence: limitOf(v),
      source: 'Stat',
      consequence: 'ZooKeeper closes the connection of a client that writes more than the limit.',
      fix: 'Store less in one znode: compress the value, or split it.',
    }),
    children: (v: Size): Wording => ({
      text: `The child names of ${v.path} total ${bytes(v.size)}`,
      evidence: limitOf(v),
      source: 'list of children',
      consequence:
        v.size > v.limit
          ? 'Clients with this limit lose their connection whenever they list the children.'
          : 'Above the limit, clients cannot list the children.',
      fix: 'Delete some children, or spread them over several parents.',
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
};
