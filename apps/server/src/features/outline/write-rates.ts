import { Samples } from '@vivarium/base';
import { OUTLINE_STEP_MS, type WriteSum, type ZnodeChange } from '@vivarium/contract';
import { parentOrNull } from '@vivarium/jute';

/** Number of counting intervals in one minute. */
const STEPS = 60_000 / OUTLINE_STEP_MS;
/** A write is counted for each ancestor of the written znode that is at most this deep. */
const DEPTH_MAX = 5;
/**
 * A write to a znode at most this deep is also counted for the znode itself, not only for its ancestors. Such a znode
 * may be the root of an application's subtree, such as `/kafka`.
 */
const SELF_DEPTH_MAX = 2;
/** Maximum number of paths whose writes are counted. */
const PATHS_MAX = 5_000;
/** Shortest time over which a rate is measured, ms. It is close to that of the timeline's rate, so that both agree. */
const RATE_MS = 4_000;
/** A rate is measured over more time, up to a minute, as long as that time has at most this many writes. */
const FEW_WRITES = 20;

type Kind = 'created' | 'deleted' | 'changed';

/** The number of changes of each kind, and of their transactions, in one counting interval. */
interface Counts extends Record<Kind | 'txns', number> {
  writtenAtMs: number;
  /** Zxid of the last write; null if the server does not send it. */
  zxid: number | null;
}

const NONE: Readonly<Counts> = { created: 0, deleted: 0, changed: 0, txns: 0, writtenAtMs: 0, zxid: null };

/** Counts the writes of the last minute per subtree. Only subtrees near the root are tracked (see `DEPTH_MAX`). */
export class WriteRates {
  readonly #samples = new Samples<Counts>({ maxSamples: STEPS, windowMs: 60_000 });
  /** When counted paths were deleted, oldest first. Other paths stay, for the time of their last write. */
  readonly #deletedAtMs = new Map<string, number>();
  /** Start of the interval in which idle paths were last forgotten. */
  #sweptMs: number | null = null;

  /** @param zxid shows which changes belong to one multi; without it, each change counts as a transaction */
  note(path: string, change: ZnodeChange, atMs: number, zxid: number | null = null): void {
    if (change !== 'created' && change !== 'deleted' && change !== 'changed') return;
    const ways: string[] = [];
    for (let at: string | null = path; at !== null; at = parentOrNull(at)) ways.push(at);
    for (const [index, at] of ways.reverse().entries()) {
      if (index > (at === path ? SELF_DEPTH_MAX : DEPTH_MAX)) break;
      const counts = this.#current(at, atMs);
      if (counts === null) break;
      counts[change] += 1;
      if (zxid === null || zxid !== counts.zxid) counts.txns += 1;
      counts.zxid = zxid;
      counts.writtenAtMs = atMs;
    }
    this.#deletedAtMs.delete(path);
    if (change === 'deleted' && this.#samples.series.has(path)) this.#deletedAtMs.set(path, atMs);
    this.#forgetDeleted(atMs - 60_000);
  }

  /** Returns the last minute's write counts for a path and the time of its last write; null if it is not tracked. */
  of(path: string, nowMs: number): (WriteSum & { readonly writtenAtMs: number }) | null {
    const writtenAtMs = this.#samples.of(path).at(-1)?.value.writtenAtMs;
    if (writtenAtMs === undefined) return null;
    const minute = this.#minute(path, nowMs);
    const sum = (kind: Kind): number => minute.reduce((all, counts) => all + counts[kind], 0);
    return {
      path,
      created: sum('created'),
      deleted: sum('deleted'),
      changed: sum('changed'),
      pace: minute.map(({ created, deleted, changed }) => created + deleted + changed),
      writtenAtMs,
    };
  }

  /**
   * Returns the current rate of transactions at and below a path, per minute. An average over the whole minute would
   * go on showing a burst, such as the creation of a tree, long after its end.
   *
   * @param watchedMs time since counting began
   */
  perMinute(path: string, nowMs: number, watchedMs: number): number {
    const pace = this.#minute(path, nowMs).map(({ txns }) => txns);
    let writes = pace.pop() ?? 0;
    let spanMs = nowMs % OUTLINE_STEP_MS;
    for (const count of pace.reverse()) {
      if (spanMs >= RATE_MS && writes + count > FEW_WRITES) break;
      writes += count;
      spanMs += OUTLINE_STEP_MS;
    }
    return Math.round((writes * 60_000) / Math.max(OUTLINE_STEP_MS, Math.min(spanMs, watchedMs)));
  }

  /** Returns the children of a path at or below which writes are counted. */
  below(parent: string): string[] {
    return [...this.#samples.series.keys()].filter((path) => parentOrNull(path) === parent);
  }

  /** Returns the counts of each interval of the last minute, oldest first. */
  #minute(path: string, nowMs: number): Readonly<Counts>[] {
    const counted = new Map(this.#samples.of(path).map(({ atMs, value }) => [atMs, value]));
    const firstMs = startOf(nowMs) - (STEPS - 1) * OUTLINE_STEP_MS;
    return Array.from(
      { length: STEPS },
      (_, index) => counted.get(firstMs + index * OUTLINE_STEP_MS) ?? NONE,
    );
  }

  /** Returns the counts that a write adds to; null if too many paths are counted. */
  #current(path: string, atMs: number): Counts | null {
    const last = this.#samples.of(path).at(-1);
    if (last?.atMs === startOf(atMs)) return last.value;
    if (last === undefined && !this.#makeRoom(atMs)) return null;
    const value = { ...NONE, zxid: last?.value.zxid ?? null };
    this.#samples.add({ atMs: startOf(atMs), value }, path);
    return value;
  }

  #forgetDeleted(untilMs: number): void {
    for (const [path, atMs] of this.#deletedAtMs) {
      if (atMs > untilMs) return;
      this.#deletedAtMs.delete(path);
      // A later write shows that the path exists again, even if its creation was missed.
      if ((this.#samples.of(path).at(-1)?.value.writtenAtMs ?? 0) <= atMs) this.#samples.forget(path);
    }
  }

  #makeRoom(nowMs: number): boolean {
    const { series } = this.#samples;
    if (series.size < PATHS_MAX) return true;
    // A bulk write asks for room with each of its znodes.
    if (this.#sweptMs === startOf(nowMs)) return false;
    this.#sweptMs = startOf(nowMs);
    for (const [path, samples] of series)
      if (nowMs - (samples.at(-1)?.atMs ?? 0) > STEPS * OUTLINE_STEP_MS) this.#samples.forget(path);
    return series.size < PATHS_MAX;
  }
}

const startOf = (atMs: number): number => Math.floor(atMs / OUTLINE_STEP_MS) * OUTLINE_STEP_MS;
