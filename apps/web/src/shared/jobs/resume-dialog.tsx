import { type JobView, writtenPaths } from '@vivarium/contract';
import { resumeJobMutation } from '../api/jobs.ts';
import { ConsentFields, useConsent } from '../confirmation/consent.tsx';
import { GuardFields, useGuardDraftFor } from '../guard/guard-fields.tsx';
import { useApprovalLabel } from '../guard/use-approval-label.ts';
import { useEnsembleLabel } from '../stores/use-ensemble-label.ts';
import { Button } from '../ui/controls/button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, dialogCss } from '../ui/overlays/dialog.tsx';
import { useJobTexts } from './en.ts';
import { jobTitle, neededPaths } from './job-labels.ts';
import { useJobSubmit } from './use-job.ts';

/** Asks for confirmation before resuming a job. Shows what the job does, its ensemble and its progress. */
export function ResumeDialog({ job, onClose }: { readonly job: JobView; readonly onClose: () => void }) {
  const t = useJobTexts();
  const { submit, isPending, fault } = useJobSubmit(resumeJobMutation);
  const approvalLabel = useApprovalLabel();
  const { done, total } = job;
  const connection = useEnsembleLabel() ?? '';
  const written = writtenPaths(job);
  const draft = useGuardDraftFor('edit', neededPaths(job), written);
  const isReading = written.length === 0;
  const consent = useConsent([job.fault?.confirmations], job);
  const guard = { ...draft.guard, ...consent.guard };
  const resume = () => submit(isReading ? { id: job.id } : { id: job.id, guard }, { onSuccess: onClose });
  return (
    <Dialog title={t('resume.title')} onClose={onClose}>
      <p className={dialogCss.op}>{jobTitle(job, t)}</p>
      <p>{t('resume.where', { connection })}</p>
      <p>{total === null ? t('resume.some', { done }) : t('resume.rest', { done, total })}</p>
      <ConsentFields consent={consent} />
      {isReading ? null : <GuardFields draft={draft} />}
      <FaultNote fault={fault} />
      <div className={dialogCss.actions}>
        <Button onClick={onClose} autoFocus>
          {t('keep')}
        </Button>
        <Button
          variant="primary"
          disabled={isPending || !(isReading || draft.isReady) || !consent.isGiven}
          onClick={() => void resume()}
        >
          {(isReading ? null : approvalLabel) ?? t('resume')}
        </Button>
      </div>
    </Dialog>
  );
}
