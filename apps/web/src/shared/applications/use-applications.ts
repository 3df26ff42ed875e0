import { useQuery } from '@tanstack/react-query';
import type { Change, RecognisedApplication, RecognisedApplications } from '@vivarium/contract';
import { applicationsQuery, FRESH_MS } from '../api/applications.ts';
import { useLanguage } from '../i18n/language.ts';
import { isWithin } from '../path.ts';
import { areAllChangesReported, useSummaryView } from '../stores/summary-view.ts';
import { usePastMoment } from '../url/past-moment.ts';

/**
 * Returns the applications (such as Kafka) that were recognised by their znodes; undefined while loading. If the page
 * shows a past time, the list is for that time. Keeps the last result if a fetch fails.
 *
 * `isLive` keeps it current.
 */
export function useApplications(isLive = false, isEnabled = true): RecognisedApplications | undefined {
  const at = usePastMoment()?.at ?? null;
  const query = useQuery({ ...applicationsQuery(at), enabled: isEnabled });
  useSummaryView(applicationsQuery(at), isLive && isEnabled && at === null ? { intervalMs: FRESH_MS } : null);
  return query.data;
}

/** Returns the names of the roles that sessions can have. Other changes of the applications cause no render. */
export function useRoleNames(): RecognisedApplications['roles'] | undefined {
  const at = usePastMoment()?.at ?? null;
  return useQuery({ ...applicationsQuery(at), select: ({ roles }) => roles }).data;
}

/** Returns a function that names a kind of application. A kind that this server does not know is named by its id. */
export function useKindName(): (kind: string) => string {
  const language = useLanguage();
  const kinds = useApplications()?.kinds;
  return (kind) => kinds?.[kind]?.[language] ?? kind;
}

/** Returns the applications for the Overview's cards. "0 brokers" must not stand beside the drawn brokers for long. */
export function useDrawnApplications(): RecognisedApplication[] | undefined {
  const recognised = useApplications()?.applications;
  const at = usePastMoment()?.at ?? null;
  const isUrgent = (change: Change): boolean => changesCards(change, recognised ?? []);
  useSummaryView(applicationsQuery(at), at === null ? { intervalMs: FRESH_MS, isUrgent } : null);
  return recognised;
}

/** Whether a top-level znode or one of an application has come or gone. */
export function changesCards(
  change: Change,
  recognised: readonly Pick<RecognisedApplication, 'root'>[],
): boolean {
  if (change.kind === 'outline') return !areAllChangesReported();
  if (change.kind !== 'event') return false;
  const { what, path } = change.event;
  if (path === null || what === 'znodeChanged') return false;
  return path.lastIndexOf('/') === 0 || recognised.some(({ root }) => isWithin(path, root));
}
