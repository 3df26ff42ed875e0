import { displayPath, visibleName } from './path.ts';

const URL_PARTS = /^([\w+-]+:\/\/)([^/?]+)[/?]./;
/** A label shows the beginning of its name, and at most this many places in which it differs from others. */
const PLACES_MAX = 3;
const WORD_CHAR = /[\p{L}\p{N}=]/u;

interface Sibling {
  readonly chars: readonly string[];
  /** Indexes of the characters that the label must show, in ascending order. */
  places: number[];
  label: string;
}

/** Returns the width of a text in a monospace font, in which a Chinese character takes two cells. */
export function cellsOf(text: string): number {
  return [...text].reduce((sum, char) => sum + (char > '\u2e80' ? 2 : 1), 0);
}

/**
 * Returns a label of at most `cells` for each name, and never the same for two. A long URL is reduced to its address, and
 * another long name loses its middle. Where that would make labels equal, they show the places in which the names differ.
 */
export function siblingLabels(names: readonly string[], cells: number): string[] {
  const decoded = names.map(displayPath);
  // Two stored names can have the same decoded form.
  const texts = new Set(decoded).size === names.length ? decoded : names.map(visibleName);
  const siblings = texts.map((text): Sibling => {
    const start = URL_PARTS.exec(text)?.[1]?.length ?? 0;
    return { chars: [...text], places: [start], label: plainLabel(text, cells) };
  });
  for (let round = 0; round < PLACES_MAX; round += 1) {
    for (const group of alike(siblings)) {
      const position = firstDifference(group);
      for (const each of group) {
        each.places = [...each.places, position].sort((a, b) => a - b);
        each.label = excerpt(each, cells);
      }
    }
  }
  // The number comes first, because a narrow box cuts the end.
  for (const [index, each] of alike(siblings).flat().entries())
    each.label = take([...`(${index + 1}) ${each.label}`], cells).join('');
  return siblings.map(({ label }) => label);
}

function plainLabel(text: string, cells: number): string {
  if (cellsOf(text) <= cells) return text;
  const address = URL_PARTS.exec(text)?.[2];
  if (address !== undefined) return `${plainLabel(address, cells - 1)}…`;
  const chars = [...text];
  const startOfLast = (width: number): number => chars.length - take(chars.toReversed(), width).length;
  const cut = startOfLast(cells - Math.floor(cells / 3) - 1);
  // The word at the cut often is the one that matters, so show it whole if the head can give way.
  const word = chars.findLastIndex((char, index) => index <= cut && !WORD_CHAR.test(char)) + 1;
  const tail = chars.slice(word >= startOfLast(cells - 1) ? word : cut).join('');
  return `${take(chars, cells - cellsOf(tail) - 1).join('')}…${tail}`;
}

/** Returns the first characters that fit. */
function take(chars: readonly string[], cells: number): string[] {
  let left = cells;
  const end = chars.findIndex((char) => {
    left -= cellsOf(char);
    return left < 0;
  });
  return chars.slice(0, end < 0 ? chars.length : end);
}

/** Returns the groups of siblings that share a label. */
function alike(siblings: readonly Sibling[]): Sibling[][] {
  const groups = new Map<string, Sibling[]>();
  for (const each of siblings) groups.set(each.label, [...(groups.get(each.label) ?? []), each]);
  return [...groups.values()].filter(({ length }) => length > 1);
}

function firstDifference(group: readonly Sibling[]): number {
  const first = group[0]?.chars ?? [];
  const position = first.findIndex((char, index) => group.some(({ chars }) => chars[index] !== char));
  return position < 0 ? first.length : position;
}

/** Shares the width among the places. Each part begins with its word if that is near, as in `version=2`. */
function excerpt({ chars, places }: Sibling, cells: number): string {
  let [label, end] = ['', 0];
  for (const [nth, position] of places.entries()) {
    const share = Math.floor((cells - cellsOf(label)) / (places.length - nth)) - (nth === 0 ? 1 : 2);
    let from = Math.max(position, end);
    const fits = (at: number): boolean => cellsOf(chars.slice(at, position + 1).join('')) <= (share * 3) / 4;
    while (from > end && WORD_CHAR.test(chars[from - 1] ?? '') && fits(from - 1)) from -= 1;
    const part = take(chars.slice(from), share);
    label += (nth > 0 && from > end ? '…' : '') + part.join('');
    end = from + part.length;
  }
  return end < chars.length ? `${label}…` : label;
}
