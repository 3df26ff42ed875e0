/**
 * The position in a field's text that the user has chosen without seeing that text.
 * - `selection`: none, so the field's own selection applies. It is `cleared` if the first key was Backspace or Delete.
 * - `lineStart`, `lineEnd`: an end of the caret's line, which is known only for a text of one line.
 * - `unknown`: one that depends on the text, such as that after an arrow key.
 */
type TypedPlace = 'selection' | 'cleared' | 'all' | 'start' | 'end' | 'lineStart' | 'lineEnd' | 'unknown';

/** An edit that was typed before its field was there. */
export interface TypedText {
  readonly isEdit: boolean;
  readonly text: string;
  readonly place: TypedPlace;
  /** Number of characters that Backspace has removed from the end of the field's own text. */
  readonly erased: number;
  /** Set if a key has chosen another place, and nothing was typed since. */
  readonly nextPlace?: TypedPlace | undefined;
}

export const NOTHING_TYPED: TypedText = { isEdit: false, text: '', place: 'selection', erased: 0 };

type Key = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;

const isAtEnd = (place: TypedPlace): boolean => place === 'end' || place === 'lineEnd';

/** Follows a key. `caret` is the offset in the typed text, or null while a part of that is selected. */
export function withKey(typed: TypedText, event: Key, caret: number | null): TypedText {
  const { key, ctrlKey, metaKey, altKey } = event;
  if ((ctrlKey || metaKey) && !altKey && key.toLowerCase() === 'a') return { ...typed, nextPlace: 'all' };
  if (key === 'Backspace' || key === 'Delete') return withErasing(typed, event, caret);
  return /^(Arrow|Home|End|Page)/.test(key)
    ? { ...typed, nextPlace: placeAfter(typed, event, caret) }
    : typed;
}

export function withText({ place, erased, nextPlace }: TypedText, text: string): TypedText {
  return { isEdit: true, text, place: nextPlace ?? place, erased };
}

/** Follows an undo, which may have brought back text that the edit had replaced. */
export function withUndo(text: string): TypedText {
  return text === '' ? NOTHING_TYPED : { ...NOTHING_TYPED, isEdit: true, text, place: 'unknown' };
}

function withErasing(
  typed: TypedText,
  { key, ctrlKey, metaKey, altKey }: Key,
  caret: number | null,
): TypedText {
  const next = withText(typed, typed.text);
  const { text, place, erased } = next;
  const isBeyondText = caret === (key === 'Backspace' ? 0 : text.length);
  if (!isBeyondText || place === 'all' || (isAtEnd(place) && key === 'Delete')) return next;
  if (place === 'selection' && !typed.isEdit) return { ...next, place: 'cleared' };
  const isOneCharacter = !ctrlKey && !metaKey && !altKey;
  return isAtEnd(place) && isOneCharacter ? { ...next, erased: erased + 1 } : { ...next, place: 'unknown' };
}

/** Returns undefined if the caret stays within the typed text, where the browser moves it. */
function placeAfter(typed: TypedText, event: Key, caret: number | null): TypedPlace | undefined {
  const { isEdit, text, place, nextPlace } = typed;
  const { key, altKey } = event;
  const hasModifier = event.ctrlKey || event.metaKey;
  // Shift would select a part of the unseen text.
  if (!isEdit && event.shiftKey) return 'unknown';
  if (!isEdit && key === 'End') return hasModifier ? 'end' : 'lineEnd';
  if (!isEdit && key === 'Home') return hasModifier ? 'start' : 'lineStart';
  if (!isEdit) return 'unknown';
  if (place === 'all' || (key === 'End' && isAtEnd(place))) return undefined;
  if (hasModifier || altKey || nextPlace !== undefined || caret === null) return 'unknown';
  const isInside = key === 'ArrowLeft' ? caret > 0 : key === 'ArrowRight' && caret < text.length;
  return isInside ? undefined : 'unknown';
}

type Range = readonly [start: number, end: number];

/**
 * Returns a field's text with the edit, and the offset after the edit; null if its position would be a guess.
 * @param selection the field's own selection; null if the user could not know it
 */
export function applyTyped(
  value: string,
  selection: Range | null,
  typed: Omit<TypedText, 'isEdit'>,
): { readonly value: string; readonly caret: number } | null {
  const range = findRange(value, selection, typed);
  if (range === null) return null;
  const before = value.slice(0, range[0]) + typed.text;
  return { value: before + value.slice(range[1]), caret: before.length };
}

function findRange(
  value: string,
  selection: Range | null,
  { place, erased }: Omit<TypedText, 'isEdit'>,
): Range | null {
  if (place === 'unknown') return null;
  if (place === 'all' || value === '') return [0, value.length];
  if (place === 'selection') return selection;
  if (place === 'cleared') return selection?.[0] === selection?.[1] ? null : selection;
  if (place.startsWith('line') && value.includes('\n')) return null;
  if (!isAtEnd(place)) return [0, 0];
  const kept = erased === 0 ? value : [...value].slice(0, -erased).join('');
  return [kept.length, value.length];
}
