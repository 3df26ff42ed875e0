import { dueIn, sequenceCounterOf } from '@vivarium/base';
import { DAY_MS } from '@vivarium/timeline';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../../source/ensemble/quorum/quorum-observer.ts';
import { isSession } from '../../../tree/node-kind.ts';
import { UsageEvaluator } from '../../../tree/unused.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { type FollowedNode, type TreeTrends, treeTrends } from '../../facts/tree-trends.ts';
import type { ScannedNode } from '../../facts/tree-walk.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

/** Longer than a day, so that the locks of a daily job are never idle for this long. */
const IDLE_DAYS = 7;
/** If this share of the old lock parents was used again, they are a pool whose other members may get their turn. */
const REUSED_SHARE = 0.02;
/** A smaller sample of the children proves nothing. */
const SAMPLE_MIN = 10;
/** Children that may be in use count from this many times the limit on. */
const DOUBT_FACTOR = 5;
/** A list of children has this many bytes for each name besides the name. */
const LENGTH_BYTES = 4;

export const leakedZnodes = defineRule({
  id: 'leaked-znodes',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.leakedZnodes.title),
  when: 'outside known applications, a znode has more lock parents unused for 7 days than the limit, or has five times that many children and is still growing',
  limit: 1_000,
  needs: { treeTrends },
  check({ treeTrends: trends }, { limit }) {
    const { followed, walked, atMs, limitBytes } = trends;
    const findings = followed.flatMap((node): FindingDraft[] => {
      const { path, stat, sample, growth, owner } = node;
      const leak = leakOf(node, limit, trends);
      if (leak === null) return [];
      const names = sample.reduce(
        (sum, each) => sum + Buffer.byteLength(each.path.split('/').at(-1) ?? ''),
        0,
      );
      const room = (limitBytes ?? DEFAULT_MAX_BUFFER_BYTES) / (LENGTH_BYTES + names / sample.length);
      const perSecond = leak.isGrowing ? (growth?.perSecond ?? null) : null;
      const facts = {
        path,
        children: stat.numChildren,
        sampled: sample.length,
        ...leak,
        perSecond,
        owner,
        days: IDLE_DAYS,
      };
      return [
        {
          ...aboutZnode(path),
          link: {
            page: 'tree',
            search: { path, tab: 'children', ...(leak.isWaste ? { cleanup: '1' } : {}) },
          },
          level: leak.level,
          value: stat.numChildren,
          texts: localize((t) => t.leakedZnodes.found(facts)),
          ...shellLine('getAllChildrenNumber', path),
          ...dueIn(room - stat.numChildren, leak.isGrowing ? growth : null, atMs),
        },
      ];
    });
    const gaps = followed
      .filter((node) => hasUndatedLocks(node, limit, trends))
      .map(({ path }) => ({
        code: 'undated',
        about: path,
        reason: localize((t) => t.leakedZnodes.undated(path)),
      }));
    return { findings, gaps, summary: localize((t) => t.checked(walked)) };
  },
});

interface Leak {
  readonly level: 'soon' | 'advice';
  /** Number of children in the sample that look like parents of locks, and were not used for `IDLE_DAYS`. */
  readonly idle: number;
  readonly isGrowing: boolean;
  /** Whether a clean-up would delete those children. Only then does the finding advise it. */
  readonly isWaste: boolean;
}

/** Returns a judge that has seen the sample, and the number of children that each of its znodes stands for. */
function evaluatorOf(
  { stat, sample }: FollowedNode,
  { times, walkedAtMs }: TreeTrends,
): { judge: UsageEvaluator; weight: number } {
  const weight = stat.numChildren / sample.length;
  const judge = new UsageEvaluator({ days: IDLE_DAYS }, times, walkedAtMs);
  for (const each of sample) judge.see(each, weight);
  return { judge, weight };
}

/** ClickHouse Keeper does not record when a child was deleted, so its parents of locks cannot be judged. */
function hasUndatedLocks(node: FollowedNode, limit: number, trends: TreeTrends): boolean {
  if (node.stat.isKeeper !== true || node.owner?.isKnown === true) return false;
  const { judge, weight } = evaluatorOf(node, trends);
  return node.sample.filter((each) => judge.verdictOf(each, null) === 'undated').length * weight >= limit;
}

function leakOf(node: FollowedNode, limit: number, trends: TreeTrends): Leak | null {
  const { stat, sample, growth, owner } = node;
  // Applications keep many old, empty znodes on purpose: ledgers, counters of partitions, logs to replicate.
  if (owner?.isKnown === true) return null;
  const children = stat.numChildren;
  const isGrowing = (growth?.rises ?? 0) >= 2;
  // Without a sample, the list was too long to read or may not be read.
  if (sample.length < SAMPLE_MIN) {
    const level = isGrowing ? 'soon' : 'advice';
    return children < DOUBT_FACTOR * limit ? null : { level, idle: 0, isGrowing, isWaste: false };
  }
  const { judge, weight } = evaluatorOf(node, trends);
  const isOld = (each: ScannedNode): boolean => trends.walkedAtMs - each.stat.ctime >= IDLE_DAYS * DAY_MS;
  const locks = sample.filter((each) => judge.isLockParent(each));
  const idle = locks.filter((each) => judge.verdictOf(each, null) === 'unused').length;
  const old = locks.filter(isOld).length;
  const isPool = !isGrowing && old - idle >= REUSED_SHARE * old;
  if (idle * weight >= (isPool ? DOUBT_FACTOR : 1) * limit)
    return { level: 'soon', idle, isGrowing, isWaste: owner === null };
  if (!isGrowing) return null;
  const leaves = sample.filter(({ stat }) => stat.numChildren === 0 && !isSession(stat.ephemeralOwner));
  const isNeverEmptied = children >= 0.9 * sequenceCounterOf(stat);
  const isPile =
    leaves.length * weight >= DOUBT_FACTOR * limit &&
    (isNeverEmptied || 2 * leaves.filter(isOld).length > sample.length);
  const hasNewLocks = isNeverEmptied && (locks.length - old) * weight >= limit;
  return isPile || hasNewLocks ? { level: 'soon', idle, isGrowing, isWaste: false } : null;
}
