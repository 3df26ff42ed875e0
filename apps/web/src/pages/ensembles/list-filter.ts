import type { EnsembleCard } from '@vivarium/contract';
import type { EnsemblesSearch } from '../../shared/url/page-search.ts';

/** Value of the tag filter in the URL that selects untagged ensembles. */
export const NO_TAG = 'none';

/** Returns the ensembles that match the URL's filters. `nameOf` returns the display name of an application. */
export function filtered(
  cards: readonly EnsembleCard[],
  { tag, use, version, q = '' }: EnsemblesSearch,
  nameOf: (use: string) => string,
): EnsembleCard[] {
  const words = q.toLowerCase().split(/\s+/).filter(Boolean);
  return cards.filter((card) => {
    if (tag !== undefined && (card.tag ?? NO_TAG) !== tag) return false;
    if (use !== undefined && !card.uses.includes(use)) return false;
    const { versions = [] } = card;
    if (version !== undefined && !versions.includes(version)) return false;
    const names = card.members.map(({ name }) => name);
    const text = [card.name, card.title, card.tag ?? '', ...names, ...versions, ...card.uses.map(nameOf)]
      .join(' ')
      .toLowerCase();
    return words.every((word) => text.includes(word));
  });
}
