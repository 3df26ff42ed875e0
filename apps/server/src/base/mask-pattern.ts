// A mask is the top of a subtree. A segment that is exactly `*` matches any one name, so `/config/*` covers the children
// of /config and everything below them, but not /config itself.
import { isWithin } from '@vivarium/jute';

export const namesOf = (path: string): string[] => (path === '/' ? [] : path.slice(1).split('/'));

/** Returns the part of `mask` that lies below `path`: `/` if it covers `path`, and null if the two do not overlap. */
function maskBelow(path: string, mask: string): string | null {
  const [names, patterns] = [namesOf(path), namesOf(mask)];
  const overlaps = patterns.every(
    (pattern, at) => at >= names.length || pattern === '*' || pattern === names[at],
  );
  return overlaps ? `/${patterns.slice(names.length).join('/')}` : null;
}

export function isCoveredBy(path: string, mask: string): boolean {
  return mask.includes('*') ? maskBelow(path, mask) === '/' : isWithin(path, mask);
}

/** Whether the subtree at `path` can contain a znode that the mask covers. */
export function overlapsMask(path: string, mask: string): boolean {
  return maskBelow(path, mask) !== null;
}

/** Like `seenFrom`, for a mask. */
export function maskSeenFrom(root: string, mask: string): string[] {
  const below = maskBelow(root || '/', mask);
  return below === null ? [] : [below];
}

/** Like `protectedBelow`, for a mask. */
export function maskedBelow(chroot: string, mask: string): string[] {
  return [...new Set([mask, ...maskSeenFrom(chroot, mask)])];
}
