import type { Change, LinkCounts } from '@vivarium/contract';
import { ChangeBuffer } from './change-buffer.ts';

/** Fields that change constantly and are only displayed as numbers, so their updates can be throttled. */
const FIGURES: ReadonlySet<string> = new Set([
  'figures',
  'zxid',
  'connections',
  'sessions',
  'outstanding',
  'uptimeMs',
  'answerMs',
  'nodeCount',
  'received',
  'sent',
  'latencyMs',
  'polledAtMs',
  'lagTxns',
  'lastAckAtMs',
]);

/** The Overview is updated early at this backlog. If the hub dropped changes, it would read its whole tree again. */
const BACKLOG_MAX = 2_000;

/** Caches each change's JSON without the throttled fields (`FIGURES`), so that it is computed once for all pages. */
const states = new WeakMap<Change, string>();

function stateOf(change: Change): string {
  const existing = states.get(change);
  if (existing !== undefined) return existing;
  const state = JSON.stringify(change, (field, value) => (FIGURES.has(field) ? undefined : value));
  states.set(change, state);
  return state;
}

/**
 * Throttles updates to a page. Changes of counters and timings (`FIGURES`) wait for the next interval. Any other change
 * flushes all pending changes immediately. A hidden tab is updated only when the ensemble's health changes, because the
 * tab's title and icon show it.
 *
 * Members report figures many times a second, and drawing each report costs a browser half a core.
 */
export class Throttle {
  #figuresMs = 0;
  #isHidden = false;
  #isOverview = false;
  #sentAtMs = 0;
  #isUrgent = false;
  /**
   * Last known state of the ensemble, of each member and of other items, by key. It is used to detect changes that must
   * not be throttled, that is, changes outside the counters and timings in `FIGURES`.
   */
  readonly #states = new Map<string, string>();

  /** Whether every change is sent immediately. */
  get isImmediate(): boolean {
    return this.#figuresMs === 0 && !this.#isHidden;
  }

  /**
   * Sets the throttle interval for `FIGURES` in ms, and whether the page is hidden. If the page is visible, the changes
   * held back so far become due immediately. On the Overview, changes of znodes wait for the interval too.
   */
  set(figuresMs: number, isHidden: boolean, isOverview = false): void {
    this.#isOverview = isOverview;
    this.#isUrgent = !isHidden;
    this.#figuresMs = figuresMs;
    this.#isHidden = isHidden;
  }

  /** Checks whether a change must be sent to the page without waiting. Call it once for each change for this page. */
  note(change: Change): void {
    this.#isUrgent = this.#hasChanges(change) || this.#isUrgent;
  }

  /** @param backlog number of the hub's changes since the last batch */
  isDue(nowMs: number, backlog = 0): boolean {
    if (this.#isOverview && !this.#isHidden && backlog > BACKLOG_MAX) return true;
    return this.#isUrgent || (!this.#isHidden && nowMs - this.#sentAtMs >= this.#figuresMs);
  }

  sent(nowMs: number): void {
    this.#sentAtMs = nowMs;
    this.#isUrgent = false;
  }

  #hasChanges(change: Change): boolean {
    switch (change.kind) {
      case 'txnBucket':
      case 'links':
        return false;
      case 'demo':
      case 'outline':
        return this.#isNewState(change.kind, 'known') && !this.#isHidden;
      case 'recipe':
        return this.#isNewState(`recipe ${change.recipe.path}`, 'known') && !this.#isHidden;
      case 'znode':
        return !this.#isOverview && !this.#isHidden;
      case 'event':
        if (change.event.what === 'eventsThinned')
          return this.#isNewState('thinned', String(change.event.id)) && !this.#isHidden;
        return change.event.path === null && !this.#isHidden;
      case 'member':
        return this.#isNewState(`member ${change.member.id}`, stateOf(change)) && !this.#isHidden;
      case 'standing':
        return this.#isNewState('standing', stateOf(change));
      case 'health':
        return this.#isNewState('urgent', String(change.health.verdict.now)) || !this.#isHidden;
      default:
        return !this.#isHidden;
    }
  }

  #isNewState(key: string, state: string): boolean {
    if (this.#states.get(key) === state) return false;
    this.#states.set(key, state);
    return true;
  }
}

/**
 * Merges the changes of several batches and drops superseded ones. The `links` changes, which count the messages
 * between members, are summed into one change.
 */
export function mergeBatches(changes: readonly Change[]): readonly Change[] {
  const pending = new ChangeBuffer();
  const links: LinkCounts[] = [];
  for (const change of changes) {
    if (change.kind === 'links') links.push(change.links);
    else pending.add(change);
  }
  const sum = sumOf(links);
  return sum === null ? pending.drain() : [...pending.drain(), { kind: 'links', links: sum }];
}

type Pair = LinkCounts['pairs'][number];

function sumOf(all: readonly LinkCounts[]): LinkCounts | null {
  const [first] = all;
  const last = all.at(-1);
  if (first === undefined || last === undefined) return null;
  const pairs = new Map<string, Pair>();
  for (const pair of all.flatMap((counts) => counts.pairs)) {
    const key = `${pair.from} ${pair.to}`;
    const existing = pairs.get(key);
    pairs.set(key, existing === undefined ? pair : plus(existing, pair));
  }
  return { atMs: last.atMs, spanMs: last.atMs - first.atMs + first.spanMs, pairs: [...pairs.values()] };
}

const plus = (one: Pair, other: Pair): Pair => ({
  from: one.from,
  to: one.to,
  proposals: one.proposals + other.proposals,
  acks: one.acks + other.acks,
  commits: one.commits + other.commits,
  informs: one.informs + other.informs,
  pings: one.pings + other.pings,
  votes: one.votes + other.votes,
});
