import { X } from 'lucide-react';
import { type FocusEvent, useRef } from 'react';
import { useTranslate } from '../../i18n/language.ts';
import { useStore } from '../../store.ts';
import { Button, IconButton } from '../controls/button.tsx';
import { StatusIcon } from '../notes/status.tsx';
import { dismissToast, pinnedToasts, type Toast, toast } from './toast.ts';
import css from './toast-line.module.css';

const LEVELS = { done: 'ok', error: 'now', note: 'advice' } as const;

/** Shows the latest toast message, below the latest one whose action is still offered. */
export function ToastLine() {
  const t = useTranslate();
  const latest = useStore(toast, (state) => state);
  const retained = useStore(pinnedToasts, (all) => all.at(-1));
  const origin = useRef<HTMLElement | null>(null);
  const onFocus = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (!currentTarget.contains(relatedTarget)) origin.current = relatedTarget as HTMLElement | null;
  };
  const close = (message: Toast): void => {
    dismissToast(message);
    returnFocus(origin.current);
  };
  const line = (message: Toast) => (
    <div className={css.toast} data-variant={message.variant}>
      <StatusIcon level={LEVELS[message.variant ?? 'note']} />
      <span>{message.text}</span>
      {message.action && (
        <Button
          variant="quiet"
          className={css.action}
          onClick={() => {
            close(message);
            message.action?.run();
          }}
        >
          {message.action.text}
        </Button>
      )}
      <IconButton icon={X} label={t('action.close')} variant="quiet" onClick={() => close(message)} />
    </div>
  );
  return (
    <div
      role="status"
      className={latest || retained ? css.toasts : 'unseen'}
      data-testid="toast"
      // Tab would not reach the button in time, so F6 stops here.
      data-pane-stop={latest?.action || retained ? true : undefined}
      onFocusCapture={onFocus}
    >
      {retained && line(retained)}
      {latest && line(latest)}
    </div>
  );
}

/** A toast's buttons disappear with it, so the focus returns to its origin, or else to the page's main control. */
function returnFocus(origin: HTMLElement | null): void {
  const fallbacks = ['[data-sheet] table', '#tree', 'main'].map((each) =>
    document.querySelector<HTMLElement>(each),
  );
  for (const target of [origin, ...fallbacks]) {
    target?.focus({ preventScroll: true });
    if (target === document.activeElement) return;
  }
}
