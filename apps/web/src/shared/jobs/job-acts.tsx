import type { Fault, JobView } from '@vivarium/contract';
import { lazy, useState } from 'react';
import { formatBytes } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { Button } from '../ui/button.tsx';
import { fetched } from '../ui/fetched.ts';
import { Part } from '../ui/part.tsx';
import { faultOf } from '../wire/fault.ts';
import { Approve } from './approve.tsx';
import { useJobTexts } from './en.ts';
import { cancelSentence, isHeld } from './job-words.ts';
import css from './jobs.module.css';
import { jobsApi } from './jobs-api.ts';
import { ResumeDialog } from './resume-dialog.tsx';

const UndoDialog = lazy(async () => ({
  default: (await fetched(() => import('../undo/undo-dialog.tsx'))).UndoDialog,
}));

export interface JobActsProps {
  readonly job: JobView;
  readonly onFault: (fault: Fault | null) => void;
}

/** Action buttons of a job. Undo and resume write to the tree, so both ask for confirmation. */
export function JobActs({ job, onFault }: JobActsProps) {
  const t = useJobTexts();
  const tt = useTranslate();
  const [asked, setAsked] = useState<'undo' | 'resume' | null>(null);
  const { undo } = job;
  const attempt = (run: () => Promise<unknown>) => async () => {
    onFault(null);
    try {
      await run();
    } catch (error) {
      onFault(faultOf(error));
    }
  };
  if (job.endedAtMs === null) {
    return (
      <div className={css.acts}>
        <span className={css.stays}>{cancelSentence(job, t)}</span>
        <Button onClick={attempt(() => jobsApi.cancel(job.id))}>{t('cancel')}</Button>
        {isHeld(job) ? <Approve job={job} onFault={onFault} /> : null}
      </div>
    );
  }
  const close = () => setAsked(null);
  return (
    <div className={css.acts}>
      {job.fileBytes === null ? null : (
        <Button onClick={attempt(() => jobsApi.download(job.id))}>
          {t('download', { size: formatBytes(job.fileBytes, tt) })}
        </Button>
      )}
      {undo === null ? null : (
        <Button onClick={() => setAsked('undo')}>{t('undo', { n: undo.writes })}</Button>
      )}
      {job.canResume ? (
        <Button look="primary" onClick={() => setAsked('resume')}>
          {t('resume')}
        </Button>
      ) : null}
      {asked === 'undo' && undo !== null ? (
        <Part fallback={null}>
          <UndoDialog id={undo.id} onDone={close} onClose={close} />
        </Part>
      ) : null}
      {asked === 'resume' ? <ResumeDialog job={job} onClose={close} /> : null}
    </div>
  );
}
