import type { UseMutationOptions } from '@tanstack/react-query';
import type { Fault, JobItem, JobResult, JobView } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { fetchJobItems } from '../api/jobs.ts';
import { undoneWrites } from '../api/undo.ts';
import { type Submission, type SubmitOptions, useSubmit } from '../api/use-submit.ts';
import { ApiFault } from '../http/fault.ts';
import { useStore } from '../store.ts';
import { noteJob, useStream } from '../stores/stream-store.ts';
import { isComplete } from './outcome.ts';
import { sumOf } from './plan-counts.ts';

/** Returns a job; undefined if it is unknown or no longer stored. */
export function useJob(id: string | null): JobView | undefined {
  return useStream(({ jobs }) => jobs.find((job) => job.id === id));
}

/** Returns how far the writes of a job have been undone; null if not at all. */
export function useUndoState({ undo }: JobView): 'undoing' | 'undone' | 'partlyUndone' | null {
  const isUndone = useStore(undoneWrites, (ids) => undo !== null && ids.includes(undo.id));
  return useStream(({ jobs }) => {
    const undos = jobs.filter(({ kind, query }) => kind === 'undo' && query === undo?.id);
    if (isUndone || undos.some(isComplete)) return 'undone';
    if (undos.some(({ endedAtMs }) => endedAtMs === null)) return 'undoing';
    return undos.some(({ counts }) => sumOf(counts, 'undone') > 0) ? 'partlyUndone' : null;
  });
}

/**
 * Runs a mutation that starts or changes a job. A new or resumed job is in the live store at once, before the
 * WebSocket reports it. `job` follows the job of the last request.
 */
export function useJobSubmit<Variables>(
  mutation: UseMutationOptions<JobResult, Error, Variables>,
  options?: SubmitOptions,
): Submission<JobResult, Variables> & { readonly job: JobView | undefined } {
  const submission = useSubmit({ ...mutation, onSuccess: ({ job }) => noteJob(job) }, options);
  return { ...submission, job: useJob(submission.data?.job.id ?? null) };
}

/** Calls `onEnd` once when a job has ended, even if this page never saw the job running. */
export function useJobEnd(job: JobView | undefined, onEnd: (job: JobView) => void): void {
  const notified = useRef('');
  const end = useRef(onEnd);
  end.current = onEnd;
  useEffect(() => {
    if (job === undefined || job.endedAtMs === null) return;
    // Include the end time in the key, so that `onEnd` fires again when a resumed job ends.
    const key = `${job.id} ${job.endedAtMs}`;
    if (notified.current === key) return;
    notified.current = key;
    end.current(job);
  }, [job]);
}

const NONE: readonly JobItem[] = [];
/** Pause before a failed read is repeated, ms. */
const AGAIN_MS = 1_000;

/**
 * Returns the results that a job has produced so far, and fetches new ones as they appear. Starts over when the job is
 * resumed.
 */
export function useJobItems(job: JobView | undefined): readonly JobItem[] {
  return useJobResults(job).items;
}

/** Like `useJobItems`, with the reason why the server refuses them, such as a missing permission. */
export function useJobResults(job: JobView | undefined): { items: readonly JobItem[]; fault: Fault | null } {
  const [refusal, setRefusal] = useState<{ readonly of: string; readonly fault: Fault } | null>(null);
  const [held, setHeld] = useState<{ readonly of: string; readonly items: readonly JobItem[] } | null>(null);
  // Key the cached results by start time too, because a resumed job reports all its results again.
  const of = job === undefined ? '' : `${job.id} ${job.startedAtMs}`;
  const items = held?.of === of ? held.items : NONE;
  const [failures, setFailures] = useState(0);
  const listed = job?.items ?? 0;
  const id = job?.id;
  useEffect(() => {
    if (id === undefined || items.length >= listed) return;
    let isCurrent = true;
    let again: ReturnType<typeof setTimeout> | undefined;
    fetchJobItems(id, items.length).then(
      (page) => {
        if (isCurrent && page.items.length > 0) setHeld({ of, items: [...items, ...page.items] });
      },
      (error: unknown) => {
        if (!isCurrent) return;
        if (error instanceof ApiFault && !error.isTransient) return setRefusal({ of, fault: error.fault });
        // Retry with a timer: a finished job sends no more updates that would trigger another fetch.
        again = setTimeout(() => setFailures(failures + 1), AGAIN_MS);
      },
    );
    return () => {
      isCurrent = false;
      clearTimeout(again);
    };
  }, [id, of, items, listed, failures]);
  return { items, fault: refusal?.of === of && items.length < listed ? refusal.fault : null };
}
