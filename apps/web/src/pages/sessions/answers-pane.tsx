import {
  type ConnectionLimit,
  hostOf,
  isSessionLate,
  type SessionPage,
  type SessionView,
} from '@vivarium/contract';
import type { SessionRole } from '../../shared/applications/session-roles.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { isLeaderless, useLive } from '../../shared/stores/live.ts';
import { AnswerList, answersCss } from '../../shared/ui/answer-list.tsx';
import { shareLeft } from './answers.ts';
import { clientName, shownId } from './client-name.ts';
import { type SessionTranslate, useSessionTexts } from './en.ts';
import { EndedPane } from './ended-pane.tsx';
import { ExpiresIn } from './expires-in.tsx';

export interface AnswersProps {
  readonly list: SessionPage;
  readonly roles: ReadonlyMap<string, SessionRole>;
  /** Session aliases in the frozen row order while the pointer is over the list; otherwise null. */
  readonly order: readonly string[] | null;
  readonly onFreeze: (order: string[] | null) => void;
  readonly onChoose: (alias: string) => void;
  readonly onSearch: (text: string) => void;
}

/**
 * Summary shown while no session is selected. It lists the sessions that would expire next, the sessions with the most
 * ephemeral nodes, and the hosts with the most connections.
 */
export function Answers({ list, roles, order, onFreeze, onChoose, onSearch }: AnswersProps) {
  const st = useSessionTexts();
  const hasNoLeader = useLive(isLeaderless);
  const { readAtMs, holders, hosts, counts, limits = [], ended } = list;
  const first = hasNoLeader ? [] : list.expiring;
  const expiring = order === null ? first : inOrder([...list.expiring, ...list.named], order);
  const late = expiring.filter((session) => isSessionLate(session, readAtMs)).length;
  // Omit the address, so that `clientName` does not fall back to the host. The row already shows the host.
  const nameOf = (session: SessionView) =>
    clientName({ ...session, address: null }, roles.get(session.alias));
  const most = holders[0]?.ephemeralCount ?? 1;
  const connections = counts.withAddress;
  const isCounted = counts.withEphemeralCount > 0;
  // Without a data source, each ranking could only repeat that it is unknown.
  if (!list.hasSource && !list.isLastKnown && ended === undefined) return null;
  return (
    <div
      className={answersCss}
      data-testid="answers"
      onPointerEnter={() => onFreeze(first.map(({ alias }) => alias))}
      onPointerLeave={() => onFreeze(null)}
    >
      <AnswerList
        title={st('next.title')}
        caption={expiring.length === 0 ? null : late === 0 ? st('next.fine') : st('next.late', { n: late })}
        none={hasNoLeader ? st('noTimeouts') : st('next.none')}
        rows={expiring.map((session) => ({
          name: shownId(session),
          role: nameOf(session)?.text,
          aside: placeOf(session),
          share: shareLeft(session, readAtMs),
          problem: isSessionLate(session, readAtMs) ? st('late') : null,
          onPick: () => onChoose(session.alias),
          figure: <ExpiresIn session={session} readAtMs={readAtMs} />,
        }))}
      />
      <AnswerList
        title={st('most.title')}
        caption={holders.length === 0 ? null : st('most.caption')}
        none={st(isCounted ? 'most.none' : 'most.unknown')}
        rows={holders.map((session) => ({
          name: shownId(session),
          role: nameOf(session)?.text,
          aside: placeOf(session),
          share: (session.ephemeralCount ?? 0) / most,
          onPick: () => onChoose(session.alias),
          figure: formatCount(session.ephemeralCount ?? 0),
        }))}
      />
      <AnswerList
        title={st('hosts.title')}
        caption={
          hosts.length === 0 ? null : (limitText(limits, st) ?? st('hosts.caption', { n: connections }))
        }
        none={st('hosts.none')}
        rows={hosts.map((each) => ({
          name: each.host,
          share: each.used ?? each.count / connections,
          problem: each.isNearLimit ? st('hosts.near') : null,
          onPick: () => onSearch(each.host),
          figure: formatCount(each.count),
        }))}
      />
      {ended === undefined ? null : <EndedPane ended={ended} roles={roles} />}
    </div>
  );
}

function inOrder(sessions: readonly SessionView[], order: readonly string[]): readonly SessionView[] {
  return order.flatMap((alias) => sessions.find((session) => session.alias === alias) ?? []);
}

function placeOf({ address }: SessionView): string | null {
  return address === null ? null : hostOf(address);
}

/** Says how many connections each member accepts from a host; null if no member has a limit. */
function limitText(limits: readonly ConnectionLimit[], st: SessionTranslate): string | null {
  const counts = limits.map(({ connections }) => connections);
  if (counts.length === 0) return null;
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return st('hosts.limit', { n: least === most ? least : `${least}–${most}` });
}
