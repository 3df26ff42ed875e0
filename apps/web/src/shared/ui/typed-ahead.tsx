import { useEffectEvent, useLayoutEffect } from 'react';
import { typeInto } from './type-into.ts';

/** Records keys while the code of a dialog loads, and types them into its first text field. */
export function TypedAhead({ onCancel }: { readonly onCancel: (() => void) | undefined }) {
  const cancel = useEffectEvent(() => onCancel?.());
  useLayoutEffect(() => {
    let text = '';
    const abandon = (): void => {
      text = '';
      cancel();
    };
    // The second press of a double click belongs to the button that opened the dialog.
    const onPress = ({ detail }: MouseEvent): void => {
      if (detail < 2) abandon();
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Escape' || (event.key === 'k' && (event.ctrlKey || event.metaKey))) abandon();
      if (event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key.length === 1) text += event.key;
      else if (event.key === 'Backspace') text = text.slice(0, -1);
      else return;
      event.preventDefault();
      event.stopPropagation();
    };
    addEventListener('keydown', onKey, true);
    addEventListener('mousedown', onPress, true);
    return () => {
      removeEventListener('mousedown', onPress, true);
      removeEventListener('keydown', onKey, true);
      // Use a microtask, which runs after the dialog has set the focus but before the next key event.
      if (text !== '') queueMicrotask(() => addToFocused(text));
    };
  }, []);
  return null;
}

function addToFocused(text: string): void {
  const field = document.activeElement;
  if (field instanceof HTMLTextAreaElement || (field instanceof HTMLInputElement && field.type === 'text'))
    typeInto(field, field.value + text);
}
