/**
 * Consumers claim queue items under a znode whose path is the queue's path plus one of these suffixes. The list has our
 * client's suffix and those commonly used with Curator.
 */
export const CLAIM_SUFFIXES = ['-claims', '-locks', '-lock'] as const;

/**
 * Whether this is the znode where idle consumers of our client's `WorkQueue` wait. That znode looks like a lock, but is
 * part of the queue.
 */
export function isIdleLine(path: string): boolean {
  return path.endsWith('-claims/idle');
}
