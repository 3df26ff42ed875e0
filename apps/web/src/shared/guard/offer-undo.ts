import type { JobView, UndoOffer, WriteGuard } from '@vivarium/contract';
import { UNDO_OFFER_MS } from '@vivarium/contract';
import { readUndo, sendUndo } from '../api/undo.ts';
import { useFaultText } from '../i18n/language.ts';
import { live } from '../stores/live.ts';
import { say } from '../ui/toast.ts';
import { faultOf } from '../wire/fault.ts';
import { useGuardTexts } from './en.ts';

/**
 * Shows a message about a finished write, with an Undo button for ten seconds. The undo fails if the node has changed
 * since the write. An undo that would widen ACLs, or is final, says so first, and needs a second click.
 */
export function useOfferUndo() {
  const t = useGuardTexts();
  const faultText = useFaultText();
  return (text: string, offer: UndoOffer | null | undefined, guard: WriteGuard = {}): void => {
    if (!offer) {
      say(text);
      return;
    }
    const undo = async (isConfirmed: boolean): Promise<void> => {
      try {
        const { wider = 0, isFinal = false } = isConfirmed ? {} : await readUndo(offer.id);
        if (wider > 0 || isFinal) {
          say(
            wider > 0 ? t(isFinal ? 'undo.widerFinal' : 'undo.wider', { n: wider }) : t('undo.final'),
            { text: t('undo.anyway'), run: () => void undo(true) },
            UNDO_OFFER_MS,
          );
          return;
        }
        // Undo needs no second review. The user already confirmed the original write, which includes typing the
        // path prefix if the path is protected.
        const { job } = await sendUndo({ id: offer.id, guard: { ...guard, reviewed: true } });
        say(t(job === null ? 'undone' : 'undoing'));
        if (job === null) return;
        const { state, fault } = await endOf(job);
        say(t(state === 'done' && fault === null ? 'undone' : 'undo.incomplete'));
      } catch (error) {
        const fault = faultOf(error);
        say(t('undo.failed', { code: fault.code, meaning: faultText(fault).meaning }));
      }
    };
    say(text, { text: t('undo'), run: () => void undo(false) }, UNDO_OFFER_MS);
  };
}

function endOf(id: string): Promise<JobView> {
  return new Promise((resolve) => {
    const check = (): void => {
      const ended = live.get().jobs.find((job) => job.id === id && job.endedAtMs !== null);
      if (ended === undefined) return;
      unsubscribe();
      resolve(ended);
    };
    const unsubscribe = live.subscribe(check);
    check();
  });
}
