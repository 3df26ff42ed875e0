import { count } from '@vivarium/base';
import type { JobItem, JobView } from '@vivarium/contract';
import { nullIf } from '@vivarium/platform';
import { FaultError } from '@vivarium/server';
import type { CommandApi, CommandOptions } from './command-api.ts';

const PAUSE_MS = { first: 10, last: 500 };

/**
 * Shows the progress of a job until it ends, and cancels it if the command is interrupted.
 * @param onPoll runs while the job does
 */
export async function followJob(
  api: CommandApi,
  started: JobView,
  activity: string,
  { notify, showProgress, signal }: CommandOptions,
  onPoll?: () => Promise<void>,
): Promise<JobView> {
  const { id } = started;
  let job = started;
  let isCanceled = false;
  let announced: string | undefined;
  try {
    for (let ms = PAUSE_MS.first; job.endedAtMs === null; ms = Math.min(PAUSE_MS.last, ms * 1.5)) {
      if (signal.aborted && !isCanceled) {
        isCanceled = true;
        // The job may have just ended.
        await api.post('POST /api/jobs/cancel', { id }).catch(nullIf(FaultError));
      }
      const { done, total, fault, plan } = job;
      if (fault !== null && fault.code !== announced)
        notify(
          plan === undefined ? `Waiting: ${fault.meaning}` : `Waiting for approval at ${api.jobAddress(id)}`,
        );
      announced = fault?.code;
      showProgress(
        fault === null
          ? `${activity}: ${count(done)}${total === null ? '' : ` of ${count(total)}`} znodes`
          : null,
      );
      await onPoll?.();
      await api.pause(id, ms);
      ({ job } = await api.get('GET /api/jobs/one', { id }));
    }
  } finally {
    showProgress(null);
  }
  return job;
}

export async function itemsOf(api: CommandApi, { id, items: stored }: JobView): Promise<JobItem[]> {
  const all: JobItem[] = [];
  for (let hasMore = stored > 0; hasMore;) {
    const { items, more } = await api.get('GET /api/jobs/items', { id, from: String(all.length) });
    all.push(...items);
    hasMore = more;
  }
  return all;
}
