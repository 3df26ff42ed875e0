import { X } from 'lucide-react';
import { useTranslate } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { Button, IconButton } from './button.tsx';
import { toast } from './toast.ts';
import css from './toast-line.module.css';

/** Shows the latest toast message, with a button for its action if it has one. */
export function ToastLine() {
  const t = useTranslate();
  const said = useStore(toast, (now) => now);
  return (
    <div role="status" className={said === null ? 'unseen' : css.toast} data-testid="toast">
      {said === null ? null : <span>{said.text}</span>}
      {said?.action ? (
        <Button
          onClick={() => {
            toast.set(null);
            said.action?.run();
          }}
        >
          {said.action.text}
        </Button>
      ) : null}
      {said === null ? null : (
        <IconButton icon={X} label={t('action.close')} look="quiet" onClick={() => toast.set(null)} />
      )}
    </div>
  );
}
