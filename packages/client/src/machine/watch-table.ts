import { ErrorCode, EventType, isWithin } from '@vivarium/jute';
import type { Watcher, WatchKind, WatchRegistration } from './request.ts';

/** Kinds of watches that stay registered after they fire. */
export const LASTING_KINDS = ['persistent', 'persistentRecursive'] as const satisfies WatchKind[];
const KINDS: readonly WatchKind[] = ['data', 'exist', 'child', 'persistent', 'persistentRecursive'];
/**
 * Up to this number of recursive watches, checking each watch is faster than looking up every ancestor of the event's
 * path. A path may have thousands of ancestors.
 */
const FEW = 16;

/**
 * The watches of this client, by kind and path. Decides which watchers receive an event, and which watches to set again
 * after a reconnect.
 */
export class ClientWatchTable {
  private readonly byKind = new Map<WatchKind, Map<string, Set<Watcher>>>(
    KINDS.map((kind) => [kind, new Map()]),
  );

  add({ kind, path, watcher }: WatchRegistration): void {
    const paths = this.of(kind);
    const there = paths.get(path);
    if (there === undefined) paths.set(path, new Set([watcher]));
    else there.add(watcher);
  }

  /** Registers a watch if its request succeeded. An `exists` watch is also registered if the reply is NONODE. */
  stands(watch: WatchRegistration, err: number): void {
    if (watch.kind === 'exist' && err === ErrorCode.ok) this.add({ ...watch, kind: 'data' });
    else if (err === ErrorCode.ok || (watch.kind === 'exist' && err === ErrorCode.noNode)) this.add(watch);
  }

  /**
   * Removes `watcher` from the watch with this kind and path, or all of its watchers if `watcher` is null. Returns true
   * if the watch has no watchers left.
   */
  remove(kind: WatchKind, path: string, watcher: Watcher | null): boolean {
    const paths = this.of(kind);
    const there = paths.get(path);
    if (there === undefined) return true;
    if (watcher !== null) there.delete(watcher);
    if (watcher === null || there.size === 0) paths.delete(path);
    return !paths.has(path);
  }

  has(kind: WatchKind, path: string): boolean {
    return this.of(kind).has(path);
  }

  paths(kind: WatchKind): string[] {
    return [...this.of(kind).keys()];
  }

  watchers(kind: WatchKind, path: string): Watcher[] {
    return [...(this.of(kind).get(path) ?? [])];
  }

  /** Returns all watchers of the given watch kinds, without duplicates. */
  all(kinds: readonly WatchKind[] = KINDS): Watcher[] {
    const found = new Set<Watcher>();
    for (const kind of kinds)
      for (const set of this.of(kind).values()) for (const each of set) found.add(each);
    return [...found];
  }

  get hasLasting(): boolean {
    return LASTING_KINDS.some((kind) => this.of(kind).size > 0);
  }

  /** Removes all persistent watches and returns their watchers. */
  takeLasting(): Watcher[] {
    const watchers = this.all(LASTING_KINDS);
    for (const kind of LASTING_KINDS) this.of(kind).clear();
    return watchers;
  }

  clear(): void {
    for (const paths of this.byKind.values()) paths.clear();
  }

  /**
   * Returns the watchers of an event and removes the one-shot watches that it triggers. As on the server, a deletion
   * also triggers child watches, and recursive watches do not receive `childrenChanged`.
   */
  fire(type: number, path: string): Watcher[] {
    const found = new Set<Watcher>();
    const take = (kind: WatchKind) => {
      const there = this.of(kind).get(path);
      if (there === undefined) return;
      for (const each of there) found.add(each);
      this.of(kind).delete(path);
    };
    if (type === EventType.nodeChildrenChanged) {
      take('child');
    } else {
      take('data');
      take('exist');
      if (type === EventType.nodeDeleted) take('child');
    }
    for (const each of this.of('persistent').get(path) ?? []) found.add(each);
    if (type !== EventType.nodeChildrenChanged) this.addRecursive(path, found);
    return [...found];
  }

  private addRecursive(path: string, found: Set<Watcher>): void {
    const recursive = this.of('persistentRecursive');
    if (recursive.size <= FEW) {
      const tops = [...recursive.keys()].filter((top) => isWithin(path, top));
      // Nearest ancestor first, in the same order as the loop below.
      for (const top of tops.sort((a, b) => b.length - a.length))
        for (const each of recursive.get(top) ?? []) found.add(each);
      return;
    }
    let at = path;
    for (;;) {
      for (const each of recursive.get(at) ?? []) found.add(each);
      if (at === '/' || at === '') return;
      const slash = at.lastIndexOf('/');
      at = slash <= 0 ? '/' : at.slice(0, slash);
    }
  }

  private of(kind: WatchKind): Map<string, Set<Watcher>> {
    return this.byKind.get(kind) as Map<string, Set<Watcher>>;
  }
}
