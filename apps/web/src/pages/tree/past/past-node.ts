import { useQuery } from '@tanstack/react-query';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { api } from '../../../shared/wire/api.ts';

/** Fetches the state of a znode at a past zxid. */
export function usePastNode(path: string, { zxid }: PastMoment) {
  return useQuery({
    queryKey: ['past node', zxid, path],
    queryFn: ({ signal }) => api.node(path, signal, zxid),
  });
}
