import { useNavigate } from '@tanstack/react-router';
import { keyOfEntry, timeOf } from '../../shared/activity/entry-key.ts';
import type { ChangeRow } from '../../shared/activity/feed/audit/change-rows.ts';
import { FeedTable } from '../../shared/activity/feed/feed-table.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { VisibilityLink } from '../../shared/ui/links/visibility-link.tsx';
import { ActivityLink, activityRangeOf } from './activity-link.tsx';
import { clientNotes, periodText } from './clients-text.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import type { IncidentTime } from './incident-time.ts';
import { useOutageClients } from './use-outage-clients.ts';

/** Lists the sessions that ended around an outage, and the locks, leaders and processes that changed. */
export function ClientsPane({ time }: { readonly time: IncidentTime }) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const navigate = useNavigate();
  const { clients, error } = useOutageClients(time);
  const rows = clients?.entries.map(
    (entry): ChangeRow => ({ key: keyOfEntry(entry), atMs: timeOf(entry), who: '', entry }),
  );
  const notes = clients === undefined ? [] : clientNotes(clients, tFailover);
  const linkTo = ({ key, atMs, entry }: ChangeRow) => {
    const isSession = entry?.kind === 'write' || (entry?.kind === 'sessionEnd' && entry.removed === 0);
    const search = {
      ...activityRangeOf(time, atMs),
      sel: key,
      kind: isSession ? 'sessions' : undefined,
    } as const;
    return { to: '/c/$conn/activity', params: { conn: currentEnsemble }, search } as const;
  };
  return (
    <Pane
      title={tFailover('period')}
      caption={clients && periodText(clients, tFailover)}
      className={css.clients}
    >
      {notes.length === 0 ? null : (
        <p className="note">
          {notes.join(t('between.sentences'))}{' '}
          {clients?.sessions === 'unseen' && !clients.isDropped ? <VisibilityLink /> : null}
        </p>
      )}
      {rows?.length === 0 && error === null ? null : (
        <FeedTable
          {...{ rows, error, linkTo }}
          label={tFailover('period')}
          loading={tFailover('loading')}
          showsOperations={false}
          onOpen={(row) => void navigate(linkTo(row))}
        />
      )}
      <ActivityLink time={time} />
    </Pane>
  );
}
