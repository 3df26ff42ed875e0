import type { ReactNode } from 'react';
import { Button } from '../ui/controls/button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { useJobTexts } from './en.ts';
import { JobBar } from './job-status.tsx';
import css from './plan.module.css';
import { PlanView } from './plan-view.tsx';
import type { SelectedPreview } from './use-plan-selection.ts';

export interface PreviewSectionProps {
  readonly preview: SelectedPreview;
  readonly summary: ReactNode;
  /** False for an import that will not make the changes of its plan. */
  readonly overwrite?: boolean;
  /** False if repeating a failed preview would not help. */
  readonly mayRepeat?: boolean;
}

/** Shows a preview in a form: its progress, then its plan or the reason why there is none. */
export function PreviewSection({
  preview,
  summary,
  overwrite = true,
  mayRepeat = true,
}: PreviewSectionProps) {
  const t = useJobTexts();
  const { job, ticking, isPending } = preview;
  const fault = preview.fault ?? job?.fault ?? null;
  const hasFailed = !isPending && (job !== undefined || fault !== null);
  return (
    <div className={css.parts}>
      {job !== undefined && ticking !== undefined ? (
        <PlanView key={job.id} job={job} ticking={ticking} summary={summary} overwrite={overwrite} />
      ) : isPending ? (
        <>
          <p role="status" className="soft">
            {job?.state === 'waiting' ? t('says.waiting') : t('preview.pending')}
            {job === undefined || job.done === 0 ? null : ` ${t('so', { done: job.done })}`}
          </p>
          {job === undefined ? null : <JobBar job={job} />}
        </>
      ) : hasFailed ? (
        <>
          {fault === null ? <p role="status">{t('preview.stopped')}</p> : <FaultNote fault={fault} />}
          {mayRepeat ? (
            <Button className={css.again} onClick={preview.again}>
              {t('preview.again')}
            </Button>
          ) : null}
        </>
      ) : null}
    </div>
  );
}
