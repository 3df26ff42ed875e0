import { useQuery } from '@tanstack/react-query';
import type { Change, OutlineView, RecognisedApplication, RecognisedApplications } from '@vivarium/contract';
import { useRef } from 'react';
import { applicationsQuery, FRESH_MS } from '../api/applications.ts';
import { useLanguage } from '../i18n/language.ts';
import { isWithin } from '../path.ts';
import { useSummaryView } from '../stores/summary-view.ts';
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
  const drawn = useRef('');
  const isUrgent = (change: Change): boolean => {
    const before = drawn.current;
    if (change.kind === 'outline') drawn.current = drawnBesideCards(change.outline, recognised ?? []);
    return drawn.current !== before;
  };
  useSummaryView(applicationsQuery(at), at === null ? { intervalMs: FRESH_MS, isUrgent } : null);
  return recognised;
}

/** Returns what the outline shares with the cards: the top-level paths, and the clients of each application. */
function drawnBesideCards(
  outline: OutlineView,
  recognised: readonly Pick<RecognisedApplication, 'root'>[],
): string {
  const hasCard = (path: string): boolean =>
    recognised.some(({ root }) => isWithin(root, path) || isWithin(path, root));
  return outline.applications
    .map(({ path, ephemerals }) => (hasCard(path) ? `${path} ${ephemerals}` : path))
    .join('\n');
}
