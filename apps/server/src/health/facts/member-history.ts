import type { Samples, TimedSample } from '@vivarium/base';
import type { MemberIdentity } from '../engine/subjects.ts';

/** One member's latest answer to a command. `history` is oldest first, and ends with that answer. */
export interface MemberAnswer<T> extends TimedSample<T> {
  readonly member: MemberIdentity;
  readonly history: readonly TimedSample<T>[];
}

/** Adds an answer to a member's history. The key is the address, because ids change when the server ids become known. */
export function withHistory<T>(
  samples: Samples<T>,
  { id, name, address }: MemberIdentity,
  answer: TimedSample<T>,
): MemberAnswer<T> {
  return { member: { id, name, address }, ...answer, history: samples.add(answer, address) };
}

/**
 * Returns how much a counter rose in about the last `windowMs`, and in which time. If the counter fell, as after a
 * restart, only later answers count. Null with fewer than two such answers.
 */
export function counterIncrease<T>(
  { history, atMs, value }: Omit<MemberAnswer<T>, 'member'>,
  counter: (value: T) => number | null,
  windowMs: number,
): { readonly by: number; readonly spanMs: number } | null {
  const latest = counter(value);
  if (latest === null) return null;
  let from: TimedSample<number> = { atMs, value: latest };
  for (const earlier of history.slice(0, -1).toReversed()) {
    const count = counter(earlier.value);
    if (count === null || count > from.value || (from.atMs < atMs && atMs - earlier.atMs > windowMs)) break;
    from = { atMs: earlier.atMs, value: count };
  }
  return from.atMs === atMs ? null : { by: latest - from.value, spanMs: atMs - from.atMs };
}
