import { protectedBelow } from '../../base/chroot.ts';

/** Path of ZooKeeper's own nodes: quotas and configuration. */
export const ALWAYS_PROTECTED = '/zookeeper';

/** Returns the protected paths of a connection, relative to its chroot: ZooKeeper's, the `declared` ones and `others`. */
export function protectedPaths(
  chroot: string,
  declared: readonly string[],
  others: readonly string[],
): string[] {
  return [...new Set([...protectedBelow(chroot, [ALWAYS_PROTECTED, ...declared]), ...others])];
}
