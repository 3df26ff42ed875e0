import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { EnsembleCard, EnsembleHours, EnsembleList } from '@vivarium/contract';
import { ENSEMBLE_STATES } from '@vivarium/contract';
import { ensembleHoursQuery, ensemblesQuery } from '../api/ensembles.ts';
import { useTranslate } from '../i18n/language.ts';

/** Polls the list of all ensembles while `isShown` is true. Translates the title of the built-in ensemble. */
export function useEnsembles(isShown = true): UseQueryResult<EnsembleList> {
  const t = useTranslate();
  return useQuery({
    ...ensemblesQuery,
    select: (list) => ({
      ...list,
      ensembles: list.ensembles.map((card) =>
        card.embeddedSize === undefined ? card : { ...card, title: t('label.embedded', card.embeddedSize) },
      ),
    }),
    enabled: isShown,
  });
}

/** Returns each ensemble's write rate for every minute of the last hour. */
export function useHourlyWriteRates(): EnsembleHours | undefined {
  return useQuery(ensembleHoursQuery).data;
}

/** Sort order of ensemble tags. Other tags follow, and untagged ensembles come last. */
const TAGS = ['PROD', 'STAGING', 'DEV'];

export function tagOrder(tag: string | null): number {
  const index = TAGS.indexOf(tag ?? '');
  return tag === null ? TAGS.length + 1 : index < 0 ? TAGS.length : index;
}

/**
 * Sorts ensembles by severity, then by the age of their problem, oldest first. Healthy ones are sorted only by tag and
 * name, so that their order is stable.
 */
export function worstFirst(cards: readonly EnsembleCard[]): EnsembleCard[] {
  // An ensemble that is starting comes after the problems, and before the healthy ones.
  const rank = ({ state, startup }: EnsembleCard) =>
    startup === 'starting' ? ENSEMBLE_STATES.indexOf('well') - 0.5 : ENSEMBLE_STATES.indexOf(state);
  return cards.toSorted(
    (a, b) =>
      rank(a) - rank(b) ||
      (a.state === 'well' ? 0 : (a.sinceMs ?? 0) - (b.sinceMs ?? 0)) ||
      tagOrder(a.tag) - tagOrder(b.tag) ||
      (a.tag ?? '').localeCompare(b.tag ?? '') ||
      a.title.localeCompare(b.title),
  );
}

export const needsAttention = ({ state, startup }: EnsembleCard): boolean =>
  state !== 'well' && startup !== 'starting';
