import { useNavigate } from '@tanstack/react-router';
import { hostOf, type WatchList } from '@vivarium/contract';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { answersCss, RankingList } from '../../shared/ui/layout/ranking-list.tsx';
import { useWatchTexts } from './en.ts';
import { useWatcherAddresses } from './use-watcher-addresses.ts';

/** Shows the sessions with the most watches. */
export function WatchAnswers({ list }: { readonly list: WatchList }) {
  const t = useWatchTexts();
  const roles = useSessionRoles();
  const idOf = useSessionId();
  const navigate = useNavigate();
  const { topSessions = [] } = list;
  const addresses = useWatcherAddresses(list);
  return (
    <div className={answersCss} data-testid="watch-answers">
      <RankingList
        title={t('most.sessions')}
        rows={topSessions.map(({ name: id, count }) => {
          const address = addresses.get(id);
          return {
            key: id,
            name: idOf(id),
            role: roles.get(id)?.text,
            aside: address === undefined ? null : hostOf(address),
            share: count / (topSessions[0]?.count ?? 1),
            onPick: () =>
              void navigate({ to: '/c/$conn/sessions', params: { conn: currentEnsemble }, search: { id } }),
            figure: formatCount(count),
          };
        })}
      />
    </div>
  );
}
