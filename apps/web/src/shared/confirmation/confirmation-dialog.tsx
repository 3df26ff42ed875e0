import type { ConfirmationPrompt } from '../http/confirmation-prompt.ts';
import { useFaultText } from '../i18n/language.ts';
import { IntentButton } from '../ui/controls/intent-button.tsx';
import { Dialog, DialogActions } from '../ui/overlays/dialog.tsx';
import { useConfirmationTexts } from './en.ts';

const TITLES: Readonly<Record<string, 'unmasks' | 'harms'>> = {
  UNMASKS: 'unmasks',
  HARMS_APPLICATION: 'harms',
};

/** Says why the server holds back a write, and asks whether to write anyway. */
export function ConfirmationDialog({ fault, answer }: ConfirmationPrompt) {
  const t = useConfirmationTexts();
  const { meaning, next } = useFaultText()(fault);
  const cancel = (): void => answer(false);
  return (
    <Dialog title={t(TITLES[fault.code] ?? 'limitUnknown')} danger onClose={cancel}>
      <p data-writes="true">{meaning}</p>
      <p>{next}</p>
      <DialogActions onCancel={cancel} autoFocus>
        <IntentButton onClick={() => answer(true)}>{t('confirm')}</IntentButton>
      </DialogActions>
    </Dialog>
  );
}
