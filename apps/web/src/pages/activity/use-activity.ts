import { useQuery } from '@tanstack/react-query';
import { activityQuery } from '../../shared/api/activity.ts';
import { sourceHas } from '../../shared/source.ts';
import { useMotion } from '../../shared/stores/motion.ts';
import { streamStore } from '../../shared/stores/stream-store.ts';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';

/** Length of the time range in the live view, ms. */
const LIVE_MS = 900_000;
/** Polling intervals, ms: the normal one, and the one used while the user has paused animations. */
const FOLLOW_MS = 2_000;
const PAUSED_MS = 5_000;
/** Keep polling for this long after the range ends, because the server records events with a delay, ms. */
const LATE_MS = 10_000;

const ALL_TIME = { from: '0', to: '9'.repeat(14) };

/** Fetches the entries of the selected time range, and polls until the range has ended. */
export function useActivity({ sel: _selected, ...search }: ActivitySearch) {
  const { isPaused } = useMotion();
  const { from, to } = search;
  const isLive = from === undefined || to === undefined;
  return useQuery({
    ...activityQuery(search, sourceHas('changes') ? liveRange : () => ALL_TIME),
    refetchInterval: () => {
      const isOver = !isLive && Number(to) + LATE_MS < Date.now() + streamStore.get().skewMs;
      return sourceHas('changes') && !isOver && (isPaused ? PAUSED_MS : FOLLOW_MS);
    },
  });
}

function liveRange(): { from: string; to: string } {
  const nowMs = Date.now() + streamStore.get().skewMs;
  return { from: String(Math.floor(nowMs - LIVE_MS)), to: String(Math.ceil(nowMs + FOLLOW_MS)) };
}
