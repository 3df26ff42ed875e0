import { inParallel } from '@vivarium/base';
import { checkRequest, fitsRequest, isSurelySmall, type ZooKeeper } from '@vivarium/client';
import type { WritingJob } from '@vivarium/contract';
import { apiError, FaultError } from '../../base/faults.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { bulkReader } from '../../tree/tree-reader.ts';
import { requireConfirmed } from '../guard/confirmations.ts';
import type { PlannedWrite } from '../guard/guarded-writes.ts';
import { afterLostReply } from '../guard/lost-reply.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { cheapStat } from '../plans/current-node.ts';
import { type ExpectedStat, mismatchCode } from '../plans/step.ts';
import type { UndoLedger } from '../undo/undo-ledger.ts';
import type { UndoStep } from '../undo/undo-step.ts';
import { TOO_LARGE_DATA, transactionBytes } from '../znodes/write-limits.ts';
import { type AtomicPart, asTransaction, ROLLED_BACK } from './atomic-writes.ts';
import { fitsMulti, JoinedWrites, largestMulti, type MultiWrite } from './joined-writes.ts';
import type { OtherWrites } from './other-writes.ts';
import { type JobWritten, WriteTracker } from './write-tracker.ts';

/** Number of writes whose audit records share one fsync. A `StepBatch` of small values can have more, and joins them. */
export const WRITES_AT_ONCE = 64;

/** A write of a job. If its reply is lost, `checkOutcome` checks whether the write was applied. */
export interface JobWrite<T> extends Omit<PlannedWrite<T>, 'write' | 'before' | 'madePath'> {
  /** The expected state of the znode, beyond the version that the server checks. */
  readonly expects?: ExpectedStat;
  /** For a delete: the mark of `OtherWrites` from before its znode was read. */
  readonly mark?: number;
  /** Whether the write is refused if its znode can no longer be read. */
  readonly needsRead?: boolean;
  /** Size of the znode's value before the write. */
  readonly oldBytes?: number;
  /** Size of its request. */
  readonly requestBytes: number;
  readonly write: (client: ZooKeeper) => Promise<T>;
  /** The same write for a multi, if it may be part of one. */
  readonly operation?: MultiWrite<T> | undefined;
  /** Set for all writes of a batch, or for none. */
  readonly atomic?: AtomicPart<T> | undefined;
  /**
   * Returns the operation that undoes this write, with the details that are known before the write is sent. Returns
   * null if the write cannot be undone.
   *
   * @param lastZxid the newest transaction that the connection has seen
   */
  readonly back: (lastZxid: number) => UndoStep | null;
  /** Replaces `back` if the outcome is still unknown at the end of the batch. */
  readonly backInDoubt?: (lastZxid: number) => UndoStep | null;
  /** Returns the operation that undoes this write, once its result is known. */
  readonly undo: (value: T) => UndoStep | null;
  /** Returns the result of the write if the tree shows it, and otherwise null. */
  readonly checkOutcome: (client: ZooKeeper) => Promise<{ readonly value: T } | null>;
}

/**
 * Sends the writes of a job in order. Without a connection or a quorum it waits. If a reply was lost, it checks whether
 * the write happened before it tries again. A refused write does not stop the others: those of its multi are checked and
 * sent again singly. The ledger gets the undo step of each write that has or may have happened, also if the job is
 * cancelled meanwhile.
 *
 * @param others only for a batch of deletes
 * @throws errors that affect all writes: NO_RIGHT, LOCKED, REVIEW_NEEDED, LIMIT_UNKNOWN, AUDIT_FAILED and those of
 * `UndoLedger.plan`; the signal's reason if cancelled
 */
export async function writeAll<T>(
  job: Job<WritingJob>,
  { writes, client, chroot }: Pick<JobContext, 'writes' | 'client' | 'chroot'>,
  ledger: UndoLedger,
  planned: readonly JobWrite<T>[],
  others?: OtherWrites,
): Promise<JobWritten<T>[]> {
  const tracker = new WriteTracker<JobWrite<T>, T>(planned);
  const permit = writes.permitterOf(job.author);
  for (const write of planned) {
    const code = refusal(permit, write.intent.path);
    if (code !== null) tracker.settle(write, { code });
  }
  if (tracker.pending.length < planned.length)
    for (const write of tracker.pending) if (write.atomic) tracker.settle(write, { code: ROLLED_BACK });
  const results = (): JobWritten<T>[] => planned.map((write) => tracker.resultOf(write));
  if (tracker.pending.length === 0) return results();
  const atomicBytes = transactionBytes(
    planned.map(({ requestBytes }) => requestBytes),
    chroot,
  );
  const largestBytes = planned.reduce((most, { requestBytes }) => Math.max(most, requestBytes), 0);
  // A server answers a request that is too large by closing the connection, so repeating it would never end.
  const refuseOversized = (isSuspect: boolean): Promise<void> =>
    job.withRetry(async () => {
      const check = (bytes: number) => checkRequest(client(), bytes, isSuspect);
      const ofTransaction = planned[0]?.atomic && (await check(atomicBytes));
      if (ofTransaction === undefined && !isSuspect && isSurelySmall(client(), largestBytes)) return;
      for (const write of tracker.pending) {
        const { fits, uncheckedMembers } = ofTransaction ?? (await check(write.requestBytes));
        if (!fits) tracker.settle(write, { code: TOO_LARGE_DATA });
        // A member may have gone down since the job was confirmed.
        requireConfirmed({ uncheckedMembers }, job.author.guard);
        job.addUnchecked(uncheckedMembers);
      }
    });
  await refuseOversized(false);
  // All or none are joined: a single write would fail for good if it depended on one that is rolled back.
  const mayJoin =
    tracker.pending.length > WRITES_AT_ONCE &&
    tracker.pending.every(({ operation }) => fitsMulti(operation)) &&
    (await job.withRetry(() => fitsRequest(client(), largestMulti(planned.length, chroot))));
  // Wait for a connection first, so that no audit records are stored for writes that cannot be sent.
  let connected = await connectionOf(job, client);
  const { lastZxid } = connected;
  await ledger.plan(tracker.pending.map(({ back }) => back(lastZxid)).filter((step) => step !== null));
  let isFinished = false;
  try {
    for (let attempt = 1; tracker.pending.length > 0; attempt += 1) {
      const checked = withLastCheck(connected, tracker.pending, attempt === 1, mayJoin, others);
      const parts = tracker.pending.map(({ atomic }) => atomic).filter((part) => part !== undefined);
      const batch = parts.length > 0 ? asTransaction(connected, checked, parts) : checked;
      const outage = tracker.record(await writes.batch(batch, job.author));
      const doubtful = planned.filter((write) => tracker.isInDoubt(write));
      if (doubtful.length > 0) await job.withRetry(() => confirm(client(), doubtful, tracker));
      // After a refused multi, even a cancelled job finishes its batch, whose other writes would go uncounted.
      if (outage === null || tracker.pending.length === 0) continue;
      await job.hold(outage);
      await refuseOversized(attempt > 1);
      connected = await connectionOf(job, client);
    }
    isFinished = true;
    return results();
  } finally {
    // An undo reverses the order of the batch, which is not always the order in which the results became known.
    for (const write of planned) {
      const result = tracker.resultOf(write);
      if ('value' in result) ledger.did(write.undo(result.value));
      else if (tracker.isInDoubt(write)) ledger.mayHaveDone((write.backInDoubt ?? write.back)(lastZxid));
      // The caller counts nothing of a batch in which the job has stopped. In a finished one, the znode of a delete
      // in doubt was seen to exist, whereas the result of another write may have been overwritten.
      const isListed = isFinished
        ? tracker.isInDoubt(write) && write.intent.op !== 'delete'
        : tracker.isInDoubt(write) || 'value' in result;
      if (isListed) job.doubt(write.intent.path);
    }
  }
}

async function connectionOf(job: Job<WritingJob>, client: () => ZooKeeper): Promise<ZooKeeper> {
  const connected = await job.withRetry(async () => client());
  job.signal.throwIfAborted();
  return connected;
}

/** Settles those of the writes in doubt whose results are in the tree. */
async function confirm<T>(
  client: ZooKeeper,
  doubtful: readonly JobWrite<T>[],
  tracker: WriteTracker<JobWrite<T>, T>,
): Promise<void> {
  const seen = await afterLostReply(client, () =>
    inParallel(doubtful, WRITES_AT_ONCE, ({ checkOutcome }) => checkOutcome(client)),
  );
  for (const [index, write] of doubtful.entries()) {
    const result = seen[index];
    if (result) tracker.settle(write, result);
  }
}

/**
 * Makes each write read its znode once more, after its records are on disk. Servers compare only one version, which
 * starts again when a znode is replaced, so this leaves one round trip in which such a change goes unnoticed. The read
 * is skipped if nobody else has written anything since the previous one.
 *
 * @param mayShare false in a retry, because a shared request may be what the server has refused
 */
function withLastCheck<T>(
  client: ZooKeeper,
  all: readonly JobWrite<T>[],
  mayShare: boolean,
  mayJoin: boolean,
  others: OtherWrites | undefined,
): PlannedWrite<T>[] {
  const single = clientTree(() => client);
  const tree = mayShare ? bulkReader(single, { isUrgent: true }) : single;
  const isJoined = mayShare && mayJoin;
  const joined = new JoinedWrites(client, tree, () => others?.countOwn());
  let synced: Promise<unknown> | undefined;
  return all.map(({ intent, expects, mark, needsRead, oldBytes, write, operation }) => {
    const sendAlone = async (): Promise<T> => {
      const value = await write(client);
      others?.countOwn();
      return value;
    };
    const send = (): Promise<T> => (isJoined && operation ? joined.send(operation) : sendAlone());
    const isUnchanged = (): boolean => mark !== undefined && mark === others?.markOf(client);
    if (expects === undefined) return { intent, write: send };
    const check = async (): Promise<void> => {
      synced ??= client.sync('/');
      // Once another write is known, the read need not wait for the reply to the sync.
      if (isUnchanged()) {
        await synced;
        if (isUnchanged()) return;
      }
      const [, stat] = await Promise.all([synced, cheapStat(tree, intent.path, oldBytes)]);
      if (stat === 'NOAUTH' && needsRead !== true) return;
      const code = typeof stat === 'string' ? stat : mismatchCode(expects, stat);
      if (code !== null) throw apiError(code);
    };
    return { intent, before: check, write: send };
  });
}

/**
 * Checks whether the job may write to `path`, and returns null if it may. For a protected path it returns PROTECTED,
 * and for Keeper's own nodes KEEPER_SYSTEM_TREE, because only this one write has to fail. Any other refusal is thrown.
 */
function refusal(permit: (path: string) => void, path: string): string | null {
  try {
    permit(path);
    return null;
  } catch (error) {
    if (error instanceof FaultError && ['PROTECTED', 'KEEPER_SYSTEM_TREE'].includes(error.fault.code))
      return error.fault.code;
    throw error;
  }
}
