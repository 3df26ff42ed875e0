import type { SessionList } from '@vivarium/contract';
import { hostOf } from '@vivarium/contract';
import { Verdict } from '../../shared/member/verdict.tsx';
import { isLate } from './answers.ts';
import { useSessionTexts } from './en.ts';

export interface SessionsHeadingProps {
  /** Null while nothing is known about the sessions. */
  readonly list: SessionList | null;
}

/** Page heading that says whether any session is about to expire. */
export function SessionsHeading({ list }: SessionsHeadingProps) {
  const st = useSessionTexts();
  // Sessions do not expire while there is no leader, so show the health of the ensemble instead.
  if (list === null || !list.timeoutsCount) return <Verdict />;
  const clients = list.sessions.filter(({ own }) => !own);
  const late = clients.filter((session) => isLate(session, list.readAtMs)).length;
  const isKnown = clients.some(({ expiresMs }) => expiresMs !== null);
  const hosts = new Set(list.sessions.flatMap(({ address }) => (address === null ? [] : [hostOf(address)])));
  const others = clients.length - late;
  const ownCount = list.sessions.length - clients.length;
  return (
    <Verdict
      answer={
        late > 0 ? (
          <>
            <strong>{st('heading.late', { n: late })}</strong>
            {others === 0 ? null : st('heading.others', { n: others })}
          </>
        ) : (
          <>
            <strong>{st('heading.clients', { n: clients.length })}</strong>
            {isKnown ? st('heading.fine') : null}
          </>
        )
      }
      caption={
        <span className="caption">
          {hosts.size === 0
            ? st('caption', { n: list.sessions.length })
            : st('heading.hosts', { n: list.sessions.length, hosts: hosts.size })}
          {ownCount === 0 ? null : st('heading.own', { n: ownCount })}
        </span>
      }
    />
  );
}
