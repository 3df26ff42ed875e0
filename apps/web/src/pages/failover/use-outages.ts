import { useQuery } from '@tanstack/react-query';
import { otherOutages } from '@vivarium/base';
import type { Change, EnsembleView, OutageList } from '@vivarium/contract';
import { outagesQuery } from '../../shared/api/activity.ts';
import { useSummaryView } from '../../shared/stores/summary-view.ts';

const INTERVAL_MS = 5_000;
const NONE: OutageList = { members: [], missedElections: [] };

const isUrgent = ({ kind }: Change): boolean => kind === 'notices';

/** Reads the outages that have no election record, and keeps them current. */
export function useOutages(ensemble: EnsembleView | null): {
  outages: OutageList;
  isLoaded: boolean;
  error: Error | null;
} {
  const { data, error } = useQuery(outagesQuery);
  useSummaryView(outagesQuery, { intervalMs: INTERVAL_MS, isUrgent });
  const isLoaded = data !== undefined && ensemble !== null;
  return { outages: isLoaded ? otherOutages(data, ensemble) : NONE, isLoaded, error };
}
