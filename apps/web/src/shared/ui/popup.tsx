import { autoUpdate, flip, offset, shift, useFloating, type VirtualElement } from '@floating-ui/react';
import { type HTMLAttributes, useEffect, useEffectEvent, useLayoutEffect, useState } from 'react';
import { useFocusReturn } from './focus-return.ts';
import css from './menu.module.css';

/** A popup opens below an element, or at a point of the viewport. */
export type PopupPlace = Element | { readonly x: number; readonly y: number };

export interface PopupProps extends HTMLAttributes<HTMLDivElement> {
  readonly at: PopupPlace;
  readonly label: string;
  readonly onClose: () => void;
}

const MARGIN_PX = 8;
const GAP_PX = 4;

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
  const { refs, floatingStyles } = useFloating({
    strategy: 'fixed',
    placement: 'bottom-start',
    transform: false,
    middleware: [
      offset(GAP_PX),
      flip({ padding: MARGIN_PX }),
      shift({ padding: MARGIN_PX, crossAxis: true }),
    ],
    whileElementsMounted: autoUpdate,
  });
  const ref = refs.floating;
  useFocusReturn(ref, button);
  useLayoutEffect(() => refs.setPositionReference(anchorAt(at)), [refs, at]);
  useLayoutEffect(() => {
    const box = ref.current;
    box?.showPopover?.();
    const first = box?.querySelector<HTMLElement>(
      'input:not([type=checkbox]), [role=menuitem]:not(:disabled)',
    );
    (first ?? box)?.focus({ preventScroll: true });
  }, [ref]);
  const close = useEffectEvent(onClose);
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const away = ({ target }: Event) => {
      if (target instanceof Node && !ref.current?.contains(target) && !button?.contains(target)) close();
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || event.isComposing || ref.current?.querySelector('dialog[open]')) return;
      // Keep a dialog around the popup open.
      event.preventDefault();
      event.stopPropagation();
      close();
    };
    addEventListener('pointerdown', away, options);
    addEventListener('focusin', away, options);
    addEventListener('keydown', onKey, options);
    return () => listening.abort();
  }, [button, ref]);
  return (
    <div
      ref={refs.setFloating}
      style={floatingStyles}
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

/** Keeps the last position of an element that is removed, such as a row that scrolls out of a long list. */
function anchorAt(at: PopupPlace): VirtualElement {
  if (!(at instanceof Element)) return { getBoundingClientRect: () => new DOMRect(at.x, at.y) };
  let rect = at.getBoundingClientRect();
  return {
    contextElement: at,
    getBoundingClientRect() {
      if (at.isConnected) rect = at.getBoundingClientRect();
      return rect;
    },
  };
}
