import { contentOf, utf8 } from '@vivarium/values';

/**
 * Returns the texts by which two values are compared; null if one is not text. They are decoded, unless that would hide
 * the only difference.
 */
export function comparedTexts(before: Uint8Array, after: Uint8Array): readonly [string, string] | null {
  const [a, b] = [utf8.decode(contentOf(before) ?? before), utf8.decode(contentOf(after) ?? after)];
  if (a !== null && b !== null && a !== b) return [a, b];
  const [storedA, storedB] = [utf8.decode(before), utf8.decode(after)];
  return storedA === null || storedB === null ? null : [storedA, storedB];
}
