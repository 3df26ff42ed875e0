import { parentOrNull } from '@vivarium/jute';

/** Watches of a session on a path. */
export interface HeldWatch {
  readonly path: string;
  /** Fires when the node itself is created, changed or deleted. */
  readonly ofNode: boolean;
  /** Fires when a child is created or deleted, or the node itself is deleted. */
  readonly ofChildren: boolean;
  /** Fires when any descendant changes. */
  readonly ofAllBelow: boolean;
}

type Held = HeldWatch & { readonly session: bigint };

/** Watches of all sessions by path, to find the sessions that a change notifies. */
export class WatchIndex {
  readonly #byPath = new Map<string, Held[]>();

  add(session: bigint, watches: readonly HeldWatch[]): void {
    for (const watch of watches) {
      const held = this.#byPath.get(watch.path);
      if (held === undefined) this.#byPath.set(watch.path, [{ session, ...watch }]);
      else held.push({ session, ...watch });
    }
  }

  /**
   * Adds the watches that `wchc` lists. `wchc` does not report the kind of a watch, so each one is assumed to cover the
   * node and its children, but not to be recursive.
   */
  addTold(session: bigint, paths: readonly string[]): void {
    this.add(
      session,
      paths.map((path) => ({ path, ofNode: true, ofChildren: true, ofAllBelow: false })),
    );
  }

  /**
   * Returns the sessions that are notified when a node is deleted: those with a watch on the node, a child watch on its
   * parent, or a recursive watch on an ancestor.
   */
  toldOfEnd(path: string): Set<bigint> {
    const told = this.watching(path);
    const parent = parentOrNull(path);
    for (const { session, ofChildren } of this.#at(parent)) if (ofChildren) told.add(session);
    return told;
  }

  /** Returns the sessions that watch a node, directly or through a recursive watch on an ancestor. */
  watching(path: string): Set<bigint> {
    const watching = new Set(this.#at(path).map(({ session }) => session));
    for (let at = parentOrNull(path); at !== null; at = parentOrNull(at))
      for (const { session, ofAllBelow } of this.#at(at)) if (ofAllBelow) watching.add(session);
    return watching;
  }

  #at(path: string | null): readonly Held[] {
    return path === null ? [] : (this.#byPath.get(path) ?? []);
  }
}
