import type { EndedSession, EndedSessions } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { DAY_MS } from '@vivarium/timeline';
import type { SessionEnds } from '../../source/sessions/session-ends.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';

export interface EndedSessionsDeps {
  readonly sessionEnds: SessionEnds;
  readonly aliases: SessionAliases;
  /** Returns a session's role, such as Kafka broker, by the session's alias; null if the role is unknown. */
  readonly clientOf: (alias: string) => EndedSession['client'];
  readonly wallMs: () => number;
}

/** Returns the owners of ephemeral znodes that ended in the last 24 hours, latest first; null without the tap. */
export function endedSessions(deps: EndedSessionsDeps, withIds: boolean): EndedSessions | null {
  const owners = deps.sessionEnds.owners();
  if (owners === null) return null;
  const fromMs = deps.wallMs() - DAY_MS;
  const recent = owners.ended.filter(({ atMs }) => atMs >= fromMs);
  return {
    sinceMs: Math.max(owners.sinceMs, fromMs),
    sessions: recent.reverse().map(({ session, ...rest }) => {
      const alias = deps.aliases.of(session);
      return { ...rest, alias, id: withIds ? hex64(session) : null, client: deps.clientOf(alias) };
    }),
  };
}
