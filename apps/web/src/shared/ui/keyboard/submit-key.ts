import type { KeyboardEvent as ReactKeyboardEvent } from 'react';

/**
 * Presses the main button of a form or dialog on Ctrl Enter, and on Enter in a field that confirms by a typed name
 * (`data-confirms`). With Shift, Ctrl Enter presses the button that is marked `data-again`, if there is one.
 */
export function submitOnKey(event: KeyboardEvent, scope: HTMLElement): void {
  const { target } = event;
  if (event.key !== 'Enter' || event.defaultPrevented || event.isComposing) return;
  const isConfirming = target instanceof Element && target.matches('[data-confirms]');
  if (!event.ctrlKey && !event.metaKey && !isConfirming) return;
  event.preventDefault();
  // A key that is held down must not confirm the step that it has just opened.
  if (event.repeat) return;
  const last = (selector: string): HTMLButtonElement | undefined =>
    [...scope.querySelectorAll<HTMLButtonElement>(selector)].at(-1);
  const isForm = scope instanceof HTMLFormElement;
  const main = last(isForm ? 'button[type=submit]' : 'button[type=submit], button[data-main]');
  const button = (event.shiftKey ? last('button[data-again]') : undefined) ?? main;
  if (button !== undefined) button.click();
  else if (isForm) scope.requestSubmit();
}

/** `submitOnKey` as the key handler of a form or dialog. */
export function onSubmitKey(event: ReactKeyboardEvent<HTMLElement>): void {
  submitOnKey(event.nativeEvent, event.currentTarget);
}
