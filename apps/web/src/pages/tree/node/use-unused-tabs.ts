import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { quotaQuery } from '../../../shared/api/quota.ts';
import { nodeSessionsQuery } from '../../../shared/api/sessions.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useCapability } from '../../../shared/stores/capabilities.ts';
import { useIsPainted } from '../../../shared/ui/loading/use-is-painted.ts';
import type { Tab } from '../../../shared/url/tree-search.ts';

/**
 * Returns which of the tabs Watches and Quota a znode is not known to need. The znode's menu opens them in any case.
 * Only embedded members are asked for watches unprompted, because `wchc` can stall a member.
 */
export function useUnusedTabs(path: string, isLoaded: boolean): Tab[] {
  const enabled = useIsPainted(isLoaded ? path : undefined) && sourceHas('sessions');
  const isFree = useCapability('freeQueries');
  const quota = useQuery({ ...quotaQuery(path), enabled }).data;
  const sessions = useQuery({
    ...nodeSessionsQuery(path),
    enabled: enabled && isFree,
    // Below a recursive watch, the tab would otherwise disappear and return at each step.
    placeholderData: keepPreviousData,
  }).data;
  return [
    ...(sessions?.toldOfData?.length ? [] : (['watches'] as const)),
    ...(quota?.at === path ? [] : (['quota'] as const)),
  ];
}
