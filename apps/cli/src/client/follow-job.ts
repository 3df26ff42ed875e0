import { count } from '@vivarium/base';
import type { JobItem, JobView, PlanRow, RouteQuery } from '@vivarium/contract';
import { nullIf } from '@vivarium/platform';
import { FaultError } from '@vivarium/server';
import type { CommandOptions, Transport } from './command-api.ts';

const ROWS_AT_ONCE = '5000';
const PAUSE_MS = { first: 10, last: 500 };

/**
 * Shows the progress of a job until it ends, and cancels it if the command is interrupted.
 * @param onPoll runs while the job does
 */
export async function followJob(
  api: Transport,
  started: JobView,
  activity: string,
  { notify, showProgress, signal }: Pick<CommandOptions, 'notify' | 'showProgress' | 'signal'>,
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

/** Returns all rows of a finished preview. */
export async function rowsOf(api: Transport, query: RouteQuery<'GET /api/jobs/plan'>): Promise<PlanRow[]> {
  return (await Array.fromAsync(rowPagesOf(api, query))).flat();
}

export async function* rowPagesOf(
  api: Transport,
  query: RouteQuery<'GET /api/jobs/plan'>,
): AsyncGenerator<PlanRow[]> {
  for (let from = 0, hasMore = true; hasMore;) {
    const page = await api.get('GET /api/jobs/plan', { ...query, limit: ROWS_AT_ONCE, from: String(from) });
    yield page.rows;
    from += page.rows.length;
    hasMore = page.more;
  }
}

export async function itemsOf(api: Transport, { id, items: stored }: JobView): Promise<JobItem[]> {
  const all: JobItem[] = [];
  for (let hasMore = stored > 0; hasMore;) {
    const { items, more } = await api.get('GET /api/jobs/items', { id, from: String(all.length) });
    all.push(...items);
    hasMore = more;
  }
  return all;
}
