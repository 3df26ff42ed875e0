import type { Match } from '@vivarium/contract';
import {
  type CachedZnode,
  isDeleted,
  type ZnodeReport,
  type ZnodeStore,
} from '../../../shared/stores/znodes.ts';

/** A znode that a search has found. It has no `stat` until it has been in view. */
export interface Hit extends Omit<Match, 'stat'> {
  readonly stat?: Match['stat'];
  readonly bytes?: number | null;
}

/** A search match in a znode. The znode's stat and value are in the store. */
export interface MatchResult {
  readonly location: Omit<Match, 'stat' | 'text' | 'isMasked'>;
  readonly entry: Readonly<CachedZnode>;
  /** The version that was tested; null if the value could not be read. */
  readonly tested: { readonly czxid: string; readonly mzxid: string } | null;
}

export function recordMatches(
  store: ZnodeStore,
  matches: readonly Match[],
  requestedAt: number,
): MatchResult[] {
  const reports: [string, ZnodeReport][] = [];
  const results: MatchResult[] = [];
  for (const { stat, text = null, isMasked, ...location } of matches) {
    if (stat !== null) reports.push([location.path, isMasked ? { stat, text, isMasked } : { stat, text }]);
    results.push({
      location,
      entry: store.entry(location.path),
      tested: stat && { czxid: stat.czxid, mzxid: stat.mzxid },
    });
  }
  store.record(reports, requestedAt);
  return results;
}

/** Whether the store has the value that was tested. */
export function isTested(result: MatchResult | null | undefined): boolean {
  const state = result?.entry.state;
  if (!state?.stat || state.stat.mzxid !== result?.tested?.mzxid) return false;
  return state.text !== undefined || state.isMasked === true;
}

/** Returns a result with the current state of its znode; null if that is deleted. */
export function hitOf(result: MatchResult): Hit | null {
  const { location, entry, tested } = result;
  const { state } = entry;
  if (tested === null || state?.isDenied) return { ...location, detail: null, stat: null };
  if (state === undefined) return location;
  if (isDeleted(state, tested.czxid)) return null;
  // A version that was neither tested nor shown counts as unread, so that selecting it tests it first.
  if (!isTested(result) && !(state.isLive && state.text !== undefined)) return location;
  const hit = { ...location, stat: state.stat, text: state.text ?? null };
  return state.isMasked ? { ...hit, isMasked: true } : hit;
}
