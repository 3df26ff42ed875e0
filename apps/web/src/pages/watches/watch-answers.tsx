import { useNavigate } from '@tanstack/react-router';
import { hostOf, type WatchList } from '@vivarium/contract';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { answersCss, RankingList } from '../../shared/ui/ranking-list.tsx';
import { useWatchTexts } from './en.ts';
import { useWatcherAddresses } from './use-watcher-addresses.ts';

/** Shows the sessions with the most watches and the most watched paths. */
export function WatchAnswers({ list }: { readonly list: WatchList }) {
  const t = useWatchTexts();
  const roles = useSessionRoles();
  const idOf = useSessionId();
  const navigate = useNavigate();
  const { topSessions = [], topPaths = [] } = list;
  const addresses = useWatcherAddresses(list);
  const bars = (ranking: typeof topSessions, pick: (name: string) => void) =>
    ranking.map(({ name, count }) => {
      const address = addresses.get(name);
      return {
        key: name,
        name: idOf(name),
        role: roles.get(name)?.text,
        aside: address === undefined ? null : hostOf(address),
        share: count / (ranking[0]?.count ?? 1),
        onPick: () => pick(name),
        figure: formatCount(count),
      };
    });
  return (
    <div className={answersCss} data-testid="watch-answers">
      <RankingList
        title={t('most.sessions')}
        caption={t('most.sessions.caption')}
        none={t('none')}
        rows={bars(topSessions, (id) => {
          void navigate({ to: '/c/$conn/sessions', params: { conn: currentEnsemble }, search: { id } });
        })}
      />
      <RankingList
        title={t('most.paths')}
        caption={t('most.paths.caption')}
        none={t('none')}
        rows={bars(topPaths, (path) => {
          void navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { path } });
        })}
      />
    </div>
  );
}
