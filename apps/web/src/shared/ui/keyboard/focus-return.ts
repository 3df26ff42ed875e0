import { type RefObject, useLayoutEffect, useState } from 'react';
import { isFocusLost, parkFocus } from './keep-focus.ts';

/** The elements to which each open dialog or popup returns the focus, best first. */
const returns = new WeakMap<Element, readonly HTMLElement[]>();

/**
 * Returns the focus to where it was once a dialog or popup is unmounted. Browsers do that only for a dialog that is
 * closed while it is still in the document. `opener` is for browsers that do not focus a clicked button.
 */
export function useFocusReturn(overlay: RefObject<HTMLElement | null>, opener?: HTMLElement | null): void {
  // Read the focus while rendering, because `autoFocus` moves it before any effect runs.
  const [targets] = useState(() => targetsFrom(opener ?? document.activeElement));
  useLayoutEffect(() => {
    if (overlay.current !== null) returns.set(overlay.current, targets);
    // The microtask runs after the overlay is removed, and before the next key event.
    return () => queueMicrotask(() => restore(targets));
  }, [overlay, targets]);
}

/**
 * Lets an element stand in for the focused one, so that a dialog that opens meanwhile returns the focus there.
 * Returns a function that returns the focus at once, unless something else has taken it.
 */
export function inheritFocusReturn(element: Element): () => void {
  const targets = targetsFrom(document.activeElement);
  returns.set(element, targets);
  return () => restore(targets);
}

/** Lists fallbacks too: the focused element may be a row that gets deleted, or an item of a menu that closes. */
function targetsFrom(focused: Element | null): readonly HTMLElement[] {
  const targets: HTMLElement[] = [];
  for (let at = focused; at !== null && at !== document.body; at = at.parentElement) {
    const inherited = returns.get(at);
    if (at instanceof HTMLElement && (at === focused || at.hasAttribute('tabindex'))) targets.push(at);
    if (inherited !== undefined) return [...targets, ...inherited];
  }
  return targets;
}

/** Leaves the focus alone if something else has taken it, such as the next dialog. */
function restore(targets: readonly HTMLElement[]): void {
  for (const target of targets) {
    if (!isFocusLost()) return;
    if (target.isConnected) target.focus({ preventScroll: true });
  }
  if (document.activeElement === document.body) parkFocus(document.querySelector('main'));
}
