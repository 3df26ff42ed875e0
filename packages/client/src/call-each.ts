/** Calls each listener with `value`. Their exceptions go to `onError`, so that the other listeners are still called. */
export function callEach<T>(
  listeners: Iterable<(value: T) => void>,
  value: T,
  onError: (error: unknown) => void,
): void {
  for (const listener of [...listeners]) {
    try {
      listener(value);
    } catch (error) {
      onError(error);
    }
  }
}

/** Rethrows a listener's exception as an uncaught one, outside the client's own call stack. */
export function surface(error: unknown): void {
  queueMicrotask(() => {
    throw error;
  });
}
