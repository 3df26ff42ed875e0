import type { FoundRecipes } from '@vivarium/contract';
import { ExpiringCache } from '../../base/expiring-cache.ts';
import type { IndexResult } from '../../tree/index/index-result.ts';
import type { RecipeSearchResult } from './search-recipes.ts';

/** Shortest time between two searches that no user has asked for, ms. */
export const BACKGROUND_SEARCH_MS = 30_000;
/** A page repeats its request, so a result is reused: at least this long (ms), and this many times as long as it took. */
const REST = { leastMs: 2_000, times: 5 };

/** The search of the whole tree. It is no view of the index, because its znodes could exceed the index's memory. */
export class WholeSearch {
  readonly #wallMs: () => number;
  readonly #cached: ExpiringCache<FoundRecipes>;
  /** The number of calls of `outdate`. */
  #changes = 0;
  #last: { readonly found: FoundRecipes; readonly changes: number } | null = null;

  constructor(search: () => Promise<RecipeSearchResult>, wallMs: () => number) {
    this.#wallMs = wallMs;
    this.#cached = new ExpiringCache({
      ttlMs: (tookMs) => Math.max(REST.leastMs, REST.times * tookMs),
      nowMs: wallMs,
      read: async () => {
        const [atMs, changes] = [wallMs(), this.#changes];
        const result = { atMs, ...(await search()).found };
        if (changes >= (this.#last?.changes ?? 0)) this.#last = { found: result, changes };
        return result;
      },
    });
  }

  /** Notes a change that may have made a recipe appear. */
  outdate(): void {
    this.#changes += 1;
  }

  /** Searches for a page that lists the recipes. @throws errors of the reads */
  list(): Promise<FoundRecipes> {
    return this.#cached.get();
  }

  /** Searches if the last result is stale and has rested, and with `isForced` in any case. @throws as `list` */
  async read(isForced: boolean): Promise<IndexResult<FoundRecipes>> {
    if (isForced) this.#cached.clear();
    const last = this.#last;
    const isCached =
      last !== null &&
      (last.changes === this.#changes || Math.abs(this.#wallMs() - last.found.atMs) < BACKGROUND_SEARCH_MS);
    const value = isCached && !isForced ? last.found : await this.list();
    if (this.#last?.changes === this.#changes) return { is: 'current', value };
    return { is: 'stale', value, sinceMs: value.atMs, overdueSinceMs: null };
  }
}
