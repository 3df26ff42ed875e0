import { DEFAULT_MAX_BUFFER_BYTES } from '../../../source/ensemble/quorum-observer.ts';
import { sequenceCounterOf } from '../../../tree/line-name.ts';
import { defineRule, type Found } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { type FollowedNode, treeTrends } from '../../facts/tree-trends.ts';
import type { WalkedNode } from '../../facts/tree-walk.ts';
import { dueIn } from '../../facts/trends.ts';
import { shellLine } from '../shell-line.ts';
import { say } from './say.ts';

const OLD_MS = 86_400_000;
/** A smaller sample of the children proves nothing. */
const SAMPLE_MIN = 10;
/** Children that may be in use, because they hold data or are new, count from this many times the limit on. */
const DOUBT_FACTOR = 5;
/** A list of children has this many bytes for each name besides the name. */
const LENGTH_BYTES = 4;

export const leakedZnodes = defineRule({
  id: 'leaked-znodes',
  level: 'soon',
  title: say((t) => t.leakedZnodes.title),
  when: 'a znode has more empty, childless children than the limit that are over a day old, or five times as many children that keep growing',
  limit: 1_000,
  needs: { treeTrends },
  check({ treeTrends: { followed, walked, atMs, limitBytes } }, { limit }) {
    const found = followed.flatMap((node): Found[] => {
      const { path, stat, sample, growth } = node;
      const leak = leakOf(node, limit, atMs);
      if (leak === null) return [];
      const names = sample.reduce(
        (sum, each) => sum + Buffer.byteLength(each.path.split('/').at(-1) ?? ''),
        0,
      );
      const room = (limitBytes ?? DEFAULT_MAX_BUFFER_BYTES) / (LENGTH_BYTES + names / sample.length);
      const perSecond = leak.isGrowing ? (growth?.perSecond ?? null) : null;
      const facts = { path, children: stat.numChildren, sampled: sample.length, ...leak, perSecond };
      return [
        {
          ...aboutZnode(path),
          link: { page: 'tree', search: { path, tab: 'children', cleanup: '1' } },
          level: leak.level,
          value: stat.numChildren,
          words: say((t) => t.leakedZnodes.found(facts)),
          ...shellLine('getAllChildrenNumber', path),
          ...dueIn(room - stat.numChildren, leak.isGrowing ? growth : null, atMs),
        },
      ];
    });
    return { found, summary: say((t) => t.checked(walked)) };
  },
});

/** `old` and `empty` are numbers of childless children in the sample. */
function leakOf(
  { stat, sample, growth }: FollowedNode,
  limit: number,
  nowMs: number,
): { level: 'soon' | 'advice'; old: number; empty: number; isGrowing: boolean } | null {
  const children = stat.numChildren;
  const idle = sample.filter(({ stat }) => stat.numChildren === 0 && stat.ephemeralOwner === 0n);
  const isOld = (each: WalkedNode): boolean => nowMs - Number(each.stat.mtime) >= OLD_MS;
  const empty = idle.filter((each) => each.stat.dataLength === 0);
  const estimate = (some: readonly WalkedNode[]): number =>
    sample.length < SAMPLE_MIN ? 0 : (children * some.length) / sample.length;
  const isGrowing = (growth?.rises ?? 0) >= 2;
  const facts = { old: idle.filter(isOld).length, empty: empty.length, isGrowing };
  // An empty znode that once had children is what a lock leaves behind.
  const used = empty.filter((each) => each.stat.cversion !== 0);
  if (estimate(used.filter(isOld)) >= limit || estimate(used) >= (isGrowing ? 1 : DOUBT_FACTOR) * limit)
    return { level: 'soon', ...facts };
  const abandoned = estimate(empty.filter(isOld));
  if (abandoned >= limit)
    return { level: isGrowing || abandoned >= DOUBT_FACTOR * limit ? 'soon' : 'advice', ...facts };
  // Without a sample, the list was too long to read or may not be read.
  const leaves = sample.length < SAMPLE_MIN ? children : estimate(idle);
  if (leaves < DOUBT_FACTOR * limit) return null;
  const isNeverEmptied = children >= 0.9 * sequenceCounterOf(stat);
  if (isGrowing && (isNeverEmptied || 2 * facts.old > sample.length)) return { level: 'soon', ...facts };
  return 2 * facts.old >= sample.length ? { level: 'advice', ...facts } : null;
}
