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
const KINDS = ['created', 'deleted', 'changed'] as const;

interface Entry {
  /** Index of the newest counting interval: the number of `OUTLINE_STEP_MS` intervals since 1970. */
  step: number;
  writtenAtMs: number;
  /** Number of writes per interval, oldest first, for each kind of change. */
  readonly counts: Readonly<Record<(typeof KINDS)[number], number[]>>;
}

const emptyMinute = (): number[] => new Array<number>(STEPS).fill(0);

/** Counts the writes of the last minute per subtree. Only subtrees near the root are tracked (see `DEPTH_MAX`). */
export class WriteRates {
  readonly #entries = new Map<string, Entry>();

  note(path: string, change: ZnodeChange, atMs: number): void {
    if (change !== 'created' && change !== 'deleted' && change !== 'changed') return;
    const ways: string[] = [];
    for (let at: string | null = path; at !== null; at = parentOrNull(at)) ways.push(at);
    for (const [index, at] of ways.reverse().entries()) {
      if (index > (at === path ? SELF_DEPTH_MAX : DEPTH_MAX)) break;
      const entry = this.#entryOf(at, atMs);
      if (entry === null) break;
      const counts = entry.counts[change];
      counts[STEPS - 1] = (counts[STEPS - 1] ?? 0) + 1;
      entry.writtenAtMs = atMs;
    }
  }

  /** Returns the last minute's write counts for a path and the time of its last write; null if it is not tracked. */
  of(path: string, nowMs: number): (WriteSum & { readonly writtenAtMs: number }) | null {
    const entry = this.#entries.get(path);
    if (entry === undefined) return null;
    move(entry, nowMs);
    const { counts, writtenAtMs } = entry;
    const sum = (kind: (typeof KINDS)[number]): number => counts[kind].reduce((all, each) => all + each, 0);
    return {
      path,
      created: sum('created'),
      deleted: sum('deleted'),
      changed: sum('changed'),
      pace: counts.created.map((n, at) => n + (counts.deleted[at] ?? 0) + (counts.changed[at] ?? 0)),
      writtenAtMs,
    };
  }

  /** Returns the children of a path at or below which writes are counted. */
  below(parent: string): string[] {
    return [...this.#entries.keys()].filter((path) => parentOrNull(path) === parent);
  }

  #entryOf(path: string, atMs: number): Entry | null {
    const known = this.#entries.get(path);
    if (known !== undefined) {
      move(known, atMs);
      return known;
    }
    if (this.#entries.size >= PATHS_MAX) this.#forgetIdle(atMs);
    if (this.#entries.size >= PATHS_MAX) return null;
    const entry = {
      step: stepOf(atMs),
      writtenAtMs: atMs,
      counts: { created: emptyMinute(), deleted: emptyMinute(), changed: emptyMinute() },
    };
    this.#entries.set(path, entry);
    return entry;
  }

  #forgetIdle(nowMs: number): void {
    for (const [path, { writtenAtMs }] of this.#entries)
      if (nowMs - writtenAtMs > STEPS * OUTLINE_STEP_MS) this.#entries.delete(path);
  }
}

const stepOf = (atMs: number): number => Math.floor(atMs / OUTLINE_STEP_MS);

/** Drops the intervals that are older than a minute. */
function move(entry: Entry, nowMs: number): void {
  const passed = stepOf(nowMs) - entry.step;
  if (passed <= 0) return;
  entry.step += passed;
  const dropped = Math.min(STEPS, passed);
  for (const kind of KINDS)
    entry.counts[kind].splice(
      0,
      STEPS,
      ...entry.counts[kind].slice(dropped),
      ...emptyMinute().slice(0, dropped),
    );
}
