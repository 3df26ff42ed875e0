/** Longest gap between deletions that count as one recursive delete, ms. */
const TOGETHER_MS = 60_000;
/** Maximum number of znode deletions that are remembered per session in order to detect a recursive delete. */
const REMEMBERED_MAX = 100_000;
const SESSIONS_MAX = 1_000;

interface Deletion {
  readonly path: string;
  readonly position: number;
  readonly timeMs: number;
  /** Number of deleted descendants merged into this deletion. */
  readonly below: number;
}

/**
 * Detects recursive deletes. A client deletes a subtree one znode at a time, children first, so the last deleted path
 * is the root of the subtree.
 */
export class DeletedSubtrees {
  readonly #bySession = new Map<bigint, Deletion[]>();

  /**
   * Records a deletion. If the session deleted descendants of `path` immediately before, those deletions are merged
   * into this one. Returns their row positions (`joined`) and the total number of deleted descendants (`below`).
   */
  add(
    session: bigint,
    path: string,
    position: number,
    timeMs: number,
  ): { readonly joined: readonly number[]; readonly below: number } {
    let deletions = this.#bySession.get(session);
    if (deletions === undefined) {
      deletions = [];
      this.#bySession.set(session, deletions);
      const [oldest] = this.#bySession.keys();
      if (this.#bySession.size > SESSIONS_MAX && oldest !== undefined) this.#bySession.delete(oldest);
    }
    const joined: number[] = [];
    let below = 0;
    for (let last = deletions.at(-1); last !== undefined; last = deletions.at(-1)) {
      if (!last.path.startsWith(`${path}/`) || timeMs - last.timeMs > TOGETHER_MS) break;
      deletions.pop();
      joined.push(last.position);
      below += 1 + last.below;
    }
    if (timeMs - (deletions.at(-1)?.timeMs ?? timeMs) > TOGETHER_MS || deletions.length >= REMEMBERED_MAX)
      deletions.length = 0;
    deletions.push({ path, position, timeMs, below });
    return { joined, below };
  }
}
