import { useState } from 'react';
import { undoneWrites } from '../../shared/api/undo.ts';
import { JobReport } from '../../shared/jobs/job-report.tsx';
import { UndoDialog } from '../../shared/jobs/undo-dialog.tsx';
import { useJob } from '../../shared/jobs/use-job.ts';
import { useStore } from '../../shared/store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { useShellTexts } from './en.ts';
import css from './shell.module.css';

/** Shows the job that a command has started, with its progress and its undo. */
export function JobOfLine({ id }: { readonly id: string }) {
  const job = useJob(id);
  return <div className={css.job}>{job === undefined ? null : <JobReport job={job} />}</div>;
}

/** Offers to undo a single write. */
export function Undo({ id }: { readonly id: string }) {
  const t = useShellTexts();
  const [isRequested, setRequested] = useState(false);
  const isUndone = useStore(undoneWrites, (ids) => ids.includes(id));
  return (
    <div className={css.note}>
      {isUndone ? (
        <span className="label">{t('undone')}</span>
      ) : (
        <Button onClick={() => setRequested(true)}>{t('undo')}</Button>
      )}
      {isRequested ? <UndoDialog id={id} onClose={() => setRequested(false)} /> : null}
    </div>
  );
}
