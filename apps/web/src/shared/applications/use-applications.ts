import { useQuery } from '@tanstack/react-query';
import type { RecognisedApplications } from '@vivarium/contract';
import { applicationsQuery } from '../api/applications.ts';
import { usePastMoment } from '../url/past-moment.ts';

/**
 * Returns the applications (such as Kafka) that were recognised by their znodes; undefined while loading. If the page
 * shows a past time, the list is for that time. Keeps the last result if a fetch fails.
 *
 * `isLive` turns on polling. Set it in only one component per page, because each caller has its own timer.
 */
export function useApplications(isLive = false, isEnabled = true): RecognisedApplications | undefined {
  const at = usePastMoment()?.zxid ?? null;
  return useQuery({ ...applicationsQuery(at, isLive), enabled: isEnabled }).data;
}
