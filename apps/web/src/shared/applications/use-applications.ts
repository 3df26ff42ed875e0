import { useQuery } from '@tanstack/react-query';
import type { ApplicationList } from '@vivarium/contract';
import { usePastMoment } from '../url/past-moment.ts';
import { get } from '../wire/call.ts';

/** Cache lifetime and polling interval of the application list, ms. */
const FRESH_MS = 10_000;

/**
 * Returns the recognised applications, live or at the past time that the page shows; undefined while loading. Keeps the
 * last result if a fetch fails. `isLive` turns on polling; set it once per page, as each caller has its own timer.
 */
export function useApplications(isLive = false, isEnabled = true): ApplicationList | undefined {
  const at = usePastMoment()?.zxid ?? null;
  const { data } = useQuery({
    queryKey: at === null ? ['applications'] : ['applications', at],
    queryFn: ({ signal }) =>
      get<ApplicationList>(at === null ? '/api/applications' : `/api/applications?at=${at}`, signal),
    enabled: isEnabled,
    staleTime: at === null ? FRESH_MS : Number.POSITIVE_INFINITY,
    refetchInterval: isLive && at === null && FRESH_MS,
  });
  return data;
}
