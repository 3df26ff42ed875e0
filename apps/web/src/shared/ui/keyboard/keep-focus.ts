/** Marks a container that has the focus only because no control has it. */
const PARKED = 'data-focus-parked';

/** Whether no control has the focus, so that one may take it. */
export function isFocusLost(): boolean {
  const focused = document.activeElement;
  return focused === null || focused === document.body || focused.hasAttribute(PARKED);
}

/** Focuses a container, so that Tab continues inside it. Returns whether it took the focus. */
export function parkFocus(container: HTMLElement | null): boolean {
  if (container === null) return false;
  if (container.hasAttribute('tabindex')) {
    container.focus({ preventScroll: true });
    return document.activeElement === container;
  }
  const listening = new AbortController();
  const release = (): void => {
    listening.abort();
    container.removeAttribute(PARKED);
    container.removeAttribute('tabindex');
  };
  container.setAttribute(PARKED, '');
  container.tabIndex = -1;
  container.focus({ preventScroll: true });
  // A container that stayed focusable would take the focus of each click inside it.
  for (const type of ['blur', 'pointerdown'])
    container.addEventListener(type, release, { signal: listening.signal });
  if (document.activeElement !== container) release();
  return document.activeElement === container;
}

/**
 * Keeps the focus nearby when the focused control is removed or disabled, as a button often is by its own action.
 * Browsers move it to the body then. Returns a function that ends this.
 */
export function keepFocus(): () => void {
  let control: Element | null = null;
  let ancestors: HTMLElement[] = [];
  const rescue = (): void => {
    if (control === null || (control.isConnected && !control.matches(':disabled'))) return;
    if (document.activeElement !== document.body && document.activeElement !== control) return;
    ancestors.some((each) => each.isConnected && parkFocus(each));
  };
  // Removal changes an element's size to zero, which spares observing the whole document.
  const removal = new ResizeObserver(() => requestAnimationFrame(rescue));
  const disabling = new MutationObserver(() => requestAnimationFrame(rescue));
  const follow = ({ target }: FocusEvent): void => {
    removal.disconnect();
    disabling.disconnect();
    if (!(target instanceof Element)) return;
    control = target;
    ancestors = [];
    for (let at = target.parentElement; at !== null && at !== document.body; at = at.parentElement)
      ancestors.push(at);
    removal.observe(target);
    disabling.observe(target, { attributeFilter: ['disabled'] });
  };
  document.addEventListener('focusin', follow);
  return () => {
    document.removeEventListener('focusin', follow);
    removal.disconnect();
    disabling.disconnect();
  };
}
