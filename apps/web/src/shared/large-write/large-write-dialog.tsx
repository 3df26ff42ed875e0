import type { LargeWritePrompt } from '../http/large-write-prompt.ts';
import { useFaultText } from '../i18n/language.ts';
import { Dialog, DialogActions } from '../ui/dialog.tsx';
import { IntentButton } from '../ui/intent-button.tsx';
import { useLargeWriteTexts } from './en.ts';

/** Names the members whose size limit is unknown, and asks whether to write anyway. */
export function LargeWriteDialog({ fault, answer }: LargeWritePrompt) {
  const t = useLargeWriteTexts();
  const { meaning, next } = useFaultText()(fault);
  const cancel = (): void => answer(false);
  return (
    <Dialog title={t('title')} danger onClose={cancel}>
      <p data-writes="true">{meaning}</p>
      <p>{next}</p>
      <DialogActions onCancel={cancel} autoFocus>
        <IntentButton onClick={() => answer(true)}>{t('confirm')}</IntentButton>
      </DialogActions>
    </Dialog>
  );
}
