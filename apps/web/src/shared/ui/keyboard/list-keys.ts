import { type RefObject, useEffect } from 'react';
import { isTyping } from './is-typing.ts';
import { allowsLetterShortcuts } from './letter-keys.ts';

/** Attribute that marks a button as a list row, so that the arrow keys can focus it. */
export const ROW_MARK = { 'data-list-row': '' } as const;

/**
 * Moves through the rows of a list page with the arrow keys, from anywhere on the page. `/` focuses the search field.
 * Enter needs no handler, because each row is a button.
 */
export function useListKeys(
  list: RefObject<HTMLElement | null>,
  search?: RefObject<HTMLInputElement | null>,
): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { key, target } = event;
      if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.metaKey || event.altKey)
        return;
      if (document.querySelector('dialog[open], [role="menu"]') !== null) return;
      const isInSearch = target === search?.current;
      if (!isInSearch && isTyping(target)) return;
      if (key === '/' && !isInSearch && allowsLetterShortcuts(target)) {
        search?.current?.focus();
        search?.current?.select();
      } else if (scrollsItself(target)) return;
      else if (key === 'ArrowDown') focusNext(list.current, 1);
      else if (key === 'ArrowUp' && !isInSearch) focusNext(list.current, -1);
      else return;
      event.preventDefault();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [search, list]);
}

/** Returns whether the focused element needs the arrow keys for scrolling, as a long details pane does. */
function scrollsItself(target: EventTarget | null): boolean {
  const part = target instanceof Element ? target.closest('[tabindex="0"]') : null;
  return part !== null && part.querySelector('[data-list-row]') === null;
}

function focusNext(list: HTMLElement | null, step: 1 | -1): void {
  const rows = [...(list?.querySelectorAll<HTMLElement>('[data-list-row]') ?? [])];
  const from = document.activeElement;
  if (from === null || !list?.contains(from)) {
    rows[0]?.focus();
    return;
  }
  // Use document order, because the focused element may not be a row. It could be a group heading, for example.
  const wanted = step > 0 ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
  const others = rows.filter((row) => (from.compareDocumentPosition(row) & wanted) !== 0);
  others.at(step > 0 ? 0 : -1)?.focus();
}
