// Path syntax and sequence numbers. Source: Apache's PathUtils and PrepRequestProcessor.

const SLASH = 0x2f;
const DOT = 0x2e;
const SUFFIX_DIGITS = 10;

/**
 * True for characters that no path may contain: control characters, surrogates, and Unicode's Private Use and Specials
 * ranges. NUL is reported with an error message of its own.
 */
function isForbidden(unit: number): boolean {
  if (unit <= 0x1f) return true;
  if (unit < 0x7f) return false;
  return unit <= 0x9f || (unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0;
}

/** Checks the path component [start, end). Returns the reason if it is not a valid name, otherwise null. */
function checkComponent(path: string, start: number, end: number): string | null {
  const length = end - start;
  if (length === 0) return `empty node name specified @${end}`;
  if (path.charCodeAt(start) !== DOT) return null;
  const relative = length === 1 || (length === 2 && path.charCodeAt(start + 1) === DOT);
  return relative ? `relative paths not allowed @${end - 1}` : null;
}

/**
 * Returns why `path` is invalid, or null if it is valid. The path of a sequential node may end in "/". The sequence
 * number is then the node's whole name.
 */
export function checkPath(path: string, sequential = false): string | null {
  const length = path.length;
  if (length === 0) return sequential ? 'path must start with /' : 'path must not be empty';
  if (path.charCodeAt(0) !== SLASH) return 'path must start with /';
  if (length === 1) return null;
  if (!sequential && path.charCodeAt(length - 1) === SLASH) return 'path must not end with /';
  let start = 1;
  for (let at = 1; at < length; at++) {
    const unit = path.charCodeAt(at);
    if (unit === SLASH) {
      const reason = checkComponent(path, start, at);
      if (reason !== null) return reason;
      start = at + 1;
    } else if (isForbidden(unit)) {
      return unit === 0 ? `null character not allowed @${at}` : `invalid character @${at}`;
    }
  }
  // The sequence number makes any last component valid: "/a/." becomes "/a/.0000000000".
  return sequential ? null : checkComponent(path, start, length);
}

/** True if the path contains a slash and no NUL. create and delete check this before anything else. */
export function hasParentAndNoNul(path: string): boolean {
  return path.includes('/') && !path.includes('\0');
}

/** Returns the offset of the last slash in bytes[0, end), or -1. For paths, a loop is faster than `lastIndexOf`. */
export function lastSlash(bytes: Uint8Array, end: number): number {
  let at = end - 1;
  while (at >= 0 && bytes[at] !== SLASH) at--;
  return at;
}

/** True if `path` is `parent`, a slash and one more component. Creates no string. */
export function isChildOf(path: string, parent: string): boolean {
  let at = path.length - 1;
  while (at > 0 && path.charCodeAt(at) !== SLASH) at--;
  if (at !== parent.length) return false;
  while (--at >= 0) if (path.charCodeAt(at) !== parent.charCodeAt(at)) return false;
  return true;
}

/** Returns the last component: "b" for "/a/b", "" for "/". */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/**
 * Returns the suffix of a sequential node's name. `cversion` is the parent's stored cversion before the create. It is
 * formatted like Java's "%010d": a signed 32-bit number, zero-padded to ten characters including the sign.
 */
export function sequentialSuffix(cversion: number): string {
  if (cversion >= 0) return String(cversion).padStart(SUFFIX_DIGITS, '0');
  return `-${String(-cversion).padStart(SUFFIX_DIGITS - 1, '0')}`;
}
