import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { asFaultError, FaultError, isPassing } from '../../base/faults.ts';
import type { GuardedWrites, PlannedWrite } from '../guard/guarded-writes.ts';
import type { Inverse } from '../guard/inverse.ts';
import type { UndoLedger } from '../guard/undo-ledger.ts';
import type { Job } from './job.ts';
import type { Tools } from './works/tools.ts';

/** Number of writes whose audit records share one fsync. */
export const WRITES_AT_ONCE = 64;

/** A write of a job. If its reply is lost, `checkOutcome` checks whether the write was applied. */
export interface JobWrite<T> extends Omit<PlannedWrite<T>, 'write' | 'before' | 'madePath'> {
  readonly write: (client: ZooKeeper) => Promise<T>;
  /**
   * Returns the operation that undoes this write, with the details that are known before the write is sent. Returns
   * null if the write cannot be undone.
   *
   * @param lastZxid the newest transaction that the connection has seen
   */
  readonly back: (lastZxid: number) => Inverse | null;
  /** Returns the result of the write if it has happened; null if it has not. */
  readonly checkOutcome: (client: ZooKeeper) => Promise<{ readonly value: T } | null>;
}

/** Result of a write: its value, or the code of the error. */
export type JobWritten<T> = { readonly value: T } | { readonly code: string };

/**
 * Sends the writes of a job in order. Without a connection or a quorum it waits. If an answer was lost, it checks
 * whether the write happened before it tries again. A refused write does not stop the others.
 *
 * @throws errors that affect all writes: NO_RIGHT, LOCKED, REVIEW_NEEDED, AUDIT_FAILED; the signal's reason if
 * cancelled
 */
export async function writeAll<T>(
  job: Job,
  { writes, client }: Pick<Tools, 'writes' | 'client'>,
  ledger: UndoLedger,
  planned: readonly JobWrite<T>[],
): Promise<JobWritten<T>[]> {
  const results = new Map<JobWrite<T>, JobWritten<T>>();
  let left = planned.filter((each) => {
    const code = refusal(writes, job, each.intent.path);
    if (code !== null) results.set(each, { code });
    return code === null;
  });
  while (left.length > 0) {
    // Wait for a connection first, so that no audit records are stored for writes that cannot be sent.
    const connected = await job.patiently(async () => client());
    job.signal.throwIfAborted();
    await ledger.plan(left.flatMap(({ back }) => back(connected.lastZxid) ?? []));
    const batch = left.map(({ intent, write }) => ({ intent, write: () => write(connected) }));
    const written = await writes.batch(batch, job.author);
    const again: JobWrite<T>[] = [];
    let cause: unknown = null;
    for (const [at, each] of left.entries()) {
      const result = written[at];
      if (result === undefined) continue;
      if (result.ok) results.set(each, { value: result.value });
      else if (!isPassing(result.error)) results.set(each, { code: codeOf(result.error) });
      else {
        cause = result.error;
        const seen = await job.patiently(() => lookFor(each, result.error, client));
        if (seen === null) again.push(each);
        else results.set(each, seen);
      }
    }
    left = again;
    if (left.length > 0) await job.hold(cause);
  }
  return planned.map((each) => results.get(each) ?? { code: 'INTERNAL' });
}

/** Returns the result of a write that happened although its answer was lost; null if it must be sent again. */
async function lookFor<T>(
  write: JobWrite<T>,
  error: unknown,
  client: () => ZooKeeper,
): Promise<{ readonly value: T } | null> {
  const isUnknown = error instanceof ZooKeeperError && error.outcomeUnknown;
  return isUnknown ? write.checkOutcome(client()) : null;
}

/**
 * Checks whether the job may write to `path`, and returns null if it may. For a protected path it returns PROTECTED,
 * and for Keeper's own nodes KEEPER_SYSTEM_TREE, because only this one write has to fail. Any other refusal is thrown.
 */
function refusal(writes: GuardedWrites, job: Job, path: string): string | null {
  try {
    writes.permit(path, job.author);
    return null;
  } catch (error) {
    if (error instanceof FaultError && ['PROTECTED', 'KEEPER_SYSTEM_TREE'].includes(error.fault.code))
      return error.fault.code;
    throw error;
  }
}

function codeOf(error: unknown): string {
  return error instanceof ZooKeeperError ? error.codeName : asFaultError(error).fault.code;
}
