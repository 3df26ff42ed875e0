import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { useStore } from '../store.ts';
import { LOUD_TAG, live } from '../stores/live.ts';
import css from './dialog.module.css';

export interface DialogProps {
  readonly title: string;
  readonly danger?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A native modal dialog. It traps the focus, closes on Esc and restores the focus. */
export function Dialog({ title, danger = false, onClose, children }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  // Use a layout effect, so that the dialog is open before the next key event.
  useLayoutEffect(() => {
    const dialog = ref.current;
    if (dialog === null || dialog.open) return;
    dialog.showModal();
    // Opening the dialog may focus a button at its bottom, which scrolls down. Scroll back to the top.
    dialog.scrollTop = 0;
  }, []);
  return (
    <dialog
      ref={ref}
      aria-label={title}
      className={`${css.dialog} ${danger ? css.danger : ''}`}
      onClose={onClose}
      onCancel={onClose}
    >
      <DialogBand />
      <div className={css.body}>
        <h2>{title}</h2>
        {children}
      </div>
    </dialog>
  );
}

/**
 * Banner that names the ensemble if it is tagged PROD. CSS shows the banner only in dialogs that write to ZooKeeper,
 * which are marked by `data-writes`.
 */
function DialogBand() {
  const tag = useStore(live, (now) => now.guard?.tag);
  const label = useStore(live, (now) => now.ensemble?.label);
  if (tag !== LOUD_TAG) return null;
  return (
    <div className={css.band} data-band="true">
      <span className={css.tag}>{tag}</span>
      <span>{label?.replace(` · ${tag}`, '')}</span>
    </div>
  );
}

export { css as dialogCss };
