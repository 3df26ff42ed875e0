import { useQuery } from '@tanstack/react-query';
import { freshNodeSessionsQuery } from '../../../shared/api/sessions.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useIsKeeper } from '../../../shared/stores/keeper.ts';
import { useIsPainted } from '../../../shared/ui/loading/use-is-painted.ts';
import { useNodeTexts } from '../en.ts';

/** Says how many sessions are known to be notified of a write of a znode's data. It is empty if none is known. */
export function WatcherCount({ path }: { readonly path: string }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const isKeeper = useIsKeeper();
  const { data } = useQuery({ ...freshNodeSessionsQuery(path), enabled: useIsPainted(path) });
  const { toldOfData = [], possiblyWatchedBy = [] } = data ?? {};
  const sentences = [
    toldOfData.length > 0 &&
      tNode(isKeeper ? 'review.watchesKeeper' : 'review.watches', { n: toldOfData.length }),
    possiblyWatchedBy.length > 0 && tNode('review.watchesAbove', { n: possiblyWatchedBy.length }),
  ].filter((each) => each !== false);
  return sentences.length === 0 ? null : <p data-testid="told">{sentences.join(t('between.sentences'))}</p>;
}
