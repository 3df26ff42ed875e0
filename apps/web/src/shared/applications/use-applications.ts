import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { OutlineView, RecognisedApplication, RecognisedApplications } from '@vivarium/contract';
import { useEffect } from 'react';
import { applicationsQuery, FRESH_MS, refreshApplications } from '../api/applications.ts';
import { useLanguage } from '../i18n/language.ts';
import { isWithin } from '../path.ts';
import { useRefetchAfterNews } from '../stores/after-news.ts';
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
  useRefetchAfterNews(applicationsQuery(at), isLive && isEnabled && at === null ? FRESH_MS : null);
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

/**
 * Fetches the live applications again when the outline shows another top-level path, or other clients of an
 * application. Otherwise "0 brokers" would stand beside the drawn brokers until the next poll.
 */
export function useApplicationsFollow(
  outline: OutlineView | null,
  recognised: readonly RecognisedApplication[],
): void {
  const client = useQueryClient();
  const drawn = (outline?.applications ?? [])
    .map(({ path, ephemerals }) =>
      recognised.some(({ root }) => isWithin(root, path) || isWithin(path, root))
        ? `${path} ${ephemerals}`
        : path,
    )
    .join('\n');
  useEffect(() => {
    if (drawn !== '') refreshApplications(client);
  }, [client, drawn]);
}
