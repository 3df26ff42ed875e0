import { sessionsOf } from '@vivarium/timeline';
import { isAt } from '../../store/client-registry.ts';
import { sessionRecordsIn } from '../../store/session-end-store.ts';
import type { TimedEntry } from './list-parts.ts';
import type { EventsRequest } from './listed-events.ts';

/** For lists without groups: returns each recorded session end as a `closeSession` write whose zxid is unknown. */
export function sessionEndWrites(request: EventsRequest): TimedEntry[] {
  const { log, isTapped, fromMs, toMs, filters, aliasOf, addressOf } = request;
  const { path, session: alias, client, who } = filters;
  if (isTapped || path !== undefined || who !== undefined) return [];
  const ends = sessionRecordsIn(log.events).ends.filter(
    ({ isOwn, atMs }) => !isOwn && atMs >= fromMs && atMs <= toMs,
  );
  return ends.flatMap((end) =>
    sessionsOf(end).flatMap(({ session }): TimedEntry[] => {
      if (alias !== undefined && aliasOf(session) !== alias) return [];
      if (client !== undefined && !isAt(addressOf(session), client)) return [];
      const { atMs } = end;
      const isUnasked = end.how === 'expired';
      const told = {
        ...({ kind: 'write', op: 'closeSession', reason: isUnasked ? 'serious' : 'filter' } as const),
        ...{ zxid: 0, path: null, note: 0, who: null, job: null, more: 0 },
        ...{ position: Math.round(atMs), atMs, lastAtMs: atMs, session, isUnasked },
      };
      return [{ atMs, about: 'sessions', told }];
    }),
  );
}
