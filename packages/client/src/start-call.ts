import { AbortableCall, Call, type CallShape } from './call.ts';
import type { WatchRegistration } from './machine/request.ts';
import type { SessionDriver } from './session-driver.ts';

/** Creates a request, passes it to `hand`, and returns its result. If `signal` aborts, the driver abandons it. */
export function startCall<T>(
  driver: SessionDriver,
  shape: CallShape<T>,
  path: string | null,
  body: unknown,
  watch: WatchRegistration | null,
  deadlineAtMs: number,
  signal: AbortSignal | undefined,
  hand: (request: Call) => void,
): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    if (signal?.aborted === true) {
      reject(signal.reason);
      return;
    }
    if (signal === undefined) {
      hand(new Call<T>(shape, path, body, watch, deadlineAtMs, resolve) as Call);
      return;
    }
    const request = new AbortableCall<T>(shape, path, body, watch, deadlineAtMs, resolve) as AbortableCall;
    request.heed(signal, () => {
      driver.step({ type: 'abandon', request });
      request.fail(driver.turn, signal.reason);
    });
    hand(request);
  });
}
