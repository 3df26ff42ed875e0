import { useEffectEvent, useLayoutEffect } from 'react';
import { isAltCharacter } from './is-typing.ts';
import { typeInto } from './type-into.ts';

const EDITING_KEYS: readonly string[] = ['Backspace', 'Delete', 'Home', 'End', 'ArrowLeft', 'ArrowRight'];

/** Records keys while the code of a dialog loads, and types them into its first text field. */
export function TypedAhead({ onCancel }: { readonly onCancel: (() => void) | undefined }) {
  const cancel = useEffectEvent(() => onCancel?.());
  const isCancelable = onCancel !== undefined;
  useLayoutEffect(() => {
    let keys: string[] = [];
    const abandon = (): void => {
      keys = [];
      cancel();
    };
    // The second press of a double click belongs to the button that opened the dialog.
    const onPress = ({ detail }: MouseEvent): void => {
      if (detail < 2) abandon();
    };
    const onKey = (event: KeyboardEvent) => {
      const { key } = event;
      const ctrl = event.ctrlKey || event.metaKey;
      if (key === 'Escape' && isCancelable) event.stopPropagation();
      if (key === 'Escape' || (key === 'k' && ctrl)) return abandon();
      // No key is meant for the page behind the dialog.
      event.stopPropagation();
      if (event.isComposing) return;
      const isPlain = !(ctrl || event.altKey) || isAltCharacter(event);
      if (ctrl && key.toLowerCase() === 'a') keys.push('SelectAll');
      else if (isPlain && (key.length === 1 || EDITING_KEYS.includes(key))) keys.push(key);
      else if (!(ctrl && key === 's') && key !== 'Enter') return;
      event.preventDefault();
    };
    addEventListener('keydown', onKey, true);
    addEventListener('mousedown', onPress, true);
    return () => {
      removeEventListener('mousedown', onPress, true);
      removeEventListener('keydown', onKey, true);
      // Use a microtask, which runs after the dialog has set the focus but before the next key event.
      if (keys.length > 0) queueMicrotask(() => replay(keys));
    };
  }, [isCancelable]);
  return null;
}

function replay(keys: readonly string[]): void {
  const field = document.activeElement;
  if (field instanceof HTMLInputElement && field.type === 'number') {
    // Such a field has no caret that a script could move.
    const digits = keys.join('');
    if (/^\d+$/.test(digits)) typeInto(field, digits);
    return;
  }
  if (!(field instanceof HTMLTextAreaElement || (field instanceof HTMLInputElement && field.type === 'text')))
    return;
  if (field.selectionStart === field.selectionEnd) applyKey(field, 'End');
  for (const key of keys) applyKey(field, key);
}

function applyKey(field: HTMLInputElement | HTMLTextAreaElement, key: string): void {
  const { value } = field;
  const start = field.selectionStart ?? 0;
  const end = field.selectionEnd ?? 0;
  const left = start === end ? Math.max(0, start - 1) : start;
  const right = start === end ? end + 1 : end;
  const replace = (from: number, to: number, text: string): void => {
    const tail = value.slice(to);
    typeInto(field, value.slice(0, from) + text + tail);
    field.setSelectionRange(field.value.length - tail.length, field.value.length - tail.length);
  };
  const caret = { Home: 0, End: value.length, ArrowLeft: left, ArrowRight: right }[key];
  if (caret !== undefined) field.setSelectionRange(caret, caret);
  else if (key === 'SelectAll') field.select();
  else if (key === 'Backspace') replace(left, end, '');
  else if (key === 'Delete') replace(start, right, '');
  else replace(start, end, key);
}
