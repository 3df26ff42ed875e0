import type { RecipeMatch } from '@vivarium/applications';
import { Samples } from '@vivarium/base';
import {
  type ConfigurationVersion,
  type GroupFacts,
  RECIPE_HISTORY_MAX,
  type RecipeReign,
} from '@vivarium/contract';
import type { HoldStart } from './hold-start.ts';
import type { LeadershipEndLookup } from './reign-end.ts';

const RATES_OVER_MS = 10_000;
/**
 * How long to keep searching for the transaction that deleted the znode of an election's leader, ms. The dashboard may
 * receive that transaction late.
 */
const END_WITHIN_MS = 10_000;
/** Minimum observation time before a rate is reported, ms. */
const RATES_LEAST_MS = 1_000;

/** Remembers the observed history of one recipe, such as a lock, because its znodes show only the current state. */
export class RecipeMemory {
  readonly sinceMs: number;
  /**
   * The kind of recipe that was last detected here. It is remembered because an empty lock, election or queue cannot be
   * detected.
   */
  recognised: RecipeMatch | null = null;
  private reads = 0;
  private held = new Map<string, HoldStart>();
  private readonly reigns: RecipeReign[] = [];
  private members: ReadonlySet<string> | null = null;
  private readonly moved: GroupFacts['moves'] = [];
  private readonly published: ConfigurationVersion[] = [];
  private readonly samples = new Samples<{ cversion: number; depth: number }>({ windowMs: RATES_OVER_MS });

  constructor(sinceMs: number) {
    this.sinceMs = sinceMs;
  }

  /**
   * Records the current holders of the lock and returns when each acquired it. If a holder already had the lock at the
   * first read, the time of that read is returned, although it may have acquired the lock earlier.
   */
  holding(names: readonly string[], nowMs: number): ReadonlyMap<string, HoldStart> {
    const kind = this.reads === 0 ? 'atLeast' : 'seen';
    this.reads += 1;
    this.held = new Map(names.map((name) => [name, this.held.get(name) ?? { sinceMs: nowMs, kind }]));
    return this.held;
  }

  /** Replaces the recorded start of a hold with a more precise one, whose proof may not last. */
  narrow(name: string, start: HoldStart): void {
    this.held.set(name, start);
  }

  /** Records that the recipe may have changed unobserved, so that the next new holder has no exact start. */
  interrupt(): void {
    this.reads = 0;
  }

  /** Records the current leader and returns all leadership terms, oldest first. `endOf` finds how a term ended. */
  reign(
    leader: Omit<RecipeReign, 'toMs' | 'end'> | null,
    nowMs: number,
    endOf: LeadershipEndLookup = () => null,
  ): RecipeReign[] {
    const last = this.reigns.at(-1);
    if (last !== undefined && last.toMs === null && last.token !== leader?.token) {
      this.reigns[this.reigns.length - 1] = { ...last, toMs: nowMs };
    }
    if (leader !== null && last?.token !== leader.token)
      this.reigns.push({ ...leader, toMs: null, end: null });
    forget(this.reigns);
    this.#explain(nowMs, endOf);
    return [...this.reigns];
  }

  #explain(nowMs: number, endOf: LeadershipEndLookup): void {
    for (const [index, reign] of this.reigns.entries()) {
      if (reign.toMs === null || reign.end !== null || nowMs - reign.toMs > END_WITHIN_MS) continue;
      this.reigns[index] = { ...reign, end: endOf(reign) };
    }
  }

  /**
   * Records the group's current members and returns the joins and leaves so far. The members passed in the first call
   * do not count as joins.
   */
  moves(ids: ReadonlySet<string>, nowMs: number): GroupFacts['moves'] {
    const before = this.members;
    this.members = ids;
    if (before !== null) {
      for (const id of before) if (!ids.has(id)) this.moved.push({ atMs: nowMs, id, what: 'left' });
      for (const id of ids) if (!before.has(id)) this.moved.push({ atMs: nowMs, id, what: 'joined' });
      forget(this.moved);
    }
    return [...this.moved];
  }

  versions(current: ConfigurationVersion): ConfigurationVersion[] {
    if (this.published.at(-1)?.mzxid !== current.mzxid) this.published.push(current);
    forget(this.published);
    return [...this.published];
  }

  /** Makes `rates` start again with the next sample. */
  forgetRates(): void {
    this.samples.forget();
  }

  /**
   * Returns the items added and removed per second, over at most the last ten seconds. Both follow from the queue node:
   * `cversion` counts creates plus deletes of children, and `depth` is creates minus deletes.
   */
  rates(cversion: number, depth: number, nowMs: number): { in: number; out: number; overMs: number } | null {
    // If `cversion` has decreased, the queue's znode was recreated, so the earlier samples no longer apply.
    if (cversion < (this.samples.of().at(-1)?.value.cversion ?? cversion)) this.forgetRates();
    const [first] = this.samples.add({ atMs: nowMs, value: { cversion, depth } });
    if (first === undefined || nowMs - first.atMs < RATES_LEAST_MS) return null;
    const overMs = nowMs - first.atMs;
    const turns = cversion - first.value.cversion;
    const grown = depth - first.value.depth;
    const perSecond = (items: number) => Math.max(0, (items / 2 / overMs) * 1_000);
    return { in: perSecond(turns + grown), out: perSecond(turns - grown), overMs };
  }
}

function forget(list: unknown[]): void {
  if (list.length > RECIPE_HISTORY_MAX) list.splice(0, list.length - RECIPE_HISTORY_MAX);
}
