import { ZooKeeperError } from '@vivarium/client';
import { ErrorCode } from '@vivarium/jute';
import { refuse } from '../../base/faults.ts';

/**
 * An answer of the index. `error` is the failure of the last attempt to read. `current` means that every reported
 * change is included. Only the tap reports changes of ACLs, so a caller that judges ACLs must set `Demand.maxAgeMs`.
 */
export type Known<T> =
  | { readonly is: 'current'; readonly value: T }
  | {
      readonly is: 'stale';
      readonly value: T;
      /** Changes from this time on may be missing. */
      readonly sinceMs: number;
      /** Whether events were lost, or the value is older than the index's usual delay explains. */
      readonly isOverdue: boolean;
      readonly error?: Error;
    }
  | { readonly is: 'denied' }
  | { readonly is: 'unread'; readonly error?: Error };

/** An answer whose last read has succeeded. It may be stale. */
type Read<T> = Extract<Known<T>, { readonly value: T }> & { readonly error?: never };

export function isRead<T>(known: Known<T>): known is Read<T> {
  return known.is === 'current' || (known.is === 'stale' && known.error === undefined);
}

/** Returns why an answer could not be read. */
export function failureOf(known: Known<unknown>): Error {
  if (known.is === 'denied') return new ZooKeeperError(ErrorCode.noAuth);
  return (known.is === 'current' ? undefined : known.error) ?? refuse('CONNECTIONLOSS');
}

/** Converts the value of an answer, and keeps its age. */
export function mapKnown<T, U>(known: Known<T>, convert: (value: T) => U): Known<U> {
  return 'value' in known ? { ...known, value: convert(known.value) } : known;
}

/** Returns an answer that was computed from `basis`, and so is at least as old. */
export function basedOn<T>(known: Known<T>, basis: Known<unknown>): Known<T> {
  if (!('value' in known) || basis.is === 'current') return known;
  if (known.is === 'current' || basis.is !== 'stale') return mapKnown(basis, () => known.value);
  const sinceMs = Math.min(known.sinceMs, basis.sinceMs);
  return { ...basis, ...known, sinceMs, isOverdue: known.isOverdue || basis.isOverdue };
}
