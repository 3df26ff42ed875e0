// A move through one entry of vivarium.yaml also takes a value away from the entries for the same ensemble, its twins.
// For example, `a` moves /old to the masked /secrets/x. The history of /old must then be masked on `b` too, although
// only `a` has recorded the move, and /secrets may lie outside the chroot of `b`.
import { isWithin, movedPath } from '@vivarium/jute';
import { seenFrom } from '../../base/chroot.ts';
import type { Mask, MoveFilter } from './past-rules.ts';
import type { EnsembleRules } from './rules.ts';

/** A value with more possible paths than this counts as masked. */
const PATHS_MAX = 2_000;

/** A running entry. */
export interface MovingEntry {
  readonly root: string;
  readonly rules: () => EnsembleRules;
  /** Called when a twin has begun or undone a move, or has loaded its moves. */
  readonly onTwinMoved: () => void;
}

/** Follows values through the moves of all running entries for one ensemble. */
export class TwinMoves {
  readonly #entries = new Map<string, MovingEntry>();

  /** Returns a function that removes the entry. */
  add(name: string, entry: MovingEntry): () => void {
    this.#entries.set(name, entry);
    this.announce(name);
    return () => void this.#entries.delete(name);
  }

  /** Tells the twins of an entry that its moves have changed. */
  announce(name: string): void {
    for (const twin of this.#entries.get(name)?.rules().twins.names ?? [])
      this.#entries.get(twin)?.onTwinMoved();
  }

  /** Whether moves have taken values from `path` of the entry `name` to a place for which `mask` holds. */
  isMovedUnder(name: string, mask: Mask, path: string, since: MoveFilter): boolean {
    const own = this.#entries.get(name);
    const twins = own?.rules().twins.names ?? [];
    if (own === undefined || twins.length === 0) return false;
    const entries = [name, ...twins].flatMap((each) => this.#entries.get(each) ?? []);
    const isSubtree = mask !== 'hasMask';
    // Each path is absolute, and maps to the entry that led there. That entry has already followed its own later moves.
    const reached = new Map<string, MovingEntry | null>([[movedPath(path, '/', own.root), null]]);
    for (const [absolute, mover] of reached)
      for (const entry of entries) {
        const [seen] = seenFrom(entry.root, absolute);
        if (entry === mover || seen === undefined || !(isSubtree || isWithin(absolute, entry.root))) continue;
        const rules = entry.rules();
        const later = rules.laterPaths(seen, isSubtree, since);
        if (later === null || reached.size > PATHS_MAX)
          return entries.some((each) => each.rules().masksBelow('/'));
        if (later.some(rules[mask])) return true;
        for (const each of later) {
          const next = movedPath(each, '/', entry.root);
          if (!reached.has(next)) reached.set(next, entry);
        }
      }
    return false;
  }
}
