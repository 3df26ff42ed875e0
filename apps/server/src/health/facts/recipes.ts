import { type Trend, Trends } from '@vivarium/base';
import { keeperReleaseOf, type RecipeParticipant, type RecipeView } from '@vivarium/contract';
import type { LargeNode } from '@vivarium/observe';
import type { QueueDepth, Surveyed } from '../../features/recipes/recipe-survey.ts';
import { mapKnown } from '../../tree/index/known.ts';
import type { Collector, CollectorDeps } from '../engine/collector.ts';
import { sayCommon } from '../engine/say.ts';
import { BACKGROUND_OFF, demandAt } from './indexed.ts';

const FOLLOWED_MS = 10_000;
/** The growth of a queue is measured over this time, which includes a reading at rest, ms. */
const GROWTH_MS = 180_000;
/** A lock that is held for less than this is not reported, ms. */
export const HELD_MS = 300_000;
/** Waiters that give up use sequence numbers too, so one change of the holder counts as at most this many. */
const UNSEEN_HOLDS_MAX = 5;
/** The holders of a free lock are remembered for this long, ms. */
const FREE_MS = 600_000;

/** The locks, queues and large znodes that the search for recipes has found. */
export const recipeSearch: Collector<Surveyed> = {
  name: 'recipe-search',
  cost: 'reads',
  open({ index, recipes }) {
    let isFirst = true;
    return {
      everyMs: { rest: 120_000, watched: 30_000, hurried: 5_000 },
      async read(round) {
        const demand = demandAt(round, index);
        if (demand === null) return BACKGROUND_OFF;
        // A check-up can end before the replica is searched in the background.
        const isEarly = isFirst && index.isFree && round.pace === 'hurried';
        const known = await recipes.survey(demand, round.isForced === true || isEarly);
        isFirst &&= !isEarly;
        return mapKnown(known, (value) =>
          index.isFree ? { value } : { value, coverage: sayCommon((t) => t.surveyed) },
        );
      },
    };
  },
};

/** Returns the recipes that pages follow, and the others that the search has found. */
function running<T extends { readonly path: string }>(
  { demo, recipes }: CollectorDeps,
  surveyed: readonly T[],
): (RecipeView | T)[] {
  // The clients of a paused demo keep their locks on purpose.
  if (demo.view().isPaused) return [];
  const followed = recipes.latestBelow('/');
  return [...followed, ...surveyed.filter(({ path }) => !followed.some((each) => each.path === path))];
}

export interface HeldLock {
  readonly path: string;
  /** `text` is the data of the holder's znode, and `session` an alias. */
  readonly holder: RecipeParticipant;
  /** When the holder was seen to get the lock, or else when it created its znode. */
  readonly sinceMs: number;
  /** How long the previous holder held it; 0 if unknown. */
  readonly usualMs: number;
  /** How many holders in a row before this one have released it within `HELD_MS`. */
  readonly shortHolds: number;
  readonly waiting: number;
}

function heldLockOf(
  path: string,
  holder: RecipeParticipant,
  before: HeldLock | undefined,
): Omit<HeldLock, 'waiting'> {
  if (before?.holder.token === holder.token) return { ...before, holder };
  const sinceMs = (holder.heldSinceKind === 'seen' ? holder.heldSinceMs : null) ?? holder.sinceMs;
  if (before === undefined) return { path, holder, sinceMs, usualMs: 0, shortHolds: 0 };
  // Other clients may have held it between two readings.
  const holds = Math.max(1, Math.min(holder.number - before.holder.number, UNSEEN_HOLDS_MAX));
  const spanMs = sinceMs - before.sinceMs;
  return {
    path,
    holder,
    sinceMs,
    usualMs: spanMs / holds,
    shortHolds: spanMs < HELD_MS ? before.shortHolds + holds : 0,
  };
}

export const heldLocks: Collector<readonly HeldLock[]> = {
  name: 'locks',
  cost: 'reads',
  open(deps, follow) {
    const surveyed = follow(recipeSearch);
    const before = new Map<string, HeldLock>();
    return {
      everyMs: FOLLOWED_MS,
      forgetValues: () => before.clear(),
      read({ nowMs }) {
        const { value: found, gaps = [] } = surveyed();
        if (found === undefined) return { gaps };
        const value = running(deps, found.locks).flatMap(({ path, facts }): HeldLock[] => {
          const holder = facts.kind === 'lock' ? facts.holders[0] : undefined;
          if (facts.kind !== 'lock' || holder === undefined) return [];
          return [{ ...heldLockOf(path, holder, before.get(path)), waiting: facts.waiters.length }];
        });
        // A lock that is free for a moment keeps its history.
        for (const [path, { sinceMs }] of before) if (nowMs - sinceMs > FREE_MS) before.delete(path);
        for (const lock of value) before.set(lock.path, lock);
        return { value, gaps };
      },
    };
  },
};

export interface QueueFact {
  readonly path: string;
  readonly depth: number;
  /** Of its depth, since it last fell. */
  readonly grows: Trend | null;
}

export const queues: Collector<readonly QueueFact[]> = {
  name: 'queues',
  cost: 'reads',
  open(deps, follow) {
    const surveyed = follow(recipeSearch);
    const growth = new Trends(GROWTH_MS);
    return {
      everyMs: FOLLOWED_MS,
      read({ nowMs }) {
        const { value: found, gaps = [] } = surveyed();
        if (found === undefined) return { gaps };
        growth.nextRound();
        const value = running<QueueDepth>(deps, found.queues).flatMap(({ path, facts }) =>
          facts.kind === 'queue'
            ? [{ path, depth: facts.depth, grows: growth.note(path, facts.depth, nowMs) }]
            : [],
        );
        return { value, gaps };
      },
    };
  },
};

export interface LargeZnodes {
  /** Znodes whose data or list of children has at least 75 % of the limit, largest first. */
  readonly large: readonly LargeNode[];
  /** `jute.maxbuffer` of embedded members; null for other members, which do not report it. */
  readonly limitBytes: number | null;
}

/** Null on ClickHouse Keeper, which has no `jute.maxbuffer`. */
export const largeZnodes: Collector<LargeZnodes | null> = {
  name: 'sizes',
  cost: 'reads',
  open({ source: { status, transactions } }, follow) {
    const surveyed = follow(recipeSearch);
    return {
      everyMs: { rest: 30_000, watched: 5_000, hurried: 2_000 },
      async read() {
        if (keeperReleaseOf(status.viewModel.current.members) !== null) return { value: null };
        const counts = transactions.replica() === null ? null : transactions.counts;
        await counts?.ready();
        const large = counts?.large() ?? surveyed().value?.large;
        if (large === undefined) return { gaps: surveyed().gaps ?? [] };
        return {
          value: { large, limitBytes: transactions.maxBufferBytes },
          gaps: counts ? [] : (surveyed().gaps ?? []),
        };
      },
    };
  },
};
