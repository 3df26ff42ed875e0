// Replacing an element between the press and the release of a button drops the click. Replacing a field while an input
// method composes in it leaves the Latin letters of the composition behind.

let isPressing = false;
let isComposing = false;
const waiting = new Set<() => void>();

function resume(): void {
  if (isPressing || isComposing) return;
  for (const run of [...waiting]) if (waiting.delete(run)) run();
}

/** Follows presses and compositions. Returns a function that ends this. */
export function followInput(): () => void {
  const listening = new AbortController();
  const on = (types: readonly string[], listener: (event: Event) => void): void => {
    for (const type of types) addEventListener(type, listener, { capture: true, signal: listening.signal });
  };
  // The click and the composed text follow these events in the same task.
  const resumeSoon = (): void => void (waiting.size > 0 && setTimeout(resume));
  on(['mousedown'], () => (isPressing = true));
  on(['compositionstart'], () => (isComposing = true));
  // A native menu or a drag takes the release, so any later input ends the press too.
  on(['mouseup', 'mousemove', 'contextmenu', 'dragend', 'keydown'], (event) => {
    if (event.type === 'mousemove' && (event as MouseEvent).buttons !== 0) return;
    isPressing = false;
    resumeSoon();
  });
  on(['compositionend', 'focusout'], () => {
    isComposing = false;
    resumeSoon();
  });
  return () => listening.abort();
}

/** Runs `run` at once, or else when the present press or composition has ended. */
export function whenInputPauses(run: () => void): void {
  if (isPressing || isComposing) waiting.add(run);
  else run();
}
