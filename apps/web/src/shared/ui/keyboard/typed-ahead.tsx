import { useEffectEvent, useLayoutEffect, useRef } from 'react';
import { TextHold } from './held-text.ts';

interface TypedAheadProps {
  /** Called on Esc, Ctrl+K or a click, so that a dialog that is not open yet cannot take the focus later. */
  readonly onCancel?: (() => void) | undefined;
  /** Set in a dialog that is open, whose controls keep the focus until the user types a text. */
  readonly isOpen?: boolean;
}

/** Holds what is typed while a dialog or its preview loads, for the field that has the focus afterward. */
export function TypedAhead({ onCancel, isOpen = false }: TypedAheadProps) {
  const anchor = useRef<HTMLElement>(null);
  const cancel = useEffectEvent((): boolean => {
    onCancel?.();
    return onCancel !== undefined;
  });
  useLayoutEffect(() => {
    // Enter and Ctrl+S are meant for a dialog that the user has not seen yet.
    const ignoreSubmitKeys = (event: KeyboardEvent): void => {
      if (event.key === 'Enter') hold.skip('Enter');
      if (event.key === 'Enter' || (event.key === 's' && (event.ctrlKey || event.metaKey)))
        event.preventDefault();
    };
    const hold = new TextHold({ within: anchor.current, onKey: ignoreSubmitKeys });
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const abandon = (): boolean => {
      hold.end();
      return cancel();
    };
    const onKey = (event: KeyboardEvent): void => {
      if (event.isComposing) return;
      if (event.key === 'k' && (event.ctrlKey || event.metaKey)) abandon();
      else if (event.key === 'Escape' && abandon()) event.stopPropagation();
      else if (event.key === 'Tab') {
        event.preventDefault();
        hold.skip('Tab', event.shiftKey);
      }
    };
    // The second press of a double click belongs to the button that opened the dialog.
    const onPress = (event: MouseEvent): void => {
      if (event.target === hold.field) return;
      if (event.detail < 2) abandon();
      else event.preventDefault();
    };
    hold.focusOnTyping();
    if (!isOpen) {
      // On a touch screen, the focus would open the keyboard.
      if (!matchMedia('(pointer: coarse)').matches) hold.focus();
      addEventListener('keydown', onKey, options);
      addEventListener('mousedown', onPress, options);
    }
    return () => {
      listening.abort();
      hold.passOn();
    };
  }, [isOpen]);
  return <span ref={anchor} hidden />;
}
