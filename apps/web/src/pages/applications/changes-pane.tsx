import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ApplicationEntry } from '@vivarium/contract';
import { DAY_MS } from '@vivarium/timeline';
import { mentionsZooKeeper } from '../../shared/activity/mentions-zookeeper.ts';
import { changesQuery } from '../../shared/api/application-page.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { streamStore } from '../../shared/stores/stream-store.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './applications.module.css';
import { useTimeText } from './cells.tsx';
import { useApplicationsTexts } from './en.ts';

/** Allows for an error in the estimate of the server's clock, ms. */
const AHEAD_MS = 5_000;

/** Returns the day up to `untilMs` or, if that is null, up to now. */
function dayUntil(untilMs: number | null): { from: string; to: string } {
  const toMs = Math.ceil(untilMs ?? Date.now() + streamStore.get().skewMs + AHEAD_MS);
  return { from: String(Math.max(0, toMs - DAY_MS)), to: String(toMs) };
}

/** Lists Activity's entries of an application in the day before `untilMs`, which is null for the live view. */
export function ChangesPane({ id, untilMs }: { readonly id: string; readonly untilMs: number | null }) {
  const t = useApplicationsTexts();
  const timeText = useTimeText();
  const { data, error } = useQuery(changesQuery(id, untilMs, () => dayUntil(untilMs)));
  const entries = data?.entries.filter((entry) => entry.kind === 'application').reverse();
  if (error === null && !entries?.length) return null;
  const all = (
    <Link
      to="/c/$conn/activity"
      params={{ conn: currentEnsemble }}
      search={{ application: id, ...dayUntil(untilMs) }}
    >
      {t('changes.all')}
    </Link>
  );
  return (
    <Pane title={t('changes')} end={all} className={css.changes}>
      <Table
        label={t('changes')}
        rows={entries}
        error={error}
        rowKey={({ atMs, what, text }) => `${atMs} ${what} ${text.en}`}
        className={css.entries}
        isHeadUnseen
        columns={[
          {
            head: t('changes.time'),
            variant: 'mono',
            cell: ({ atMs }) => timeText(atMs, true),
            title: ({ atMs }) => formatTimestamp(atMs),
          },
          { head: t('changes.what'), fit: 'wrap', cell: (entry) => <Change entry={entry} /> },
        ]}
      />
    </Pane>
  );
}

function Change({ entry }: { readonly entry: ApplicationEntry }) {
  const local = useLocalText();
  const { text, zookeeper } = entry;
  if (!mentionsZooKeeper(entry)) return local(text);
  const { failover } = zookeeper;
  return (
    <>
      {local(text)}
      <div className="label">
        {failover === null ? (
          local(zookeeper.text)
        ) : (
          <Link to="/c/$conn/failover/$id" params={{ conn: currentEnsemble, id: String(failover) }}>
            {local(zookeeper.text)}
          </Link>
        )}
      </div>
    </>
  );
}
