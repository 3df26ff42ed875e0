import { isTypedArray } from 'node:util/types';
import { AddWatchMode, ErrorCode } from '@vivarium/jute';
import { ZooKeeperError } from './zookeeper-error.ts';

const SLASH = 0x2f;
const DOT = 0x2e;
const LEAST_INT = -(2 ** 31);
const GREATEST_INT = 2 ** 31 - 1;

/**
 * Returns true for characters that a node name must not contain: control characters, surrogates, and Unicode's private
 * use and "Specials" ranges. Source: Apache's PathUtils.
 */
function isForbidden(unit: number): boolean {
  return (
    unit <= 0x1f || (unit >= 0x7f && unit <= 0x9f) || (unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0
  );
}

/**
 * Explains why `path` is not a valid znode path and what to write instead; null when it is valid. The path of a
 * sequential node may end in "/": its name is then only the number.
 */
export function pathFault(path: unknown, sequential = false): string | null {
  if (typeof path !== 'string') return 'A path must be a string, such as "/a/b".';
  if (path.charCodeAt(0) !== SLASH) return 'A path must start with "/", as in "/a/b".';
  const { length } = path;
  if (length === 1) return null;
  let start = 1;
  for (let at = 1; at <= length; at++) {
    const unit = at === length ? SLASH : path.charCodeAt(at);
    if (unit === SLASH) {
      const fault = at === length && sequential ? null : nameFault(path, start, at);
      if (fault !== null) return fault;
      start = at + 1;
    } else if (isForbidden(unit)) {
      const code = unit.toString(16).toUpperCase().padStart(4, '0');
      return `The character U+${code} at index ${at} is not allowed in a path. Remove it.`;
    }
  }
  return null;
}

function nameFault(path: string, start: number, end: number): string | null {
  const length = end - start;
  if (length === 0) {
    return end === path.length
      ? 'A path must not end with "/". Remove the trailing slash.'
      : `The path has an empty name at index ${end}. Use a single "/" between names.`;
  }
  if (length > 2 || path.charCodeAt(start) !== DOT) return null;
  if (length === 2 && path.charCodeAt(start + 1) !== DOT) return null;
  return '"." and ".." are not allowed in a path. Use an absolute path.';
}

/** Returns an error message if `path` is "/", otherwise null. Keeps a client from deleting its chroot node. */
export function rootFault(path: string): string | null {
  return path === '/' ? 'The root cannot be deleted. Specify a znode below it.' : null;
}

/** Explains why `version` is not a valid version; null when it is valid. */
export function versionFault(version: number): string | null {
  const fits = Number.isInteger(version) && version >= LEAST_INT && version <= GREATEST_INT;
  return fits ? null : `${version} is not a valid version. Use an integer, or -1 for any.`;
}

/** Explains why `data` cannot be the value of a znode; null when it can. */
export function dataFault(data: unknown): string | null {
  // Do not use `instanceof`, which fails for the buffers of another realm, as in Jest.
  const isBytes = Array.isArray(data) ? data.every(Number.isInteger) : isTypedArray(data);
  if (isBytes || data === null || typeof data === 'string') return null;
  return 'The value must be a string, a Uint8Array or null, with any options after it. Use JSON.stringify(value) for other types.';
}

/** Explains why `mode` and `watch` are not the mode and the callback of a persistent watch; null when they are. */
export function watchFault(mode: string, watch: unknown): string | null {
  if (!Object.hasOwn(AddWatchMode, mode))
    return 'The second argument must be "persistent" or "persistentRecursive".';
  return typeof watch === 'function'
    ? null
    : 'The third argument must be a function. Use addWatch(path, mode) to read the events in a loop.';
}

/** Creates the error for a request with invalid arguments, which is rejected before it is sent. */
export function badArguments(path: unknown, words: string): ZooKeeperError {
  return new ZooKeeperError(ErrorCode.badArguments, typeof path === 'string' ? path : null, false, words);
}
