import { hex64, type Stat } from '@vivarium/jute';
import type { MemberReply } from '../../../source/four-letter/ask-members.ts';
import type { Dump } from '../../../source/four-letter/parse-dump.ts';
import type { TreeIndex } from '../../../tree/index/tree-index.ts';
import { isSession } from '../../../tree/node-kind.ts';
import { sequenceParentOf } from '../store/change-levels.ts';

/**
 * The default minimum session timeout, ms. A sequential znode that is deleted sooner is treated as normal lock traffic.
 */
const SEQUENTIAL_AGE_MIN_MS = 4_000;

type TimedDump = Pick<MemberReply<Pick<Dump, 'ephemerals'>>, 'atMs' | 'list'>;

/** Finds the session that owned a deleted znode, in the stats and the `dump` that other features have already read. */
export class EphemeralOwnerLookup {
  readonly #index: Pick<TreeIndex, 'lastStat'>;
  /** Stats of deleted znodes. The index keeps a stat until its next read, but the path may have a new owner by then. */
  readonly #outdated = new WeakSet<Stat>();
  #dumped = new Map<string, bigint>();
  #dumpedAtMs = 0;

  constructor(index: Pick<TreeIndex, 'lastStat'>) {
    this.#index = index;
  }

  noteDumps(dumps: readonly TimedDump[]): void {
    const [dump] = dumps.toSorted((a, b) => b.atMs - a.atMs);
    // A cached reply would bring back the owners of znodes that were deleted since.
    if (dump === undefined || dump.atMs <= this.#dumpedAtMs) return;
    this.#dumpedAtMs = dump.atMs;
    this.#dumped = new Map();
    for (const [session, paths] of dump.list.ephemerals)
      for (const path of paths) this.#dumped.set(path, session);
  }

  created(path: string): void {
    this.#dumped.delete(path);
  }

  /**
   * Returns the id of the session that owned the znode; undefined if it was not ephemeral, or that is unknown.
   * @param watchedFromMs start of the current watch; the znode may have been replaced unnoticed before that
   */
  deleted(path: string, watchedFromMs: number, nowMs: number): string | undefined {
    const dumped = this.#dumpedAtMs >= watchedFromMs ? this.#dumped.get(path) : undefined;
    this.#dumped.delete(path);
    const { stat, readAtMs = 0 } = this.#index.lastStat(path) ?? {};
    if (typeof stat !== 'object' || this.#outdated.has(stat) || readAtMs < watchedFromMs)
      return dumped === undefined ? undefined : hex64(dumped);
    this.#outdated.add(stat);
    const isBrief = sequenceParentOf(path) !== null && nowMs - stat.ctime < SEQUENTIAL_AGE_MIN_MS;
    return isSession(stat.ephemeralOwner) && !isBrief ? hex64(stat.ephemeralOwner) : undefined;
  }
}
