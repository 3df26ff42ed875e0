import type { Fault, JobView } from '@vivarium/contract';
import { type ComponentType, useState } from 'react';
import { cancelJobMutation } from '../api/jobs.ts';
import { formatBytes } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { LazyBoundary } from '../ui/loading/lazy-boundary.tsx';
import { Approve } from './approve.tsx';
import { useJobTexts } from './en.ts';
import { cancelSentence, isHeld, neededPaths } from './job-labels.ts';
import css from './jobs.module.css';
import { isRejectedTransaction } from './outcome.ts';
import { ResumeDialog } from './resume-dialog.tsx';
import { useDownload } from './use-download.ts';
import { useJobSubmit, useUndoState } from './use-job.ts';

export interface UndoDialogProps {
  readonly id: string;
  readonly onClose: () => void;
}

export interface JobActionsProps {
  readonly job: JobView;
  /** The dialog that Undo opens. It is passed in, because it shows a job with these buttons in turn. */
  readonly UndoDialog: ComponentType<UndoDialogProps>;
  readonly onFault: (fault: Fault | null) => void;
}

/** Action buttons of a job. Undo and resume write to the tree, so both ask for confirmation. */
export function JobActions({ job, UndoDialog, onFault }: JobActionsProps) {
  const t = useJobTexts();
  const tCommon = useTranslate();
  const [requested, setRequested] = useState<'resume' | { readonly undo: string } | null>(null);
  const { undo } = job;
  const exportDisabled = useRightDisabledReason('export');
  const editDisabled = useRightDisabledReason('edit', ...neededPaths(job));
  const isOwn = useStream(({ guard }) => guard?.access?.id === (job.plan?.authorId ?? job.who));
  const undone = useUndoState(job);
  const cancelling = useJobSubmit(cancelJobMutation);
  const file = useDownload();
  const cancel = (): void => {
    onFault(null);
    void cancelling.submit(job.id, { onError: onFault });
  };
  const download = (): void => {
    onFault(null);
    void file.submit(job.id, { onError: onFault });
  };
  if (job.endedAtMs === null) {
    const decline = isOwn ? 'withdraw' : 'reject';
    return (
      <div className={`row ${css.acts}`}>
        {isHeld(job) ? null : <span className="soft">{cancelSentence(job, t)}</span>}
        <Button disabledReason={isOwn ? null : editDisabled} onClick={cancel}>
          {t(isHeld(job) ? decline : 'cancel')}
        </Button>
        {job.plan === undefined ? null : <Approve job={job} plan={job.plan} />}
      </div>
    );
  }
  const close = () => setRequested(null);
  return (
    <div className={`row ${css.acts}`}>
      {job.fileBytes === null ? null : (
        <Button variant="primary" disabledReason={exportDisabled} onClick={download}>
          {t('download', { size: formatBytes(job.fileBytes, tCommon) })}
        </Button>
      )}
      {undo === null || undone === 'undone' || undone === 'undoing' ? null : (
        <Button disabledReason={editDisabled} onClick={() => setRequested({ undo: undo.id })}>
          {undone === null ? t(job.kind === 'undo' ? 'redo' : 'undo', { n: undo.writes }) : t('undo.rest')}
        </Button>
      )}
      {/* A resumed job carries out the same plan, so it cannot get past a changed subtree. A save is repeated in Tree. */}
      {job.canResume &&
      job.kind !== 'edit' &&
      !isRejectedTransaction(job) &&
      job.fault?.code !== 'SUBTREE_CHANGED' ? (
        <Button variant="primary" disabledReason={editDisabled} onClick={() => setRequested('resume')}>
          {t('resume')}
        </Button>
      ) : null}
      {requested !== null && requested !== 'resume' ? (
        <LazyBoundary fallback={null}>
          <UndoDialog id={requested.undo} onClose={close} />
        </LazyBoundary>
      ) : null}
      {requested === 'resume' ? <ResumeDialog job={job} onClose={close} /> : null}
    </div>
  );
}
