import type { Fault, JobView } from '@vivarium/contract';
import { fetchJobItems } from '../api/jobs.ts';
import { live } from '../stores/live.ts';

const UNCERTAIN_CODES: readonly string[] = [
  'UNKNOWN_OUTCOME',
  'PROXY_TIMEOUT',
  'UNREACHABLE',
  'INTERNAL',
  'REPLACED_WHILE_WRITTEN',
];

/** Whether a write that failed in this way may have been applied. */
export function isOutcomeUnknown({ code }: Fault): boolean {
  return UNCERTAIN_CODES.includes(code);
}

/** Whether a save or an undo has certainly ended without a write. */
export function wroteNothing(
  { counts, undo, isAtMost, state, fault }: JobView,
  failedItems: ReadonlyMap<string, string> = new Map(),
): boolean {
  if (counts.some(([name, n]) => name === 'inDoubt' && n > 0)) return false;
  if ([...failedItems.values()].some((code) => UNCERTAIN_CODES.includes(code))) return false;
  if (undo !== null || isAtMost || state === 'interrupted' || (fault !== null && isOutcomeUnknown(fault)))
    return false;
  return !counts.some(([name, n]) => n > 0 && ['changed', 'undone', 'counterSteps'].includes(name));
}

/** Returns the error codes of the znodes that a job could not write, by path. */
export async function failedItemsOf({ id }: JobView): Promise<ReadonlyMap<string, string>> {
  // If this read fails, callers still report the job's own fault.
  const { items = [] } = (await fetchJobItems(id, 0).catch(() => null)) ?? {};
  return new Map(
    items.flatMap(({ what, path, detail }) => (what === 'failed' ? [[path, detail ?? ''] as const] : [])),
  );
}

export function endOf(id: string): Promise<JobView> {
  return new Promise((resolve) => {
    const check = (): void => {
      const ended = live.get().jobs.find((job) => job.id === id && job.endedAtMs !== null);
      if (ended === undefined) return;
      unsubscribe();
      resolve(ended);
    };
    const unsubscribe = live.subscribe(check);
    check();
  });
}
