import {
  type ActivityEntry,
  type AuditQuery,
  type AuditRecord,
  isReadOnlyJob,
  type JobView,
} from '@vivarium/contract';
import { isPreview } from '../../../jobs/plan-counts.ts';

/** One action, or one event. A job lacks its record if that is another person's, and a record outlives its job. */
export interface ChangeRow {
  readonly key: string;
  readonly atMs: number;
  readonly who: string;
  readonly record?: AuditRecord | undefined;
  readonly job?: JobView | undefined;
  /** Set for a row that does not come from the audit log. */
  readonly entry?: ActivityEntry;
}

/** Whether a query asks for single audit records, including each write of a job. */
export function wantsRecords({ kind, op }: AuditQuery): boolean {
  return kind === 'write' || op !== undefined;
}

export function recordRow(record: AuditRecord): ChangeRow {
  return {
    key: String(record.seq),
    atMs: Date.parse(record.approvedAt ?? record.at),
    who: record.who,
    record,
  };
}

export function jobRow(job: JobView): ChangeRow {
  return { key: job.id, atMs: job.approvedAtMs ?? job.startedAtMs, who: job.who, job };
}

/**
 * Joins audit records and jobs into one row for each action, newest first.
 * @param readTo time of the oldest record that has been searched; undefined if all have
 */
export function changeRows(
  records: readonly AuditRecord[],
  jobs: readonly JobView[],
  query: AuditQuery,
  readTo?: string,
): ChangeRow[] {
  if (wantsRecords(query)) return records.map(recordRow);
  const rows = new Map<string, ChangeRow>();
  for (const record of records) {
    const key = (record.kind === 'job' || record.kind === 'write' ? record.job : null) ?? String(record.seq);
    // A resumed job has a record for each run. A write to the very znode of the filter says more than those.
    const existing = rows.get(key)?.record;
    if (
      existing === undefined ||
      (existing.kind === 'write' && existing.path !== query.path && record.kind === 'job')
    )
      rows.set(key, { ...recordRow(record), key });
  }
  for (const job of jobs) {
    const isReached = job.endedAtMs === null || readTo === undefined || job.startedAtMs >= Date.parse(readTo);
    const row = rows.get(job.id) ?? (isReached && matches(job, query) ? jobRow(job) : undefined);
    if (row !== undefined) rows.set(job.id, { ...row, job });
  }
  return [...rows.values()].sort((a, b) => b.atMs - a.atMs);
}

function matches(job: JobView, { kind, who, path = '/', from, to }: AuditQuery): boolean {
  const prefix = path.replace(/\/*$/, '/');
  return (
    (kind === undefined ? !isReadOnlyJob(job.kind) : kind === 'job' && !isPreview(job.kind)) &&
    (who === undefined || who === job.who) &&
    [job.path, job.target].some((each) => each !== null && `${each}/`.startsWith(prefix)) &&
    (from === undefined || job.startedAtMs >= Date.parse(from)) &&
    (to === undefined || job.startedAtMs <= Date.parse(to))
  );
}
