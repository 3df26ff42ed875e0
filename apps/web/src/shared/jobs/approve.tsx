import { type Fault, type JobView, REASON_MIN } from '@vivarium/contract';
import { useState } from 'react';
import { approveJobMutation } from '../api/jobs.ts';
import { useStore } from '../store.ts';
import { live } from '../stores/live.ts';
import { Button } from '../ui/button.tsx';
import { Dialog, dialogCss } from '../ui/dialog.tsx';
import { Field } from '../ui/field.tsx';
import { useJobTexts } from './en.ts';
import { useJobSubmit } from './use-job.ts';

export interface ApproveProps {
  readonly job: JobView;
  readonly onFault: (fault: Fault | null) => void;
}

/** Buttons for a job that needs a second person's approval. In an emergency, an admin can skip the approval. */
export function Approve({ job, onFault }: ApproveProps) {
  const t = useJobTexts();
  const isAdmin = useStore(live, (now) => now.guard?.access?.rights.includes('admin') === true);
  const [reason, setReason] = useState<string | null>(null);
  const { submit } = useJobSubmit(approveJobMutation);
  const approve = (alone?: string): Promise<boolean> => {
    onFault(null);
    setReason(null);
    return submit({ id: job.id, ...(alone === undefined ? {} : { alone }) }, { onError: onFault });
  };
  return (
    <>
      {isAdmin ? <Button onClick={() => setReason('')}>{t('alone')}</Button> : null}
      <Button look="primary" onClick={() => void approve()}>
        {t('approve')}
      </Button>
      {reason === null ? null : (
        <Dialog title={t('alone.title')} danger onClose={() => setReason(null)}>
          <form
            className={dialogCss.form}
            data-writes="true"
            onSubmit={(event) => {
              event.preventDefault();
              void approve(reason.trim());
            }}
          >
            <p className={dialogCss.note}>{t('alone.note')}</p>
            <Field
              className={dialogCss.field}
              label={t('alone.reason', { n: REASON_MIN })}
              value={reason}
              maxLength={500}
              onText={setReason}
            />
            <div className={dialogCss.actions}>
              <Button onClick={() => setReason(null)}>{t('alone.back')}</Button>
              <Button type="submit" look="danger" disabled={reason.trim().length < REASON_MIN}>
                {t('alone')}
              </Button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
