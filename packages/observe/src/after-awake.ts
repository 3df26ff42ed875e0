/** If a timer is late by more than this many ms, assume that the process was paused, for example by a laptop sleep. */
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
