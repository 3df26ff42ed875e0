/** Longest wait, ms. A hidden tab paints nothing. */
const WAIT_MS_MAX = 100;

/** Resolves after the next frame, so that the work which follows does not delay it. */
export function nextPaint(): Promise<void> {
  return new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
    setTimeout(resolve, WAIT_MS_MAX);
  });
}
