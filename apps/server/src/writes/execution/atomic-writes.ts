import {
  MultiError,
  type MultiResult,
  type Transaction,
  type ZooKeeper,
  ZooKeeperError,
} from '@vivarium/client';
import { ErrorCode, type Stat } from '@vivarium/jute';
import { isTransient } from '../../base/faults.ts';
import type { PlannedWrite } from '../guard/guarded-writes.ts';

/** ZooKeeper's code for a write that was not made because another one of its transaction failed. */
export const ROLLED_BACK = 'RUNTIMEINCONSISTENCY';

/** A setData that is made together with all others of its batch, or not at all. */
export interface AtomicPart<T> {
  readonly addTo: (multi: Transaction) => void;
  readonly result: (stat: Stat) => T;
}

const rolledBack = (): Error => new ZooKeeperError(ErrorCode.runtimeInconsistency);

/** Makes writes share one multi, which is sent only if the checks of all have passed. `parts` has one for each write. */
export function asTransaction<T>(
  client: ZooKeeper,
  writes: readonly PlannedWrite<T>[],
  parts: readonly AtomicPart<T>[],
): PlannedWrite<T>[] {
  let checks: Promise<PromiseSettledResult<unknown>[]> | undefined;
  let committed: Promise<MultiResult[]> | undefined;
  const commit = (): Promise<MultiResult[]> => {
    const multi = client.multi();
    for (const { addTo } of parts) addTo(multi);
    return multi.commit();
  };
  return writes.map(({ intent }, index) => ({
    intent,
    async before(seq) {
      checks ??= Promise.allSettled(writes.map(({ before }) => before?.(seq)));
      const errors = (await checks).map((each): unknown => (each.status === 'rejected' ? each.reason : null));
      // After an outage, all writes must be tried again.
      if (errors.some(Boolean)) throw errors.find(isTransient) ?? errors[index] ?? rolledBack();
    },
    async write() {
      committed ??= commit();
      const results = await committed.catch((error: unknown) => {
        throw error instanceof MultiError && error.path !== intent.path && !isTransient(error)
          ? rolledBack()
          : error;
      });
      const reply = results[index];
      const part = parts[index];
      if (reply?.type !== 'dataSet' || part === undefined)
        throw new ZooKeeperError(ErrorCode.marshallingError);
      return part.result(reply.stat);
    },
  }));
}
