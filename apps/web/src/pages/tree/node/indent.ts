import { typeInto } from '../../../shared/ui/keyboard/type-into.ts';

/** Returns what one level of indentation is in a text: a tab, four blanks or, by default, two. */
export function indentUnitOf(text: string): string {
  const first = /^(\t| +)\s*?\S/m.exec(text.slice(0, 65_536))?.[1];
  return first === '\t' || first === '    ' ? first : '  ';
}

/** Makes Tab indent in a text area, and Shift Tab outdent. A selection is indented line by line. */
export function indentOnTab(event: KeyboardEvent): void {
  const { key, shiftKey } = event;
  const area = event.target as HTMLTextAreaElement;
  if (key !== 'Tab' || area.readOnly || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  const { value, selectionStart: start, selectionEnd: end } = area;
  const unit = indentUnitOf(value);
  const isInsert = start === end && !shiftKey;
  const from = isInsert ? start : value.slice(0, start).lastIndexOf('\n') + 1;
  const lines = value.slice(from, end);
  const outdent = new RegExp(`^(\\t| {1,${unit.length}})`, 'gm');
  const next = isInsert ? unit : shiftKey ? lines.replace(outdent, '') : lines.replace(/^(?=.)/gm, unit);
  if (next === lines) return;
  area.setSelectionRange(from, end);
  // Unlike setting the value, this command keeps the browser's undo history.
  if (!document.execCommand('insertText', false, next))
    typeInto(area, value.slice(0, from) + next + value.slice(end));
  area.setSelectionRange(start === end ? from + next.length : from, from + next.length);
}
