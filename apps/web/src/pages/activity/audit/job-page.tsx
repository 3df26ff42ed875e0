import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useChangesTexts } from '../../../shared/activity/feed/audit/en.ts';
import { useOpenChange } from '../../../shared/activity/feed/audit/use-changes.ts';
import { useFeed } from '../../../shared/activity/feed/use-feed.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { isHeld, jobTitle } from '../../../shared/jobs/job-labels.ts';
import { UndoDialog } from '../../../shared/jobs/undo-dialog.tsx';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { buttonClass } from '../../../shared/ui/controls/button.tsx';
import { EmptyState } from '../../../shared/ui/layout/empty-state.tsx';
import { Heading } from '../../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import css from '../details.module.css';
import { PastTreeLink } from '../past-tree-link.tsx';
import { treeBeforeRow } from '../tree-before.ts';
import { ChangeBody, RecordFacts } from './change-pane.tsx';

const ALL_JOBS = { kind: 'job', last: 'all' } as const;

/** One job with its plan and its audit record. The record remains after the server has dropped the job. */
export function JobPage({ id }: { readonly id: string }) {
  const t = useChangesTexts();
  const tJob = useJobTexts();
  const { audit, page, error } = useFeed(ALL_JOBS);
  const row = useOpenChange(audit.rows, { job: id });
  const isKnown = useStream((state) => state.ensemble !== null) && audit.rows !== undefined;
  const [undoId, setUndoId] = useState<string | null>(null);
  const title = row?.job === undefined ? t('job.title') : jobTitle(row.job, tJob);
  usePageTitle(title);
  const record = row?.job && isHeld(row.job) ? undefined : row?.record;
  const allJobs = (
    <Link to="/c/$conn/jobs" params={{ conn: currentEnsemble }} className={buttonClass()}>
      {tJob('showAll')}
    </Link>
  );
  return (
    <>
      <Heading tools={allJobs}>
        <span className={css.wraps}>{title}</span>
      </Heading>
      <Panes className={css.job}>
        {row === undefined && error !== null ? (
          <ErrorNote error={error} />
        ) : row === undefined ? (
          isKnown && <EmptyState title={tJob('gone')} />
        ) : (
          <Pane title={t('detail')} head={null} className={css.inset}>
            <ChangeBody row={row} onUndo={setUndoId} />
          </Pane>
        )}
        {row && record && (
          <Pane title={t('record', { seq: record.seq })} head={null} className={css.inset}>
            <h2>{t('record', { seq: record.seq })}</h2>
            <RecordFacts record={record} />
            <div>{page?.writesBy === 'tap' ? <PastTreeLink tree={treeBeforeRow(row)} /> : null}</div>
          </Pane>
        )}
      </Panes>
      {undoId === null ? null : <UndoDialog id={undoId} onClose={() => setUndoId(null)} />}
    </>
  );
}
