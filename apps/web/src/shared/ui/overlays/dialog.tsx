import {
  type ReactNode,
  type SyntheticEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
} from 'react';
import { useTranslate } from '../../i18n/language.ts';
import { LOUD_TAG, useStream } from '../../stores/stream-store.ts';
import { Button } from '../controls/button.tsx';
import { useFocusReturn } from '../keyboard/focus-return.ts';
import { isFocusLost } from '../keyboard/keep-focus.ts';
import { onSubmitKey, submitOnKey } from '../keyboard/submit-key.ts';
import css from './dialog.module.css';

export interface DialogProps {
  readonly title: string;
  readonly danger?: boolean;
  /** Shows the content alone, near the top of the screen; `title` is then only the accessible name. */
  readonly isBare?: boolean;
  readonly onClose: () => void;
  /** If set, Esc calls this and leaves the dialog open. */
  readonly onDismiss?: (() => void) | undefined;
  readonly children: ReactNode;
}

/** A native modal dialog. It traps the focus, closes on Esc and returns the focus when it is unmounted. */
export function Dialog({ title, danger = false, isBare = false, onClose, onDismiss, children }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  useFocusReturn(ref);
  // Use a layout effect, so that the dialog is open before the next key event.
  useLayoutEffect(() => {
    const dialog = ref.current;
    if (dialog === null || dialog.open) return;
    dialog.showModal();
    // React's `autoFocus` does nothing in a dialog that is still closed. Typing replaces the field's default.
    const first = dialog.querySelector<HTMLInputElement | HTMLTextAreaElement>('[data-first-field]');
    first?.focus();
    first?.select();
    // Opening the dialog may focus a button at its bottom, which scrolls down. Scroll back to the top.
    dialog.scrollTop = 0;
  }, []);
  useEffect(() => {
    const observer = new MutationObserver(revealErrors);
    if (ref.current !== null) observer.observe(ref.current, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, []);
  const onKey = useEffectEvent((event: KeyboardEvent): void => {
    const top = [...document.querySelectorAll<HTMLElement>('dialog[open]')].at(-1);
    if (top !== ref.current) return;
    // The focus falls out of the dialog when its control is replaced, as when a preview ends.
    if (isFocusLost()) submitOnKey(event, top);
    if (onDismiss === undefined || event.key !== 'Escape' || event.defaultPrevented || event.isComposing)
      return;
    // Browsers let a page prevent `cancel` only once in a row, so stop the key itself.
    event.preventDefault();
    if (!event.repeat) onDismiss();
  });
  useEffect(() => {
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
  // React also passes on the events of a nested dialog, and the `cancel` of a file picker.
  const close = (event: SyntheticEvent): void => {
    const dialog = ref.current;
    if (event.target !== dialog) return;
    if (onDismiss === undefined) onClose();
    else {
      // A phone's back gesture has no key event. If it has closed the dialog anyway, reopen it.
      event.preventDefault();
      if (!dialog.open) dialog.showModal();
      if (event.cancelable || event.type === 'close') onDismiss();
    }
  };
  return (
    <dialog
      ref={ref}
      aria-label={title}
      className={`${css.dialog} ${danger ? css.danger : ''} ${isBare ? css.bare : ''}`}
      onClose={close}
      // Esc fires `cancel` at once and `close` later, when the user may have typed the next key.
      onCancel={close}
      onKeyDown={isBare ? undefined : onSubmitKey}
    >
      <DialogBand />
      {isBare ? (
        children
      ) : (
        <div className={css.body}>
          <h2>{title}</h2>
          {children}
        </div>
      )}
    </dialog>
  );
}

/** Scrolls to an error that has appeared. The buttons are always in view, but the place of their error may not be. */
function revealErrors(changes: readonly MutationRecord[]): void {
  for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
    if (!(node instanceof Element)) continue;
    const error = node.matches('[role=alert]') ? node : node.querySelector('[role=alert]');
    error?.scrollIntoView({ block: 'nearest' });
  }
}

type DialogActionsProps = ({ readonly onCancel: () => void } | { readonly onClose: () => void }) & {
  /** Focuses Cancel or Close, so that Enter changes nothing. */
  readonly autoFocus?: boolean;
  readonly children?: ReactNode;
};

/** The last row of a dialog: Cancel or Close, then the buttons that act. */
export function DialogActions({ autoFocus = false, children, ...exit }: DialogActionsProps) {
  const t = useTranslate();
  const isCancel = 'onCancel' in exit;
  return (
    <div className={css.actions}>
      <Button onClick={isCancel ? exit.onCancel : exit.onClose} autoFocus={autoFocus} data-exit>
        {t(isCancel ? 'action.cancel' : 'action.close')}
      </Button>
      {children}
    </div>
  );
}

/**
 * Banner that names the ensemble if it is tagged PROD. CSS shows the banner only in dialogs that write to ZooKeeper,
 * which are marked by `data-writes`.
 */
function DialogBand() {
  const tag = useStream((state) => state.guard?.tag);
  const label = useStream((state) => state.ensemble?.label);
  if (tag !== LOUD_TAG) return null;
  return (
    <div className={css.band} data-band="true">
      <span className={css.tag}>{tag}</span>
      <span>{label?.replace(` · ${tag}`, '')}</span>
    </div>
  );
}

export { css as dialogCss };
