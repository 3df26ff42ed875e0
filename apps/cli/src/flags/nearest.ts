import { editDistance } from '@vivarium/config';

/** Returns the known word that a mistyped one most likely means; undefined if none is close. */
export function nearest(typed: string, known: readonly string[]): string | undefined {
  const bare = (word: string): string => word.toLowerCase().replace(/^-+/, '');
  const word = bare(typed);
  const distances = known.map((each) => {
    const isPart = word.length >= 3 && (bare(each).startsWith(word) || bare(each).endsWith(`-${word}`));
    return Math.min(editDistance(word, bare(each)), isPart ? 1.5 : Infinity);
  });
  const least = Math.min(...distances);
  return least <= (word.length > 4 ? 2 : 1.5) ? known[distances.indexOf(least)] : undefined;
}
