import type { ConnectionLimit, SessionList, SessionView } from '@vivarium/contract';
import { hostOf } from '@vivarium/contract';
import { useState } from 'react';
import type { SessionRole } from '../../shared/applications/session-roles.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useLanguage } from '../../shared/i18n/language.ts';
import { AnswerList, AnswerRow, answersCss } from '../../shared/ui/answer-list.tsx';
import { busiestHosts, expiringFirst, isLate, isNearLimit, mostEphemerals, shareLeft } from './answers.ts';
import { clientName, shownId } from './client-name.ts';
import { type SessionTranslate, useSessionTexts } from './en.ts';
import { EndedPane } from './ended-pane.tsx';
import { ExpiresIn } from './expires-in.tsx';
import { useLeaderless } from './use-leaderless.ts';

export interface AnswersProps {
  readonly list: SessionList;
  readonly roles: ReadonlyMap<string, SessionRole>;
  readonly onChoose: (alias: string) => void;
  readonly onSearch: (text: string) => void;
}

/**
 * Summary shown while no session is selected. It lists the sessions that would expire next, the sessions with the most
 * ephemeral nodes, and the hosts with the most connections.
 */
export function Answers({ list, roles, onChoose, onSearch }: AnswersProps) {
  const st = useSessionTexts();
  const language = useLanguage();
  const isLeaderless = useLeaderless();
  /** Session aliases in the frozen row order while the pointer is over the list; otherwise null. */
  const [order, setOrder] = useState<readonly string[] | null>(null);
  const { sessions, readAtMs } = list;
  const first = isLeaderless ? [] : expiringFirst(sessions);
  const expiring = order === null ? first : inOrder(sessions, order);
  const late = expiring.filter((session) => isLate(session, readAtMs)).length;
  const holders = mostEphemerals(sessions);
  const { limits = [], ended } = list;
  const hosts = busiestHosts(sessions, limits);
  // Omit the address, so that `clientName` does not fall back to the host. The row already shows the host.
  const nameOf = (session: SessionView) =>
    clientName({ ...session, address: null }, roles.get(session.alias));
  const most = holders[0]?.ephemeralCount ?? 1;
  const connections = sessions.filter(({ address }) => address !== null).length;
  const isCounted = sessions.some(({ ephemeralCount }) => ephemeralCount !== null);
  return (
    <div
      className={answersCss}
      data-testid="answers"
      onPointerEnter={() => setOrder(first.map(({ alias }) => alias))}
      onPointerLeave={() => setOrder(null)}
    >
      <AnswerList
        title={st('next.title')}
        caption={expiring.length === 0 ? null : late === 0 ? st('next.fine') : st('next.late', { n: late })}
        none={isLeaderless ? st('noTimeouts') : st('next.none')}
      >
        {expiring.map((session) => (
          <AnswerRow
            key={session.alias}
            name={shownId(session)}
            role={nameOf(session)?.text}
            aside={placeOf(session)}
            share={shareLeft(session, readAtMs)}
            problem={isLate(session, readAtMs) ? st('late') : null}
            onPick={() => onChoose(session.alias)}
          >
            <ExpiresIn session={session} readAtMs={readAtMs} />
          </AnswerRow>
        ))}
      </AnswerList>
      <AnswerList
        title={st('most.title')}
        caption={holders.length === 0 ? null : st('most.caption')}
        none={st(isCounted ? 'most.none' : 'most.unknown')}
      >
        {holders.map((session) => (
          <AnswerRow
            key={session.alias}
            name={shownId(session)}
            role={nameOf(session)?.text}
            aside={placeOf(session)}
            share={(session.ephemeralCount ?? 0) / most}
            onPick={() => onChoose(session.alias)}
          >
            {formatCount(session.ephemeralCount ?? 0, language)}
          </AnswerRow>
        ))}
      </AnswerList>
      <AnswerList
        title={st('hosts.title')}
        caption={
          hosts.length === 0 ? null : (limitText(limits, st) ?? st('hosts.caption', { n: connections }))
        }
        none={st('hosts.none')}
      >
        {hosts.map((each) => (
          <AnswerRow
            key={each.host}
            name={each.host}
            share={each.used ?? each.count / connections}
            problem={isNearLimit(each) ? st('hosts.near') : null}
            onPick={() => onSearch(each.host)}
          >
            {formatCount(each.count, language)}
          </AnswerRow>
        ))}
      </AnswerList>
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
