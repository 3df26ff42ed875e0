import type { KeyboardEvent } from 'react';

/** Longest pause between two keys of one text, ms. */
const TYPING_MS = 1_500;

const typedAtMs = new WeakMap<Element, number>();

/** Keeps a blank or Enter from pressing a button while the user types a text, unaware that the button has the focus. */
export function ignoreStrayTyping(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget: button, timeStamp } = event;
  if (event.ctrlKey || event.metaKey) return;
  if (key === ' ' || key === 'Enter') {
    if (timeStamp - (typedAtMs.get(button) ?? Number.NEGATIVE_INFINITY) > TYPING_MS) return;
    event.preventDefault();
  } else if (key.length > 1) return;
  typedAtMs.set(button, timeStamp);
}
