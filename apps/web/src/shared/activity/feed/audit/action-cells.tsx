import { useQuery } from '@tanstack/react-query';
import type { AuditRecord, JobView } from '@vivarium/contract';
import { ListChecks, Pencil, Plus, Settings2, Trash2 } from 'lucide-react';
import { changedValuesQuery } from '../../../api/undo.ts';
import { bytesOfBase64 } from '../../../http/bytes.ts';
import { useJobTexts } from '../../../jobs/en.ts';
import { isHeld, stateKey, stateLevel } from '../../../jobs/job-labels.ts';
import { JobBar } from '../../../jobs/job-status.tsx';
import { useUndoState } from '../../../jobs/use-job.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Status } from '../../../ui/notes/status.tsx';
import { LineChange } from '../../../ui/text/line-change.tsx';
import { Outcome, useUndoDisabledReason } from './change-parts.tsx';
import type { ChangeRow } from './change-rows.ts';
import { useChangesTexts } from './en.ts';

/** A value that fits into a row: one short line of visible characters. */
const SHORT_VALUE = /^[^\p{C}\uFFFD]{1,24}$/u;

export function ActionIcon({ row: { record, job } }: { readonly row: ChangeRow }) {
  if (record?.op === 'delete' || job?.kind === 'delete') return <Trash2 size={16} />;
  if (job !== undefined || record?.kind === 'job') return <ListChecks size={16} />;
  if (record?.kind !== 'write') return <Settings2 size={16} />;
  return record.op === 'create' ? <Plus size={16} /> : <Pencil size={16} />;
}

/** Shows the old and the new value of an edit, if both are short. */
export function InlineChange({ record: { seq, path } }: { readonly record: AuditRecord }) {
  const data = useQuery(changedValuesQuery(`w${seq}`, path ?? '/')).data?.data;
  const [before, after] = [data?.before, data?.after].map((value) =>
    new TextDecoder().decode(bytesOfBase64(value ?? '')),
  );
  if (!SHORT_VALUE.test(before ?? '') || !SHORT_VALUE.test(after ?? '')) return null;
  return (
    <>
      {' '}
      <LineChange before={before ?? ''} after={after ?? ''} />
    </>
  );
}

export function isDone({ record, job }: ChangeRow): boolean {
  if (record === undefined || record.isUndone === true) return false;
  return job === undefined ? record.outcome === 'ok' : stateKey(job) === 'state.done';
}

export function RowOutcome({ row: { job, record } }: { readonly row: ChangeRow }) {
  return job && !record?.isUndone ? <JobState job={job} /> : record && <Outcome record={record} />;
}

function JobState({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const undone = useUndoState(job);
  const state = stateKey(job);
  if (undone !== null) return t(`state.${undone}`);
  return (
    <>
      <Status level={stateLevel(job)}>{t(state)}</Status>
      {job.endedAtMs === null && !isHeld(job) ? <JobBar job={job} /> : null}
    </>
  );
}

/** The keyboard reaches the same action in the row's details. */
export function RowUndo({
  row: { key, record, job },
  onUndo,
}: {
  readonly row: ChangeRow;
  readonly onUndo: (id: string) => void;
}) {
  const t = useChangesTexts();
  const disabledReason = useUndoDisabledReason(record);
  const id = record?.undo;
  // The undo of a job's single write would revert the whole job.
  const isPart = record?.kind === 'write' && record.job !== null && record.job !== key;
  if (!id || isPart || record.isRunning || job?.endedAtMs === null) return null;
  return (
    <Button variant="quiet" tabIndex={-1} disabledReason={disabledReason} onClick={() => onUndo(id)}>
      {t('undo')}
    </Button>
  );
}
