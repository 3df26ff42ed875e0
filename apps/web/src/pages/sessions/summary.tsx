import { type ConnectionLimit, hostOf, type SessionPage, type SessionView } from '@vivarium/contract';
import type { ProductSessionRole } from '../../shared/applications/session-roles.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { answersCss, RankingList } from '../../shared/ui/layout/ranking-list.tsx';
import { clientName, useShownId } from './client-name.ts';
import { type SessionTranslate, useSessionTexts } from './en.ts';
import { EndedPane } from './ended-pane.tsx';
import { MemberConnections } from './member-connections.tsx';
import css from './sessions.module.css';

/** Up to this many sessions, the table is read at a glance, and rankings would only repeat it. */
const FEW_SESSIONS = 100;

export interface SummaryProps {
  readonly list: SessionPage;
  readonly roles: ReadonlyMap<string, ProductSessionRole>;
  readonly onChoose: (alias: string) => void;
  readonly onSearch: (text: string) => void;
}

/**
 * Shows what the table cannot, while no session is selected: the connections of the members, the sessions that ended,
 * the hosts near their limit, and the rankings of a long list.
 */
export function Summary({ list, roles, onChoose, onSearch }: SummaryProps) {
  const t = useSessionTexts();
  const shownId = useShownId();
  const { counts, limits = [], ended } = list;
  const midnightMs = useClockValue((nowMs) => new Date(nowMs).setHours(0, 0, 0, 0));
  const today = ended?.sessions.filter(({ atMs }) => atMs >= midnightMs) ?? [];
  const isLong = counts.all > FEW_SESSIONS;
  const holders = isLong ? list.holders : [];
  const hosts = list.hosts.filter(({ isNearLimit }) => isLong || isNearLimit);
  // Omit the address, so that `clientName` does not fall back to the host. The row already shows the host.
  const nameOf = (session: SessionView) =>
    clientName({ ...session, address: null }, roles.get(session.alias));
  const most = holders[0]?.ephemeralCount ?? 1;
  const connections = counts.withAddress;
  // The table names no member unless `cons` is answered.
  const needsMembers = connections === 0;
  if (holders.length === 0 && hosts.length === 0 && today.length === 0 && !needsMembers) return null;
  return (
    <div className={`${answersCss} ${css.summary}`} data-testid="answers">
      {needsMembers ? <MemberConnections /> : null}
      <RankingList
        title={t('most.title')}
        rows={holders.map((session) => ({
          key: session.alias,
          name: shownId(session),
          role: nameOf(session)?.text,
          aside: clientHostOf(session),
          share: (session.ephemeralCount ?? 0) / most,
          onPick: () => onChoose(session.alias),
          figure: formatCount(session.ephemeralCount ?? 0),
        }))}
      />
      <RankingList
        title={t('hosts.title')}
        caption={limitText(limits, t) ?? t('hosts.caption', { n: connections })}
        rows={hosts.map((each) => ({
          name: each.host,
          share: each.used ?? each.count / connections,
          problem: each.isNearLimit ? t('hosts.near') : null,
          onPick: () => onSearch(each.host),
          figure: formatCount(each.count),
        }))}
      />
      {ended === undefined || today.length === 0 ? null : (
        <EndedPane
          today={today}
          sinceMs={ended.sinceMs > midnightMs ? ended.sinceMs : null}
          isTruncated={ended.isTruncated === true && ended.sinceMs > midnightMs}
        />
      )}
    </div>
  );
}

function clientHostOf({ address }: SessionView): string | null {
  return address === null ? null : hostOf(address);
}

/** Says how many connections each member accepts from a host; null if no member has a limit. */
function limitText(limits: readonly ConnectionLimit[], t: SessionTranslate): string | null {
  const counts = limits.map(({ connections }) => connections);
  if (counts.length === 0) return null;
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return t('hosts.limit', { n: least === most ? least : `${least}–${most}` });
}
