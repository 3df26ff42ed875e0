import type { SessionEndCause } from '@vivarium/timeline';
import type { LoggedFacts } from '../../../src/history/activity/store/event-log.ts';

/** Returns the record of sessions that polling last saw at `fromMs`, and missed at `atMs`. */
export function endLine(sessions: string[], how: SessionEndCause, fromMs: number, atMs: number): LoggedFacts {
  const clients = [{ host: null, timeoutMs: null, ephemerals: null, sessions }];
  const facts = { revision: how === 'unknown' ? 1 : 2, how, evidence: [], isOwn: false, fromMs, atMs };
  return { kind: 'sessionEnd', id: String(sessions[0]), ...facts, count: sessions.length, clients };
}
