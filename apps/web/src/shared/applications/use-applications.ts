import { useQuery } from '@tanstack/react-query';
import type { ApplicationList } from '@vivarium/contract';
import { usePastMoment } from '../url/past-moment.ts';
import { get } from '../wire/call.ts';

/** Cache lifetime and polling interval of the application list, ms. */
const FRESH_MS = 10_000;

/**
 * Returns the applications (such as Kafka) that were recognised by their znodes; undefined while loading. If the page
 * shows a past time, the list is for that time. Keeps the last result if a fetch fails.
 *
 * `isLive` turns on polling. Set it in only one component per page, because each caller has its own timer.
 */
export function useApplications(isLive = false, isEnabled = true): ApplicationList | undefined {
  const at = usePastMoment()?.zxid ?? null;
  const { data } = useQuery({
    queryKey: at === null ? ['applications'] : ['applications', at],
    queryFn: ({ signal }) => get('/api/applications', { at }, signal),
    enabled: isEnabled,
    staleTime: at === null ? FRESH_MS : Number.POSITIVE_INFINITY,
    refetchInterval: isLive && at === null && FRESH_MS,
  });
  return data;
}
