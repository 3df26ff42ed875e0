import type { Model } from '../../model/model.ts';
import { patronictl, SHOW_CONTROL_DATA } from './commands.ts';

/** Returns what decides how a cluster without a leader recovers. */
export function candidatesOf({ processes, failoverOff }: Model, root: string) {
  const all = processes ?? [];
  const inSync = all.filter(({ cells }) => cells?.sync != null);
  const last = all.find(({ cells }) => cells?.last === 'leader');
  return {
    isPaused: failoverOff !== undefined,
    /** Set if synchronous mode lets none of the running members lead. */
    isBlocked: inSync.length > 0 && inSync.every(({ state }) => state !== 'live'),
    /** The last leader, if the znodes prove it. Only it is sure to have every committed transaction. */
    last,
    copy: last === undefined ? SHOW_CONTROL_DATA : patronictl('list', root),
  };
}
