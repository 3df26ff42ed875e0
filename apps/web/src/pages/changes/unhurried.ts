/** Pause between two runs, as a multiple of the last run's duration. */
const PAUSE = 4;

/**
 * Throttles a slow action that is requested often, such as reading a long log while a job writes to it. The action
 * never runs twice at the same time, and there is a pause after each run. It always runs once more after the last
 * request.
 */
export function unhurried(act: () => Promise<unknown>): () => void {
  let isBusy = false;
  let isWanted = false;
  const run = async (): Promise<void> => {
    isBusy = true;
    isWanted = false;
    const startedAt = performance.now();
    await act().catch(() => undefined);
    const tookMs = performance.now() - startedAt;
    setTimeout(() => {
      isBusy = false;
      if (isWanted) void run();
    }, PAUSE * tookMs);
  };
  return () => {
    isWanted = true;
    if (!isBusy) void run();
  };
}
