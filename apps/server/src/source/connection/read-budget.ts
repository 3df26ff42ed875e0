import { setTimeout as delay } from 'node:timers/promises';

/** Burst allowance, ms: reads may run this far ahead of the rate limit, so that a single click is not delayed. */
const AHEAD_MS = 1_000;

/**
 * Returns a rate limiter for `ZooKeeperOptions.beforeRead` that delays reads beyond `perSecond`. All clients of an
 * ensemble share it: pages, jobs and shells.
 */
export function readBudget(
  perSecond: number,
  nowMs = () => performance.now(),
): () => Promise<void> | undefined {
  /** Time at which all reads so far would be finished if they ran at a rate of exactly `perSecond`. */
  let spentMs = Number.NEGATIVE_INFINITY;
  return () => {
    const now = nowMs();
    spentMs = Math.max(spentMs, now) + 1_000 / perSecond;
    const waitMs = spentMs - now - AHEAD_MS;
    return waitMs <= 0 ? undefined : delay(waitMs);
  };
}
