import type { KeyboardEvent } from 'react';

/** Moves the focus among the enabled buttons of a menu or a tab list, with wrap-around. Returns the focused one. */
export function focusByArrow(event: KeyboardEvent, back: string, forth: string): HTMLElement | undefined {
  const all = [...event.currentTarget.querySelectorAll<HTMLElement>('button:not(:disabled)')];
  const index = all.indexOf(event.target as HTMLElement);
  const to = { [back]: Math.max(index, 0) - 1, [forth]: index + 1, Home: 0, End: -1 }[event.key];
  if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return undefined;
  event.preventDefault();
  const next = all.at(to % all.length);
  next?.focus();
  return next;
}
