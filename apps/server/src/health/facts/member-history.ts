import type { MemberName } from '../engine/subjects.ts';

export interface Timed<T> {
  /** When the answer arrived, by our wall clock. */
  readonly atMs: number;
  readonly value: T;
}

/** One member's latest answer to a command. `history` is oldest first, and ends with that answer. */
export interface MemberAnswer<T> extends Timed<T> {
  readonly member: MemberName;
  readonly history: readonly Timed<T>[];
}

/** How many answers of a member are kept, and how far apart. The latest one is always kept. */
export interface Keeping {
  readonly kept: number;
  readonly apartMs: number;
}

/** Keeps earlier answers of each member, for rates. */
export class MemberHistory<T> {
  readonly #keeping: Keeping;
  /** By address, because ids change when the server ids become known. */
  readonly #histories = new Map<string, readonly Timed<T>[]>();

  constructor(keeping: Keeping) {
    this.#keeping = keeping;
  }

  add({ id, name, address }: MemberName, answer: Timed<T>): MemberAnswer<T> {
    const { kept, apartMs } = this.#keeping;
    const earlier = (this.#histories.get(address) ?? []).filter(({ atMs }) => atMs < answer.atMs);
    const [before, last] = earlier.slice(-2);
    const isClose = before !== undefined && last !== undefined && last.atMs - before.atMs < apartMs;
    const history = [...(isClose ? earlier.slice(0, -1) : earlier), answer].slice(-kept);
    this.#histories.set(address, history);
    return { member: { id, name, address }, ...answer, history };
  }
}

/**
 * Returns how much a counter rose in about the last `windowMs`, and in which time. If the counter fell, as after a
 * restart, only later answers count. Null with fewer than two such answers.
 */
export function rise<T>(
  { history, atMs, value }: Omit<MemberAnswer<T>, 'member'>,
  counter: (value: T) => number | null,
  windowMs: number,
): { readonly by: number; readonly spanMs: number } | null {
  const latest = counter(value);
  if (latest === null) return null;
  let from: Timed<number> = { atMs, value: latest };
  for (const earlier of history.slice(0, -1).toReversed()) {
    const count = counter(earlier.value);
    if (count === null || count > from.value || (from.atMs < atMs && atMs - earlier.atMs > windowMs)) break;
    from = { atMs: earlier.atMs, value: count };
  }
  return from.atMs === atMs ? null : { by: latest - from.value, spanMs: atMs - from.atMs };
}
