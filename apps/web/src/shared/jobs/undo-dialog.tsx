import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { undoWriteCount, undoWritesText } from '@vivarium/base';
import { undoMutation, undoQuery } from '../api/undo.ts';
import { useSubmit } from '../api/use-submit.ts';
import { useGuardTexts } from '../guard/en.ts';
import { GuardFields, useGuardDraft } from '../guard/guard-fields.tsx';
import { undoneText } from '../guard/undone-text.ts';
import { useApprovalLabel } from '../guard/use-approval-label.ts';
import { currentEnsemble } from '../http/address.ts';
import { faultOf } from '../http/fault.ts';
import { escapeInvisible } from '../path.ts';
import { Button } from '../ui/controls/button.tsx';
import { Callout } from '../ui/layout/facts.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../ui/overlays/dialog.tsx';
import { showToast } from '../ui/overlays/toast.ts';
import { useUndoTexts } from '../undo/en.ts';
import { LossNotes } from '../undo/loss-notes.tsx';
import { ValueSteps } from '../undo/value-steps.tsx';
import { useJobTexts } from './en.ts';
import type { UndoDialogProps } from './job-actions.tsx';
import { isComplete } from './outcome.ts';
import { ReportBody } from './report-body.tsx';
import { useJob, useJobEnd } from './use-job.ts';

/**
 * Dialog that lists the writes of an undo, each with its values, and sends them once confirmed. It
 * stays open if the undo leaves something.
 */
export function UndoDialog({ id, onClose }: UndoDialogProps) {
  const t = useUndoTexts();
  const tJob = useJobTexts();
  const tGuard = useGuardTexts();
  const approvalLabel = useApprovalLabel();
  const { data, error } = useQuery(undoQuery(id));
  const draft = useGuardDraft(...(data?.steps.map(({ path }) => path) ?? []));
  const { submit, isPending, fault, data: sent } = useSubmit(undoMutation);
  const job = useJob(sent?.job ?? null);
  const unmasked = data?.unmasked ?? 0;
  const finish = (): void => {
    if (data !== undefined) showToast(undoneText(data, tGuard));
    onClose();
  };
  useJobEnd(job, (ended) => {
    if (isComplete(ended)) finish();
  });
  const undo = () => submit({ id, guard: draft.guard }, { onSuccess: ({ job }) => job === null && finish() });
  if (job !== undefined) {
    return (
      <Dialog title={t('undo')} onClose={onClose}>
        <ReportBody job={job} UndoDialog={UndoDialog} />
        <DialogActions onClose={onClose} autoFocus />
      </Dialog>
    );
  }
  const only = data?.writes === 1 ? data.steps[0] : undefined;
  const shown = fault ?? (error === null ? null : faultOf(error));
  return (
    <Dialog title={t('title')} onClose={onClose}>
      {data === undefined ? null : (
        <>
          {unmasked === 0 ? null : (
            <div data-warning="unmasked">
              <Callout tone="failure" title={tJob('warn.unmasked', { n: unmasked })} />
            </div>
          )}
          {data.wider === undefined ? null : (
            <div data-warning="wider">
              <Callout tone="failure" title={t('wider', { n: data.wider })} />
            </div>
          )}
          {data.lost === undefined ? null : (
            <p className="caution">{tJob('says.undoLost', { n: data.lost })}</p>
          )}
          {data.isUnchecked ? <p className="caution">{t('unchecked')}</p> : null}
          {data.isFinal ? <p className="caution">{t('final')}</p> : null}
          {data.missingParents === undefined ? null : (
            <p className="caution">
              {t(data.lost === undefined ? 'missingParents' : 'lostParents')}{' '}
              <span className={`mono ${dialogCss.paths}`}>
                {data.missingParents.map(escapeInvisible).join(', ')}
              </span>
            </p>
          )}
          {data.restoredParents === undefined ? null : (
            <p>
              {t('restoredParents')}{' '}
              <span className={`mono ${dialogCss.paths}`}>
                {data.restoredParents.map(escapeInvisible).join(', ')}
              </span>
            </p>
          )}
          <p>{undoWritesText(data, t)}</p>
          <ValueSteps id={id} undo={data} />
          <LossNotes by="undo" counters={data.counters} />
          <GuardFields draft={draft} />
        </>
      )}
      {only?.op === 'setData' && (fault?.code === 'BADVERSION' || fault?.code === 'RECREATED') ? (
        <p className="caution" role="alert">
          {t('overtaken', { code: fault.code })}{' '}
          <Link
            to="/c/$conn/tree"
            params={{ conn: currentEnsemble }}
            search={{ path: only.path, tab: 'history' }}
            onClick={onClose}
          >
            {t('openHistory')}
          </Link>
        </p>
      ) : (
        <FaultNote fault={shown} />
      )}
      <DialogActions onCancel={onClose} autoFocus>
        <Button
          variant="primary"
          disabled={
            isPending ||
            sent !== undefined ||
            data === undefined ||
            undoWriteCount(data) === 0 ||
            !draft.isReady
          }
          onClick={() => void undo()}
        >
          {(only === undefined ? approvalLabel : null) ?? t('undo')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
