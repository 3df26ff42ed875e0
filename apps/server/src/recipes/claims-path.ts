/**
 * Consumers claim queue items under a znode named like the queue plus one of these suffixes: our client's, and those
 * commonly used with Curator.
 */
export const CLAIM_SUFFIXES = ['-claims', '-locks', '-lock'] as const;

/** Whether idle consumers of our client's `WorkQueue` wait at this path. It looks like a lock, but is part of the queue. */
export function isIdleLine(path: string): boolean {
  return path.endsWith('-claims/idle');
}
