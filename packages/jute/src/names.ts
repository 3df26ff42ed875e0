const ZERO = 0x30;

/** Past the end of a string the code is NaN, which is no digit. */
const isDigit = (code: number): boolean => code >= ZERO && code <= ZERO + 9;

/**
 * Compares names as people count: a run of digits as a number of any length, so that 2 is before 10, and all else by
 * UTF-16 code units. Of two equal numbers, the one with fewer leading zeros is first. Only equal names return 0, so a
 * name can mark the end of a page. Server and browser both use it, so that live inserts fit into the server's pages.
 */
export function compareNames(a: string, b: string): number {
  const shared = Math.min(a.length, b.length);
  let at = 0;
  while (at < shared && a.charCodeAt(at) === b.charCodeAt(at)) at += 1;
  if (at === shared) return a.length - b.length;
  let endA = at;
  while (endA < a.length && isDigit(a.charCodeAt(endA))) endA += 1;
  let endB = at;
  while (endB < b.length && isDigit(b.charCodeAt(endB))) endB += 1;
  const byCode = a.charCodeAt(at) - b.charCodeAt(at);
  // Numbers of the same width, as in sequential names, are in the order of their characters.
  if (endA === endB) return byCode;
  let start = at;
  while (start > 0 && isDigit(a.charCodeAt(start - 1))) start -= 1;
  if (endA === start || endB === start) return byCode;
  return compareNumbers(a, b, start, endA, endB) || endA - endB;
}

/** Compares the digits from `start` to `endA` in `a` with those from `start` to `endB` in `b`. */
function compareNumbers(a: string, b: string, start: number, endA: number, endB: number): number {
  let atA = start;
  while (atA < endA && a.charCodeAt(atA) === ZERO) atA += 1;
  let atB = start;
  while (atB < endB && b.charCodeAt(atB) === ZERO) atB += 1;
  let order = endA - atA - (endB - atB);
  while (order === 0 && atA < endA) order = a.charCodeAt(atA++) - b.charCodeAt(atB++);
  return order;
}

/**
 * Sorts in place, in the order of `compareNames`. Names of one length are mostly in that order once they are in the
 * engine's own, which is several times faster to compute, so the second pass has little left to do.
 */
export function sortByName<T extends string | { readonly name: string }>(items: T[]): T[] {
  const nameOf = (item: T): string => (typeof item === 'string' ? item : item.name);
  return items
    .sort((a, b) => nameOf(a).length - nameOf(b).length || (nameOf(a) < nameOf(b) ? -1 : 1))
    .sort((a, b) => compareNames(nameOf(a), nameOf(b)));
}

/** Returns the index of the first name that follows `after` in a list sorted by name. The list need not contain it. */
export function indexAfterName(names: readonly string[], after: string, isDescending: boolean): number {
  let low = 0;
  let high = names.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const side = compareNames(names[middle] as string, after);
    if (isDescending ? side >= 0 : side <= 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Decodes a URL-encoded name. Returns null if it is not encoded. */
export function decodedName(name: string): string | null {
  if (!/%[0-9A-Fa-f]{2}/.test(name)) return null;
  try {
    return decodeURIComponent(name);
  } catch (error) {
    if (!(error instanceof URIError)) throw error;
    return null;
  }
}
