import { PageSessions } from '../../../apps/server/src/auth/page-sessions.ts';
import { hashSecret } from '../../../apps/server/src/auth/random-secret.ts';
import type { Sessions } from './messages.ts';

/**
 * Makes this process accept the sessions of earlier ones, and calls `save` after each sign-in and sign-out. It patches
 * the class from outside, so that the product has no option for this. Requests still need their cookie and key.
 */
export function keepSessions(earlier: Sessions, save: (sessions: Sessions) => void): void {
  const kept = new Map(earlier);
  const { open, find, end } = PageSessions.prototype;
  PageSessions.prototype.open = function (session) {
    const entry = open.call(this, session);
    const id = hashSecret(entry.secret);
    const opened = find.call(this, id);
    if (opened !== null) save(kept.set(id, opened));
    return entry;
  };
  PageSessions.prototype.find = function (id) {
    return find.call(this, id) ?? kept.get(id) ?? null;
  };
  PageSessions.prototype.end = function (id) {
    end.call(this, id);
    if (kept.delete(id)) save(kept);
  };
}
