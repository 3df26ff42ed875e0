import { useEffect, useRef } from 'react';
import { createStore, useStore } from '../../store.ts';
import { isFocusLost } from './keep-focus.ts';

const TABLE = '[data-sheet] table';
/** Excludes the plain text area, which the code editor does not replace while it has the focus. */
const EDITOR = '#editor:not(textarea)';
const TAB = '[data-pane-stop] [role=tab][aria-selected=true]';

/** The pending `focusAfter` call. */
const request = createStore<{ readonly hasNavigated: boolean } | null>(null);

/** Focuses the table or editor that a navigation opens, unless the user clicks or focuses something else first. */
export async function focusAfter(navigation: Promise<unknown>): Promise<void> {
  const pending = { hasNavigated: false };
  const cancel = (): void => request.set(null);
  request.set(pending);
  addEventListener('pointerdown', cancel, { capture: true, once: true });
  // A closing dialog first returns the focus to the previous znode, which must not receive the next keys.
  await new Promise((resolve) => setTimeout(resolve));
  const focused = document.activeElement;
  if (request.get() === pending && focused instanceof HTMLElement && !focused.closest('dialog'))
    focused.blur();
  try {
    await navigation;
  } finally {
    removeEventListener('pointerdown', cancel, { capture: true });
    if (request.get() === pending) request.set({ hasNavigated: true });
  }
}

/** Serves `focusAfter`, and restores the focus when any other navigation removes the focused element. */
export function useNavigationFocus(location: string): void {
  const requested = useStore(request, (state) => state);
  const previous = useRef(location);
  const stop = useRef<(() => void) | null>(null);
  useEffect(() => {
    const hasMoved = previous.current !== location;
    previous.current = location;
    if (requested === null && !hasMoved) return;
    stop.current?.();
    if (requested === null) stop.current = focusWhenLoaded(TABLE, '#tree');
    else if (requested.hasNavigated) {
      // On a touch screen, focusing the editor would open the keyboard over the value.
      const isTouch = matchMedia('(pointer: coarse)').matches;
      stop.current = focusWhenLoaded(isTouch ? TABLE : `${TABLE}, ${EDITOR}`, TAB);
      request.set(null);
    }
  }, [location, requested]);
  useEffect(() => () => stop.current?.(), []);
}

/**
 * Focuses `target` once it exists, and `fallback` until then. Never takes the focus from another element.
 * Returns a function that stops waiting.
 */
function focusWhenLoaded(target: string, fallback: string): () => void {
  const listeners = new AbortController();
  const observer = new MutationObserver(update);
  let focused: HTMLElement | null = null;
  function stop(): void {
    listeners.abort();
    observer.disconnect();
  }
  function update(): void {
    const isAvailable = isFocusLost() || document.activeElement === focused;
    const loaded = document.querySelector<HTMLElement>(target);
    focused = loaded ?? document.querySelector<HTMLElement>(fallback);
    if (isAvailable) focused?.focus({ preventScroll: true });
    if (!isAvailable || loaded !== null) stop();
  }
  const options = { capture: true, signal: listeners.signal };
  addEventListener('pointerdown', stop, options);
  document.getElementById('tree')?.addEventListener('keydown', stop, options);
  observer.observe(document.body, { childList: true, subtree: true });
  update();
  return stop;
}
