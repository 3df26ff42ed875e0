import { ZooKeeperError } from '@vivarium/client';
import { ErrorCode } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';

/** The age of a stale answer. */
export interface Age {
  /** Changes from this time on may be missing. */
  readonly sinceMs: number;
  /**
   * Set if events were lost, or if the answer is much older than the index's usual delay explains. It is the time at
   * which that delay ended.
   */
  readonly overdueSinceMs: number | null;
}

/**
 * An answer of the index. `error` is the failure of the last attempt to read. `current` means that every reported
 * change is included. Only the tap reports changes of ACLs, so a caller that judges ACLs must set `Demand.maxAgeMs`.
 */
export type IndexResult<T> =
  | { readonly is: 'current'; readonly value: T }
  | (Age & { readonly is: 'stale'; readonly value: T; readonly error?: Error })
  | { readonly is: 'denied' }
  | { readonly is: 'unread'; readonly error?: Error };

/** An answer whose last read has succeeded. It may be stale. */
type Read<T> = Extract<IndexResult<T>, { readonly value: T }> & { readonly error?: never };

export function isRead<T>(result: IndexResult<T>): result is Read<T> {
  return result.is === 'current' || (result.is === 'stale' && result.error === undefined);
}

/** Returns why an answer could not be read. */
export function failureOf(result: IndexResult<unknown>): Error {
  if (result.is === 'denied') return new ZooKeeperError(ErrorCode.noAuth);
  return (result.is === 'current' ? undefined : result.error) ?? apiError('CONNECTIONLOSS');
}

/** Converts the value of an answer, and keeps its age. */
export function mapResult<T, U>(result: IndexResult<T>, convert: (value: T) => U): IndexResult<U> {
  return 'value' in result ? { ...result, value: convert(result.value) } : result;
}

/** Returns null if the answer is current or has no value. */
export function ageOf(result: IndexResult<unknown>): Age | null {
  return result.is === 'stale' ? { sinceMs: result.sinceMs, overdueSinceMs: result.overdueSinceMs } : null;
}

/** Returns a value that was computed from several answers, and so is as old as the oldest of them. */
export function asOldAs<T>(value: T, ages: readonly (Age | null)[]): IndexResult<T> {
  const stale = ages.filter((age) => age !== null);
  if (stale.length === 0) return { is: 'current', value };
  const overdue = stale.flatMap(({ overdueSinceMs }) => overdueSinceMs ?? []);
  return {
    is: 'stale',
    value,
    sinceMs: Math.min(...stale.map(({ sinceMs }) => sinceMs)),
    overdueSinceMs: overdue.length === 0 ? null : Math.min(...overdue),
  };
}

/** Returns an answer that was computed from `basis`. It is at least as old, and has failed if either has. */
export function basedOn<T>(result: IndexResult<T>, basis: IndexResult<unknown>): IndexResult<T> {
  if (!('value' in result) || basis.is === 'current') return result;
  if (result.is === 'current' || basis.is !== 'stale') return mapResult(basis, () => result.value);
  return { ...basis, ...result, ...asOldAs(result.value, [result, basis]) };
}
