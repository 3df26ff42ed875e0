import type { Fault, JobView, UndoOffer, UndoView, WriteGuard } from '@vivarium/contract';
import { UNDO_OFFER_MS } from '@vivarium/contract';
import { readUndo, sendUndo } from '../api/undo.ts';
import { faultOf } from '../http/fault.ts';
import { useFaultText } from '../i18n/language.ts';
import { displayPath } from '../path.ts';
import { streamStore } from '../stores/stream-store.ts';
import { showDoneToast, showErrorToast, showToast, type ToastAction } from '../ui/overlays/toast.ts';
import { useGuardTexts } from './en.ts';
import { undoneText } from './undone-text.ts';
import { endOf, failedItemsOf, isOutcomeUnknown, wroteNothing } from './write-outcome.ts';

const CONFLICT_CODES: readonly string[] = ['BADVERSION', 'RECREATED', 'NONODE'];

/**
 * Shows a message about a finished write, with an Undo button for ten seconds. The undo fails if the node has changed
 * since the write. An undo that would widen ACLs, or is final, says so first, and needs a second click.
 */
export function useOfferUndo() {
  const t = useGuardTexts();
  const faultText = useFaultText();
  const showRejection = (retry: ToastAction, path: string, fault: Fault, code: string = fault.code): void => {
    const about = { path: displayPath(path), code, meaning: faultText(fault).meaning };
    // A znode that has changed since would reject every retry.
    if (CONFLICT_CODES.includes(code)) showErrorToast(t('undo.conflict', about), path);
    else showErrorToast(t('undo.rejected', about), path, retry);
  };
  const showOutcome = async (job: JobView | null, doneText: string, retry: ToastAction): Promise<void> => {
    if (job === null) return showErrorToast(t('undo.unknown'));
    if (job.state === 'done' && job.fault === null) return showDoneToast(doneText);
    const failedItems = await failedItemsOf(job);
    if (failedItems === null) return showErrorToast(t('undo.unknown'));
    if (job.rejectedBy !== undefined) return showErrorToast(t('undo.rejectedBy', { who: job.rejectedBy }));
    if (job.state === 'cancelled' && wroteNothing(job, failedItems)) return showToast(t('undo.canceled'));
    if (job.fault === null || !wroteNothing(job, failedItems)) return showErrorToast(t('undo.incomplete'));
    const [culprit] = failedItems;
    showRejection(retry, culprit?.[0] ?? job.path, job.fault, culprit?.[1]);
  };
  const warningOf = ({ wider = 0, isFinal = false }: UndoView): string | null => {
    if (wider > 0) return t(isFinal ? 'undo.widerFinal' : 'undo.wider', { n: wider });
    return isFinal ? t('undo.final') : null;
  };
  return (text: string, offer: UndoOffer | null | undefined, guard: WriteGuard = {}, path?: string): void => {
    if (!offer) {
      showDoneToast(text);
      return;
    }
    const retry = { text: t('undo.retry'), run: () => void undo() };
    const undo = async (confirmed?: UndoView): Promise<void> => {
      try {
        const view = confirmed ?? (await readUndo(offer.id));
        const warning = confirmed === undefined ? warningOf(view) : null;
        if (warning !== null)
          return showToast(warning, { text: t('undo.anyway'), run: () => void undo(view) }, UNDO_OFFER_MS);
        // Undo needs no second review. The user already confirmed the original write, which includes typing the
        // path prefix if the path is protected.
        const { job } = await sendUndo({ id: offer.id, guard: { ...guard, reviewed: true } });
        if (job === null) return showDoneToast(undoneText(view, t, text));
        showToast(t(streamStore.get().guard?.needsApproval ? 'undo.requested' : 'undoing'));
        await showOutcome(await endOf(job), undoneText(view, t, text), retry);
      } catch (error) {
        const fault = faultOf(error);
        if (fault.code === 'WRITE_CANCELED') showToast(t('undo.canceled'));
        else if (isOutcomeUnknown(fault)) showErrorToast(t('undo.unknown'));
        else if (path !== undefined) showRejection(retry, path, fault);
        else
          showErrorToast(
            t('undo.failed', { code: fault.code, meaning: faultText(fault).meaning }),
            undefined,
            retry,
          );
      }
    };
    showDoneToast(text, { text: t('undo'), run: () => void undo() }, UNDO_OFFER_MS);
  };
}
