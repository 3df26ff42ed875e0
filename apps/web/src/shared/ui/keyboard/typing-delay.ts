/** Keys that move through a list, and repeat while they are held. */
const MOVING_KEY = /^(Arrow|Page)/;
/** Changes of a text field that arrive all at once. */
const NOT_TYPED = /^(insertFrom|insertReplacement|deleteByCut|history)/;

let keystrokeAtMs = Number.NEGATIVE_INFINITY;

function noteInput(event: Event): void {
  const isTyped = event instanceof InputEvent && !NOT_TYPED.test(event.inputType);
  keystrokeAtMs = isTyped ? performance.now() : Number.NEGATIVE_INFINITY;
}

function noteKey({ key }: KeyboardEvent): void {
  if (MOVING_KEY.test(key)) keystrokeAtMs = performance.now();
}

globalThis.addEventListener?.('input', noteInput, true);
globalThis.addEventListener?.('keydown', noteKey, true);

/** Returns how long to wait until typing has paused for `pauseMs`. After a click or a paste, that is 0. */
export function getTypingDelay(pauseMs: number): number {
  return Math.max(0, keystrokeAtMs + pauseMs - performance.now());
}
