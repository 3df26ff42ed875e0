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

/** Returns the value, even if it is stale. @throws the reason why there is none */
export function lastValue<T>(known: Known<T>): T {
  if (known.is === 'denied') throw new ZooKeeperError(ErrorCode.noAuth);
  if (known.is === 'unread') throw known.error ?? refuse('CONNECTIONLOSS');
  return known.value;
}

/** Like `lastValue`, but also throws if the last attempt to refresh the value has failed. */
export function unlessFailed<T>(known: Known<T>): T {
  if (known.is === 'stale' && known.error !== undefined) throw known.error;
  return lastValue(known);
}
