import { setTimeout as delay } from 'node:timers/promises';

/** Long enough for a JVM to start on a very busy machine, and shorter than the time limit of a test. */
const PATIENCE_MS = 280_000;
const SHORTEST_PAUSE_MS = 10;
const LONGEST_PAUSE_MS = 1_000;

/**
 * Polls `read` and resolves with its first truthy result. An error of `read` ends the wait. Each pause is a tenth of
 * the time waited so far, so that short waits end promptly and long ones use little CPU time.
 */
export async function until<T>(
  what: string,
  read: () => T | Promise<T>,
  patienceMs = PATIENCE_MS,
): Promise<Exclude<NonNullable<T>, false>> {
  const startMs = performance.now();
  for (;;) {
    const found = await read();
    if (found) return found as Exclude<NonNullable<T>, false>;
    const waitedMs = performance.now() - startMs;
    if (waitedMs > patienceMs) throw new Error(`not within ${patienceMs / 1_000} s: ${what}`);
    await delay(Math.min(Math.max(waitedMs / 10, SHORTEST_PAUSE_MS), LONGEST_PAUSE_MS));
  }
}
