/**
 * Suffixes of the znode under which consumers claim queue items; its path is the queue's path plus the suffix. The list
 * has our client's suffix and those commonly used with Curator.
 */
export const CLAIM_SUFFIXES = ['-claims', '-locks', '-lock'] as const;

/** Whether idle consumers of our client's `WorkQueue` wait at this path. It looks like a lock, but is part of the queue. */
export function isIdleLine(path: string): boolean {
  return path.endsWith('-claims/idle');
}
