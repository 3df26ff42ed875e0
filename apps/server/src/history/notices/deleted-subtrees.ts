import type { NoticeFacts } from '@vivarium/contract';
import { parentOrNull } from '@vivarium/jute';

/** A subtree with fewer descendants is routine. Sequential znodes do not count: locks and queues delete them all day. */
const DESCENDANTS_MIN = 5;
/** Deletions belong to one subtree if each follows the previous one within this time, ms. */
const PAUSE_MS = 30_000;
/** Maximum number of subtrees in one report, so that they cannot push the other events out of the list. */
const REPORTED_MAX = 3;
const SEQUENTIAL = /\d{10}$/;

/** The recent deletions below a znode. */
interface Below {
  readonly all: number;
  /** Number of deleted descendants that are not sequential znodes. */
  readonly named: number;
  readonly atMs: number;
}

interface Subtree {
  readonly facts: Extract<NoticeFacts, { what: 'subtreeDeleted' }>;
  readonly atMs: number;
}

/** Recognises deleted subtrees in single deletions. ZooKeeper deletes only empty znodes, so the root is the last. */
export class DeletedSubtrees {
  readonly #below = new Map<string, Below>();
  readonly #found = new Map<string, Subtree>();

  /** Forgets the deletions beside a new znode: its parent is in use, and is not being deleted. */
  created(path: string): void {
    this.#below.delete(parentOrNull(path) ?? '');
  }

  deleted(path: string, atMs: number): void {
    const own = this.#takeRecent(path, atMs);
    if (own.named >= DESCENDANTS_MIN)
      this.#found.set(path, { facts: { what: 'subtreeDeleted', path, descendants: own.all }, atMs });
    const parent = parentOrNull(path);
    if (parent === null) return;
    const { all, named } = this.#takeRecent(parent, atMs);
    this.#below.set(parent, {
      all: all + own.all + 1,
      named: named + own.named + (SEQUENTIAL.test(path) ? 0 : 1),
      atMs,
    });
  }

  /** Returns the largest subtrees that were deleted since the last call, and forgets old deletions. */
  take(nowMs: number): Subtree[] {
    for (const [path, { atMs }] of this.#below) if (nowMs - atMs > PAUSE_MS) this.#below.delete(path);
    const roots = [...this.#found.values()].filter(
      ({ facts }) => !this.#found.has(parentOrNull(facts.path) ?? ''),
    );
    this.#found.clear();
    return roots.sort((a, b) => b.facts.descendants - a.facts.descendants).slice(0, REPORTED_MAX);
  }

  #takeRecent(path: string, atMs: number): Below {
    const known = this.#below.get(path);
    this.#below.delete(path);
    return known !== undefined && atMs - known.atMs <= PAUSE_MS ? known : { all: 0, named: 0, atMs };
  }
}
