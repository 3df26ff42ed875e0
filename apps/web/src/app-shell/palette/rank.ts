/** How well a text matches what was typed, 0 being best. */
export type MatchRank = 0 | 1 | 2 | 3;

/**
 * Rates how well `text` matches `typed`. From best to worst: exact match, prefix, start of a word, same letters in the
 * same order. The ranking is fixed, so the same input always selects the same row.
 */
export function fitOf(text: string, typed: string): MatchRank | null {
  const hay = text.toLowerCase();
  const needle = typed.trim().toLowerCase();
  if (needle === '' || hay === needle) return 0;
  if (hay.startsWith(needle)) return 1;
  if (startsWord(hay, needle)) return 2;
  return hasInOrder(hay, needle) ? 3 : null;
}

/** Whether `typed` matches at the start of a word in `text`. A fuzzy match of scattered letters does not count. */
export function isCloseFit(text: string, typed: string): boolean {
  return (fitOf(text, typed) ?? 3) < 3;
}

/**
 * Returns the matching items, best first. Equal matches are sorted by last use, then by their original order.
 */
export function rankMatches<T extends { readonly id: string; readonly text: string }>(
  items: readonly T[],
  typed: string,
  recent: readonly string[],
): T[] {
  const lately = new Map(recent.map((id, index) => [id, index]));
  const order = (id: string) => lately.get(id) ?? recent.length;
  return items
    .map((item, index) => ({ item, at: index, fit: fitOf(item.text, typed) }))
    .filter((each): each is { item: T; at: number; fit: MatchRank } => each.fit !== null)
    .sort((a, b) => a.fit - b.fit || order(a.item.id) - order(b.item.id) || a.at - b.at)
    .map(({ item }) => item);
}

function startsWord(hay: string, needle: string): boolean {
  for (let index = hay.indexOf(needle); index !== -1; index = hay.indexOf(needle, index + 1))
    if (index === 0 || !/[\p{L}\p{N}]/u.test(hay.charAt(index - 1))) return true;
  return false;
}

function hasInOrder(hay: string, needle: string): boolean {
  let from = 0;
  for (const letter of needle) {
    const index = hay.indexOf(letter, from);
    if (index === -1) return false;
    from = index + letter.length;
  }
  return true;
}
