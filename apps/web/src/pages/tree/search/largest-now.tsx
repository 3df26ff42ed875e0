import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { largestNodesQuery } from '../../../shared/api/tree.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { formatBytes, formatCount } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { RankingList } from '../../../shared/ui/layout/ranking-list.tsx';
import { useSearchTexts } from './en.ts';
import css from './search.module.css';

/** Shows the largest znodes and subtrees until the user starts a search. Shows nothing if the sizes are unknown. */
export function LargestNow() {
  const t = useSearchTexts();
  const tCommon = useTranslate();
  const navigate = useNavigate();
  const { data } = useQuery(largestNodesQuery);
  if (data === undefined || data.nodes === null || data.subtrees === null) return null;
  const { nodes, subtrees } = data;
  const open = (path: string) =>
    void navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { path } });
  return (
    <div className={css.largest} data-testid="largest-now">
      <RankingList
        title={t('node')}
        none={t('none')}
        rows={nodes.map(({ path, bytes }) => ({
          name: path,
          share: bytes / (nodes[0]?.bytes ?? 1),
          onPick: () => open(path),
          figure: formatBytes(bytes, tCommon),
        }))}
      />
      <RankingList
        title={t('subtree')}
        none={t('none')}
        rows={subtrees.map(({ path, nodes: count }) => ({
          name: path,
          share: count / (subtrees[0]?.nodes ?? 1),
          onPick: () => open(path),
          figure: t('znodes', { n: formatCount(count) }),
        }))}
      />
    </div>
  );
}
