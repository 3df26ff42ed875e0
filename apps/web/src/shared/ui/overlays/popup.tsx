import { type HTMLAttributes, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useFocusReturn } from '../keyboard/focus-return.ts';
import css from './menu.module.css';
import { keepPlaced } from './place-popup.ts';

/** A popup opens below an element, or at a point of the viewport. */
export type PopupPosition = Element | { readonly x: number; readonly y: number };

export interface PopupProps extends HTMLAttributes<HTMLDivElement> {
  readonly at: PopupPosition;
  readonly label: string;
  readonly onClose: () => void;
}

/** Returns the props of a button that toggles a popup, and those of the popup; null while it is closed. */
export function usePopup(kind: 'dialog' | 'menu' = 'dialog') {
  const [at, setAt] = useState<HTMLElement | null>(null);
  return {
    button: {
      'aria-haspopup': kind,
      'aria-expanded': at !== null,
      onClick: ({ currentTarget }: { currentTarget: HTMLElement }) => setAt(at ? null : currentTarget),
    },
    popup: at && { at, onClose: () => setAt(null) },
  };
}

/**
 * A box above the page that stays inside the viewport. It takes the focus and returns it. Esc closes it, and so does
 * a click or the focus outside of it.
 */
export function Popup({ at, label, onClose, className, ...rest }: PopupProps) {
  const button = at instanceof HTMLElement && at.hasAttribute('aria-haspopup') ? at : null;
  const ref = useRef<HTMLDivElement>(null);
  useFocusReturn(ref, button);
  useLayoutEffect(() => {
    const box = ref.current;
    box?.showPopover?.();
    const first = box?.querySelector<HTMLElement>(
      'input:not([type=checkbox]), [role=menuitem]:not(:disabled)',
    );
    (first ?? box)?.focus({ preventScroll: true });
  }, []);
  useLayoutEffect(() => (ref.current === null ? undefined : keepPlaced(ref.current, at)), [at]);
  const close = useEffectEvent(onClose);
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const away = ({ target }: Event) => {
      if (target instanceof Node && !ref.current?.contains(target) && !button?.contains(target)) close();
    };
    const onKey = (event: KeyboardEvent) => {
      if (
        event.key !== 'Escape' ||
        event.isComposing ||
        ref.current?.querySelector('dialog[open], [popover]')
      )
        return;
      // Keep a dialog around the popup open.
      event.preventDefault();
      event.stopPropagation();
      close();
    };
    addEventListener('pointerdown', away, options);
    addEventListener('focusin', away, options);
    addEventListener('keydown', onKey, options);
    return () => listening.abort();
  }, [button]);
  return (
    <div
      ref={ref}
      // An automatic popover would close on the release of the right click that opened it.
      popover="manual"
      role="dialog"
      aria-label={label}
      tabIndex={-1}
      className={`${css.popup} ${className ?? ''}`}
      {...rest}
    />
  );
}
