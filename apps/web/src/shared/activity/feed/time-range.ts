import { DAY_MS } from '@vivarium/timeline';
import { sourceHas } from '../../source.ts';
import { streamStore } from '../../stores/stream-store.ts';
import type { ActivitySearch, LiveRange } from '../../url/activity-search.ts';
import { OPEN_END_MS } from './feed-filters.ts';

const HOUR_MS = 3_600_000;
const SPANS_MS: Record<LiveRange, number> = {
  '15m': HOUR_MS / 4,
  '1h': HOUR_MS,
  '24h': DAY_MS,
  '7d': 7 * DAY_MS,
  all: Number.POSITIVE_INFINITY,
};

export const serverNowMs = (): number => Date.now() + streamStore.get().skewMs;

/** Returns the range that follows the present; null if the address has a fixed one. Opened files have no present. */
export function liveRangeOf({ from, last = '1h' }: ActivitySearch): LiveRange | null {
  if (from !== undefined) return null;
  return sourceHas('changes') ? last : 'all';
}

/** Returns the selected time range as of now, in ms since 1970. */
export function rangeOf(search: ActivitySearch): { readonly fromMs: number; readonly toMs: number } {
  const live = liveRangeOf(search);
  if (live === null) return { fromMs: Number(search.from), toMs: Number(search.to) };
  return { fromMs: Math.max(0, Math.floor(serverNowMs() - SPANS_MS[live])), toMs: OPEN_END_MS };
}
