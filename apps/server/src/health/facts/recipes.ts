import { GROWS_FOR_MS } from '@vivarium/applications';
import { type Trend, Trends } from '@vivarium/base';
import { keeperReleaseOf, type RecipeView } from '@vivarium/contract';
import type { LargeNode } from '@vivarium/observe';
import type { Collector, CollectorDeps } from '../engine/collector.ts';
import { type QueueDepth, recipeSearch } from './recipe-search.ts';

const FOLLOWED_MS = 10_000;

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
  readonly holder: { readonly name: string; readonly text: string | null; readonly session: string | null };
  readonly sinceMs: number;
  /** How long the previous holder held it; 0 if unknown. */
  readonly usualMs: number;
  readonly waiting: number;
}

export const heldLocks: Collector<readonly HeldLock[]> = {
  name: 'locks',
  cost: 'reads',
  open(deps, follow) {
    const surveyed = follow(recipeSearch);
    let before = new Map<string, HeldLock>();
    return {
      everyMs: FOLLOWED_MS,
      forgetValues: () => before.clear(),
      read() {
        const { value: found, gaps = [] } = surveyed();
        if (found === undefined) return { gaps };
        const value = running(deps, found.locks).flatMap(({ path, facts }): HeldLock[] => {
          const holder = facts.kind === 'lock' ? facts.holders[0] : undefined;
          if (facts.kind !== 'lock' || holder === undefined || holder.heldSinceMs === null) return [];
          const sinceMs = holder.heldSinceMs;
          const known = before.get(path);
          const isNext = known !== undefined && known.holder.name !== holder.name;
          const usualMs = isNext ? sinceMs - known.sinceMs : (known?.usualMs ?? 0);
          return [{ path, holder, sinceMs, usualMs, waiting: facts.waiters.length }];
        });
        before = new Map(value.map((lock) => [lock.path, lock]));
        return { value };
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
    const growth = new Trends(GROWS_FOR_MS);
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
        return { value };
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
        return { value: { large, limitBytes: transactions.maxBufferBytes } };
      },
    };
  },
};
