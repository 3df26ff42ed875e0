import { useQuery } from '@tanstack/react-query';
import type { ZnodeSessions } from '@vivarium/contract';
import { freshNodeSessionsQuery } from '../../../shared/api/sessions.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useIsKeeper } from '../../../shared/stores/keeper.ts';
import { useMemberName } from '../../../shared/stores/member-names.ts';
import { SightLink } from '../../../shared/ui/sight-link.tsx';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

/** Says how many sessions a write of a znode's data will or may notify. It says "none" only if that is known. */
export function Told({ path }: { readonly path: string }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const isKeeper = useIsKeeper();
  const nameOf = useMemberName();
  const { data, isError } = useQuery(freshNodeSessionsQuery(path));
  const isBlocked = data?.blind.some(({ line }) => line !== null) ?? false;
  const sentencesOf = ({ toldOfData, possiblyWatchedBy = [], blind }: ZnodeSessions): string[] => {
    if (toldOfData === undefined) return [nt(isBlocked ? 'review.watchesBlocked' : 'review.watchesUnknown')];
    // `wchc` omits only child watches, which a change of data does not fire.
    const gaps = blind.filter(({ reason }) => reason.code !== 'watchesIncomplete');
    const unasked = gaps.filter(({ reason }) => reason.code !== 'membersUnknown');
    const names = unasked.map(({ member }) => nameOf(member)).join(t('between.items'));
    const sentences = [
      toldOfData.length > 0 &&
        nt(isKeeper ? 'review.watchesKeeper' : 'review.watches', { n: toldOfData.length }),
      possiblyWatchedBy.length > 0 && nt('review.watchesAbove', { n: possiblyWatchedBy.length }),
      gaps.length > 0 && (names === '' ? nt('review.membersUnknown') : nt('review.unasked', { names })),
    ].filter((each) => each !== false);
    return sentences.length === 0 ? [nt('review.watchesNone')] : sentences;
  };
  if (data === undefined && !isError) return <p className={css.told}>{nt('watches.reading')}</p>;
  const sentences = data === undefined ? [nt('review.watchesUnknown')] : sentencesOf(data);
  return (
    <p className={css.told} data-testid="told">
      {sentences.join(t('between.sentences'))}
      {isBlocked ? (
        <>
          {' '}
          <SightLink />
        </>
      ) : null}
    </p>
  );
}
