/** If a timer fires more than this late, the process was paused, for example while a laptop slept. */
const PAUSED_MS = 500;

/**
 * Like `setTimeout`, but restarts the timer if the process was paused. Otherwise a timeout could fire although the
 * reply arrived during the pause and has not been read yet.
 *
 * @returns a function that stops the timer
 */
export function afterAwake(ms: number, call: () => void): () => void {
  let timer: NodeJS.Timeout;
  const start = (): void => {
    const dueMs = performance.now() + ms;
    timer = setTimeout(() => {
      if (performance.now() - dueMs > PAUSED_MS) start();
      else call();
    }, ms);
  };
  start();
  return () => clearTimeout(timer);
}
