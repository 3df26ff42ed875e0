import type { EndedSession } from '@vivarium/contract';
import { roleText, useRoleLabels } from '../../shared/applications/session-roles.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { clientName, useShownId } from './client-name.ts';
import { useSessionTexts } from './en.ts';
import css from './session-table.module.css';

const ROWS_MAX = 8;

export interface EndedPaneProps {
  readonly today: readonly EndedSession[];
  /** When the list begins; null if it covers the whole day. */
  readonly sinceMs: number | null;
  /** Whether more sessions may have ended today. */
  readonly isTruncated: boolean;
}

/** Lists the sessions that ended today, the latest first. */
export function EndedPane({ today, sinceMs, isTruncated }: EndedPaneProps) {
  const t = useSessionTexts();
  const n = today.length;
  const caption =
    sinceMs === null ? t('ended.count', { n }) : t('ended.since', { n, time: formatTime(sinceMs) });
  return (
    <Pane title={t('ended.title')} caption={caption}>
      <Table
        label={t('ended.title')}
        rows={today}
        rowKey={({ alias, atMs }) => `${alias} ${atMs}`}
        limit={ROWS_MAX}
        isHeadUnseen
        end={
          today.length > ROWS_MAX && t(isTruncated ? 'ended.more' : 'more', { n: today.length - ROWS_MAX })
        }
        columns={[
          { head: t('ended.time'), variant: 'mono', cell: (session) => <EndedTime {...session} /> },
          { head: t('client'), fit: 'fill', cell: (session) => <EndedClient session={session} /> },
        ]}
      />
    </Pane>
  );
}

function EndedTime({ endedAfterMs, atMs }: Pick<EndedSession, 'endedAfterMs' | 'atMs'>) {
  if (endedAfterMs === undefined) return formatTime(atMs);
  return (
    <>
      {formatTime(endedAfterMs)} –<br />
      {formatTime(atMs)}
    </>
  );
}

function EndedClient({ session }: { readonly session: EndedSession }) {
  const t = useSessionTexts();
  const texts = useRoleLabels();
  const { client, paths, how, ephemeralCount } = session;
  const [holds] = paths;
  const held = clientName({ ...(holds === undefined ? {} : { holds }), address: null }, undefined);
  const id = useShownId()(session);
  const role = client === null ? null : roleText(client, texts);
  return (
    <span className={css.ended}>
      {role !== null ? (
        <span className="cut">{role}</span>
      ) : (
        <span className="mono cut" title={held?.whole}>
          {held?.text ?? id}
        </span>
      )}
      <span className="label">
        {t(`ended.${how}`)} · {t('ended.held', { n: ephemeralCount })}
      </span>
      {role === null && held === null ? null : <span className="mono faint">{id}</span>}
    </span>
  );
}
