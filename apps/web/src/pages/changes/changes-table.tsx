import { Link, type LinkProps } from '@tanstack/react-router';
import type { JobView } from '@vivarium/contract';
import { pathOfEntry } from '../../shared/activity/entry-key.ts';
import { entryLine, type SingleEntry } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useEntryTexts } from '../../shared/activity/use-entry-texts.ts';
import { authorName } from '../../shared/i18n/author-name.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { isHeld, jobTitle, stateKey } from '../../shared/jobs/job-labels.ts';
import { JobBar } from '../../shared/jobs/job-status.tsx';
import jobCss from '../../shared/jobs/jobs.module.css';
import { useUndoState } from '../../shared/jobs/use-job.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Table, type TableProps } from '../../shared/ui/table/table.tsx';
import { Outcome, Sentence, useUndoDisabledReason } from './change-parts.tsx';
import type { ChangeRow } from './change-rows.ts';
import css from './changes.module.css';
import { useChangesTexts } from './en.ts';

interface ChangesTableProps extends Omit<TableProps<ChangeRow>, 'label' | 'columns'> {
  /** Adds the names that the filter by operation takes. */
  readonly showsOperations: boolean;
  readonly linkTo: (row: ChangeRow) => LinkProps;
  readonly onUndo: (id: string) => void;
}

/** Lists changes, the latest first. They cannot be sorted, because only the latest are loaded. */
export function ChangesTable({ showsOperations, linkTo, onUndo, ...props }: ChangesTableProps) {
  const t = useTranslate();
  const tChanges = useChangesTexts();
  const tJob = useJobTexts();
  const texts = useEntryTexts();
  // Open details take a part of the width, and say who made the change.
  const isNarrow = props.current != null;
  const actions = props.rows?.filter(({ entry }) => entry === undefined) ?? [];
  const hasSeveralAuthors = new Set(props.rows?.map(({ who }) => who)).size > 1;
  const isDone = ({ record, job }: ChangeRow): boolean =>
    record?.isUndone !== true &&
    (job === undefined ? record?.outcome === 'ok' : stateKey(job) === 'state.done' && record !== undefined);
  const whoOf = ({ who, entry }: ChangeRow): string => {
    if (entry === undefined) return authorName(who, t);
    if (entry.kind === 'event' && entry.who !== null) return authorName(entry.who, t);
    return pathOfEntry(entry) === null ? '' : texts.at('otherClient');
  };
  return (
    <Table<ChangeRow>
      {...props}
      label={tChanges('title')}
      testId="changes"
      isStacked
      rowKey={({ key }) => key}
      rowData={({ record, job }) => ({ 'data-seq': record?.seq, 'data-job': job?.id })}
      columns={[
        {
          head: tChanges('change'),
          fit: 'wrap',
          className: css.what,
          cell: (row) => (
            <Link {...linkTo(row)} tabIndex={-1}>
              {row.entry && <EventSentence entry={row.entry} />}
              {row.job ? jobTitle(row.job, tJob) : row.record && <Sentence record={row.record} />}
            </Link>
          ),
        },
        showsOperations && { head: tChanges('op'), variant: 'mono', cell: ({ record }) => record?.op },
        { head: tChanges('when'), variant: 'mono', cell: ({ atMs }) => formatTimestamp(atMs) },
        !isNarrow && hasSeveralAuthors && { head: tChanges('actor'), cell: whoOf },
        !actions.every(isDone) && {
          head: tChanges('outcome'),
          cell: ({ job, record }) =>
            job && !record?.isUndone ? <JobState job={job} /> : record && <Outcome record={record} />,
        },
        {
          head: tChanges('undo'),
          isHeadUnseen: true,
          hideBelow: 720,
          cell: (row) => <Undo {...{ row, onUndo }} />,
        },
      ]}
    />
  );
}

function EventSentence({ entry }: { readonly entry: SingleEntry }) {
  const line = entryLine(entry, useEntryTexts());
  const notes = [entry.kind === 'alert' ? line.from : '', line.detail].filter((each) => each !== '');
  return (
    <>
      <EntryText line={line} />
      <span className="soft">{notes.map((each) => ` · ${each}`)}</span>
    </>
  );
}

function JobState({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const undone = useUndoState(job);
  const state = stateKey(job);
  if (undone !== null) return t(`state.${undone}`);
  return (
    <>
      <span
        className={state === 'state.done' ? css.ok : jobCss.state}
        data-state={state === 'state.partial' ? 'partial' : job.state}
      >
        {t(state)}
      </span>
      {job.endedAtMs === null && !isHeld(job) ? <JobBar job={job} /> : null}
    </>
  );
}

/** The keyboard reaches the same action in the row's details. */
function Undo({
  row: { key, record, job },
  onUndo,
}: Pick<ChangesTableProps, 'onUndo'> & { readonly row: ChangeRow }) {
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
