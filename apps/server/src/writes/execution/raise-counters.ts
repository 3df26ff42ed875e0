import { inParallel } from '@vivarium/base';
import { fitsRequest } from '@vivarium/client';
import { counterBoundsOf, type WritingJob } from '@vivarium/contract';
import { joinPath, type Stat } from '@vivarium/jute';
import { FaultError } from '../../base/faults.ts';
import { clientTree } from '../../tree/client-tree.ts';
import type { NodeKind } from '../../tree/node-kind.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { Shortfall } from '../jobs/sequence-counters.ts';
import type { CounterStep } from '../plans/step.ts';
import type { UndoLedger } from '../undo/undo-ledger.ts';
import { type JobWrite, WRITES_AT_ONCE, writeAll } from './job-writes.ts';

/** Name of the child that is created and deleted. Both happen in one transaction, so no read ever finds it. */
const STEP_NAME = 'vivarium-sequence-counter';
/** Most steps that are in flight, so that the writes of other clients do not wait long. */
const STEPS_AT_ONCE = 500;
/** Largest multi: an eighth of the default `jute.maxbuffer`. */
const MULTI_BYTES_MAX = 131_072;
/** Bytes of a create and a delete in a multi besides their paths, with a share of its header. */
const STEP_BYTES = 82;

type LaggingCounter = Pick<Shortfall, 'path' | 'reached' | 'wanted'>;
type Writer = Pick<JobContext, 'writes' | 'client' | 'kindOf' | 'chroot'>;

/**
 * Raises the sequence counters that are too low. No request sets a counter: only the create of a child adds 1 to it
 * (Apache's PrepRequestProcessor, since 3.4). A resumed job continues from the counters that it reads.
 *
 * A parent that is missing, unreadable or not writable counts as failed, so a move keeps its source. No undo lowers a
 * counter.
 *
 * @returns the parents that have failed
 */
export async function raiseCounters(
  job: Job<WritingJob>,
  context: Writer,
  ledger: UndoLedger,
  planned: readonly CounterStep[],
): Promise<string[]> {
  const failed: string[] = [];
  const fail = (path: string, detail: string): void => {
    failed.push(path);
    job.add('failed');
    job.item('counterFailed', path, { detail });
  };
  const tree = clientTree(context.client);
  const shortfalls = await inParallel(planned, WRITES_AT_ONCE, async (step) => {
    const stat = await job.withRetry(() => tree.stat(step.path));
    if (typeof stat !== 'string') return shortfallOf(step, stat, await context.kindOf(step.path, stat));
    fail(step.path, stat);
    return [];
  });
  const due = shortfalls.flat();
  // A stack, so that the unfinished parent of one round is the first of the next.
  const left = due.reverse().filter(({ path }) => {
    const isAllowed = hasRight(job, context, path);
    if (!isAllowed) fail(path, 'NO_RIGHT');
    return isAllowed;
  });
  let bytesMax = MULTI_BYTES_MAX;
  while (left.length > 0) {
    const round = takeRound(left, bytesMax, context.chroot);
    const largest = Math.max(0, ...round.map(({ steps, bytes }) => (steps > 1 ? bytes : 0)));
    if (!(await job.withRetry(() => fitsRequest(context.client(), largest)))) {
      bytesMax = largest / 4;
      left.push(...round.reverse());
      continue;
    }
    const results = await writeAll(job, context, ledger, round.map(stepsWrite));
    for (const [index, { path, reached, wanted, steps }] of round.entries()) {
      const result = results[index] ?? { code: 'INTERNAL' };
      if ('code' in result) {
        fail(path, result.code);
        continue;
      }
      job.add('counterSteps', steps);
      if (reached + steps < wanted) left.push({ path, reached: reached + steps, wanted });
      else job.add('countersRestored');
    }
    // Publishes the counts.
    job.advance(0);
  }
  return failed;
}

/** Returns how far a planned counter is behind now; nothing if it has caught up or must stay. */
function shortfallOf(
  { path, wanted, mayBeContainer }: CounterStep,
  stat: Stat,
  made: NodeKind,
): LaggingCounter[] {
  if (made.kind === 'ephemeral') return [];
  const reached = counterBoundsOf(stat).least;
  const isContainer = made.isKnown ? made.kind === 'container' : mayBeContainer && reached === 0;
  return reached >= wanted || (isContainer && stat.numChildren === 0) ? [] : [{ path, reached, wanted }];
}

/** Whether the author may write below a parent, which may be outside the subtree for which the job was permitted. */
function hasRight(job: Job<WritingJob>, { writes }: Writer, parent: string): boolean {
  try {
    writes.permit(joinPath(parent, STEP_NAME), job.author);
    return true;
  } catch (error) {
    // `writeAll` handles all other refusals.
    return !(error instanceof FaultError && error.fault.code === 'NO_RIGHT');
  }
}

interface Steps extends LaggingCounter {
  readonly steps: number;
  /** Size of their multi. */
  readonly bytes: number;
}

/** Removes the parents of the next round from `left`, and returns each with its share of the steps. */
function takeRound(left: LaggingCounter[], bytesMax: number, chroot: string): Steps[] {
  const round: Steps[] = [];
  for (let room = STEPS_AT_ONCE; room > 0 && round.length < WRITES_AT_ONCE;) {
    const next = left.pop();
    if (next === undefined) break;
    const stepBytes = STEP_BYTES + 2 * Buffer.byteLength(chroot + joinPath(next.path, STEP_NAME));
    const fitting = Math.ceil(bytesMax / stepBytes);
    const steps = Math.min(next.wanted - next.reached, room, fitting);
    round.push({ ...next, steps, bytes: steps * stepBytes });
    room -= steps;
  }
  return round;
}

function stepsWrite({ path: parent, reached, steps, bytes }: Steps): JobWrite<unknown> {
  const path = joinPath(parent, STEP_NAME);
  return {
    intent: { op: 'multi', path, expectsVersion: null, oldSha256: null, newSha256: null },
    requestBytes: bytes,
    write: (client) => {
      const multi = client.multi();
      for (let step = 0; step < steps; step += 1) multi.create(path).delete(path);
      return multi.commit();
    },
    back: () => null,
    undo: () => null,
    checkOutcome: async (client) => {
      const stat = await client.exists(parent);
      return stat !== null && counterBoundsOf(stat).least >= reached + steps ? { value: null } : null;
    },
  };
}
