import type { JsonObject } from '@vivarium/base';
import type { JobView, WritingJob } from '@vivarium/contract';
import { auditFiles } from '../../storage/audit/audit-files.ts';
import { entriesBack, headOf, recordsIn } from '../../storage/audit/write-batch.ts';
import { RESULT_NAMES, type StepOp } from './job-counts.ts';

const STEP_OF: Readonly<Record<string, StepOp>> = {
  create: 'create',
  setData: 'change',
  setACL: 'change',
  delete: 'delete',
};

/**
 * Raises the counts of an interrupted job to the writes that it may have made. Its stored progress lags, whereas each
 * write is in the audit log before it is sent, even if it has no undo.
 */
export async function recounted(job: JobView, auditPath: string): Promise<JobView> {
  const refused = new Set<unknown>();
  /** The first write to each znode. A later one only completes it, such as its final ACL. */
  const written = new Map<unknown, StepOp>();
  for await (const { kind, seq, of, outcome, op, path } of recordsOf(job, auditPath)) {
    const step = STEP_OF[String(op)];
    if (kind === 'outcome' && outcome !== 'UNKNOWN_OUTCOME') refused.add(of);
    else if (kind === 'write' && step !== undefined && !refused.has(seq)) written.set(path, step);
  }
  const audited = new Map<string, number>();
  for (const step of written.values()) {
    const name = RESULT_NAMES[job.kind as WritingJob][step];
    if (name !== undefined) audited.set(name, (audited.get(name) ?? 0) + 1);
  }
  const counts = new Map(job.counts);
  const raised = [...audited].filter(([name, n]) => n > (counts.get(name) ?? 0));
  if (raised.length === 0) return job;
  const added = raised.reduce((sum, [name, n]) => sum + n - (counts.get(name) ?? 0), 0);
  // Progress that was stored before the job had counts belongs to its planning.
  const [done, total] = counts.size === 0 ? [added, null] : [job.done + added, job.total];
  return {
    ...job,
    counts: [...new Map([...counts, ...raised])],
    done: Math.min(done, total ?? done),
    total,
    isAtMost: true,
  };
}

/** Yields the writes of a job's last run, and all outcomes other than `ok` since its start, newest first. */
async function* recordsOf({ id, startedAtMs }: JobView, auditPath: string): AsyncGenerator<JsonObject> {
  const mark = `"job":"${id}"`;
  for (const file of (await auditFiles(auditPath)).toReversed()) {
    for await (const { entries } of entriesBack(file)) {
      for (const text of entries) {
        const records = text.includes(mark) || /"outcome":"(?!ok")/.test(text) ? recordsIn(text) : [];
        if (records[0]?.kind === 'job') return;
        yield* records;
      }
      if (Date.parse(String(headOf(entries.at(-1) ?? '')?.at)) < Math.floor(startedAtMs)) return;
    }
  }
}
