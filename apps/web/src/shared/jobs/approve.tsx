import { type JobPlan, type JobView, REASON_MIN } from '@vivarium/contract';
import { useState } from 'react';
import { approveJobMutation } from '../api/jobs.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { Field } from '../ui/controls/field.tsx';
import { Form } from '../ui/controls/form.tsx';
import { IntentButton } from '../ui/controls/intent-button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, dialogCss } from '../ui/overlays/dialog.tsx';
import { useJobTexts } from './en.ts';
import { jobTitle } from './job-labels.ts';
import { PlanFacts } from './job-plan.tsx';
import planCss from './plan.module.css';
import { PlanView } from './plan-view.tsx';
import { useJobSubmit } from './use-job.ts';

export interface ApproveProps {
  readonly job: JobView;
  readonly plan: JobPlan;
}

/** Buttons for a job that needs a second person's approval. In an emergency, an admin can skip the approval. */
export function Approve({ job, plan }: ApproveProps) {
  const t = useJobTexts();
  const isOwn = useStream(({ guard }) => guard?.access?.id === plan.authorId);
  const isAdmin = useRightDisabledReason('admin') === null;
  const lacking = useRightDisabledReason('edit', ...plan.paths);
  const [requested, setRequested] = useState<'approve' | 'alone' | null>(null);
  return (
    <>
      {isAdmin ? (
        <Button disabledReason={lacking} onClick={() => setRequested('alone')}>
          {t('alone')}
        </Button>
      ) : null}
      {isOwn ? null : (
        <Button variant="primary" disabledReason={lacking} onClick={() => setRequested('approve')}>
          {t('approve.open')}
        </Button>
      )}
      {isOwn || lacking === null ? null : <p className="soft">{lacking}</p>}
      {requested === null ? null : (
        <ApproveDialog
          job={job}
          plan={plan}
          isAlone={requested === 'alone'}
          onClose={() => setRequested(null)}
        />
      )}
    </>
  );
}

interface ApproveDialogProps extends ApproveProps {
  readonly isAlone: boolean;
  readonly onClose: () => void;
}

function ApproveDialog({ job, plan, isAlone, onClose }: ApproveDialogProps) {
  const t = useJobTexts();
  const [reason, setReason] = useState('');
  const { submit, isPending, fault } = useJobSubmit(approveJobMutation);
  const alone = reason.trim();
  const approve = (): void => {
    void submit({ id: job.id, ...(isAlone ? { alone } : {}) }, { onSuccess: onClose });
  };
  return (
    <Dialog title={t(isAlone ? 'alone.title' : 'approve.title')} danger={isAlone} onClose={onClose}>
      <Form className={planCss.parts} data-plan="wide" data-writes="true" onSubmit={approve}>
        <p className={dialogCss.op}>{jobTitle(job, t)}</p>
        <PlanFacts job={job} plan={plan} />
        <PlanView job={job} />
        <p className={dialogCss.note}>{t(isAlone ? 'alone.note' : 'approve.note')}</p>
        {isAlone ? (
          <Field
            data-first-field
            label={t('alone.reason', { n: REASON_MIN })}
            value={reason}
            maxLength={500}
            onText={setReason}
          />
        ) : null}
        <FaultNote fault={fault} />
        <div className={dialogCss.actions}>
          <Button onClick={onClose}>{t('keep')}</Button>
          <IntentButton
            type="submit"
            variant={isAlone ? 'danger' : 'primary'}
            disabled={isPending || (isAlone && alone.length < REASON_MIN)}
          >
            {t(isAlone ? 'alone.do' : 'approve')}
          </IntentButton>
        </div>
      </Form>
    </Dialog>
  );
}
