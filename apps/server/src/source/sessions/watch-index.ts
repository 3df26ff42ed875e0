import { withoutChroot } from '@vivarium/client';
import { isWithin, parentOrNull } from '@vivarium/jute';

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

type SessionWatch = HeldWatch & {
  readonly session: bigint;
  /** True if the watch may cover more than its flags say. */
  readonly mayCoverMore?: true;
};

/** Watches of all sessions by path, to find the sessions that a change notifies. */
export class WatchIndex {
  readonly #byPath = new Map<string, SessionWatch[]>();
  /** Watches on the ancestors of the chroot, which have no path in the dashboard's tree. */
  readonly #aboveRoot: SessionWatch[] = [];

  add(session: bigint, watches: readonly HeldWatch[]): void {
    for (const watch of watches) this.#hold({ session, ...watch });
  }

  /**
   * Adds the watches that `wchc` lists, by their full paths. It lists one-time data watches, persistent watches and
   * recursive ones alike, so each covers its node, and may cover the children or all descendants.
   */
  addReported(session: bigint, paths: readonly string[], chroot = ''): void {
    const watcher = {
      session,
      ofNode: true,
      ofChildren: false,
      ofAllBelow: false,
      mayCoverMore: true,
    } as const;
    for (const path of paths) {
      if (isWithin(path, chroot)) this.#hold({ ...watcher, path: withoutChroot(chroot, path) });
      else if (isWithin(chroot, path)) this.#aboveRoot.push({ ...watcher, path });
    }
  }

  /**
   * Returns the sessions that are notified when a node is deleted: those with a watch on the node, a child watch on its
   * parent, or a recursive watch on an ancestor.
   */
  notifiedOfEnd(path: string): Set<bigint> {
    return sessionsOf(this.#firedByEnd(path));
  }

  /** Returns the sessions that are notified when a node's data changes. A watch on its children does not fire then. */
  notifiedOfData(path: string): Set<bigint> {
    return sessionsOf([...this.#at(path).filter(({ ofNode }) => ofNode), ...this.#recursiveAbove(path)]);
  }

  /** Returns the sessions that watch a node, directly or through a recursive watch on an ancestor. */
  watching(path: string): Set<bigint> {
    return sessionsOf([...this.#at(path), ...this.#recursiveAbove(path)]);
  }

  /** Returns the sessions with a watch on an ancestor that may or may not cover the node. */
  possiblyWatching(path: string): Set<bigint> {
    return sessionsOf(this.#unclearAbove(path));
  }

  /** Returns the number of watches that will or may fire when these nodes are deleted, without those of `except`. */
  firedByEndOf(paths: readonly string[], except: ReadonlySet<bigint>): number {
    const fired = new Set<SessionWatch>();
    const parents = new Set<string | null>();
    for (const path of paths) {
      // Siblings have the same ancestors, so read those only once.
      const isFirst = !parents.has(parentOrNull(path));
      parents.add(parentOrNull(path));
      const watches = isFirst ? [...this.#firedByEnd(path), ...this.#unclearAbove(path)] : this.#at(path);
      for (const watch of watches) if (!except.has(watch.session)) fired.add(watch);
    }
    return fired.size;
  }

  #firedByEnd(path: string): SessionWatch[] {
    const ofParent = this.#at(parentOrNull(path)).filter(({ ofChildren }) => ofChildren);
    return [...this.#at(path), ...ofParent, ...this.#recursiveAbove(path)];
  }

  #recursiveAbove(path: string): SessionWatch[] {
    return this.#above(path).filter(({ ofAllBelow }) => ofAllBelow);
  }

  #unclearAbove(path: string): SessionWatch[] {
    return this.#above(path).filter(({ mayCoverMore }) => mayCoverMore);
  }

  #above(path: string): SessionWatch[] {
    const lists: (readonly SessionWatch[])[] = [this.#aboveRoot];
    for (let at = parentOrNull(path); at !== null; at = parentOrNull(at)) lists.push(this.#at(at));
    return lists.flat();
  }

  #at(path: string | null): readonly SessionWatch[] {
    return path === null ? [] : (this.#byPath.get(path) ?? []);
  }

  #hold(watch: SessionWatch): void {
    const held = this.#byPath.get(watch.path);
    if (held === undefined) this.#byPath.set(watch.path, [watch]);
    else held.push(watch);
  }
}

function sessionsOf(watches: readonly SessionWatch[]): Set<bigint> {
  return new Set(watches.map(({ session }) => session));
}
