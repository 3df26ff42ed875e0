import { isWithin } from '@vivarium/jute';

/**
 * Converts the top of a subtree to a path relative to the chroot `root`. Returns a list with that one path, or an empty
 * list if the subtree lies entirely outside the chroot.
 */
export function seenFrom(root: string, top: string): string[] {
  if (root === '/') return [top];
  if (isWithin(root, top)) return ['/'];
  return isWithin(top, root) ? [top.slice(root.length)] : [];
}

/**
 * Returns the paths to protect. The dashboard uses paths relative to the chroot. A configured path could be meant
 * as relative or as absolute, so it is returned both as written and as seen from the chroot.
 */
export function protectedBelow(chroot: string, paths: readonly string[]): string[] {
  return [...new Set([...paths, ...paths.flatMap((path) => seenFrom(chroot || '/', path))])];
}
