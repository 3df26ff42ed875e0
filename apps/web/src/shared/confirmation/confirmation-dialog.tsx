import type { ConfirmationPrompt } from '../http/fault.ts';
import { useFaultText, useLanguage } from '../i18n/language.ts';
import { IntentButton } from '../ui/controls/intent-button.tsx';
import { Dialog, DialogActions } from '../ui/overlays/dialog.tsx';
import { useConfirmationTexts } from './en.ts';

/** Says why the server holds back a write, and asks whether to write anyway. */
export function ConfirmationDialog({ fault, title, answer }: ConfirmationPrompt) {
  const t = useConfirmationTexts();
  const { meaning, next } = useFaultText()(fault);
  const language = useLanguage();
  const cancel = (): void => answer(false);
  return (
    <Dialog title={title[language]} danger onClose={cancel}>
      <p data-writes="true">{meaning}</p>
      <p>{next}</p>
      <DialogActions onCancel={cancel} autoFocus>
        <IntentButton onClick={() => answer(true)}>{t('confirm')}</IntentButton>
      </DialogActions>
    </Dialog>
  );
}
