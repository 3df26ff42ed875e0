import { addAbortListener } from 'node:events';

/** Rejects as soon as `signal` aborts. A route that runs in this process takes no signal. */
export async function untilStopped<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  const { promise, reject } = Promise.withResolvers<never>();
  using _listener = addAbortListener(signal, () => reject(signal.reason));
  // The timers of such a route do not keep the process alive, which would otherwise exit with 0.
  using _timer = setInterval(() => undefined, 60_000);
  return await Promise.race([work, promise]);
}
