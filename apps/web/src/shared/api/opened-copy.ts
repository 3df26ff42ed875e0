import { queryOptions } from '@tanstack/react-query';
import type { CopyPart } from '@vivarium/contract';
import { get } from '../http/call.ts';

/** Interval at which the progress is fetched, ms. */
const PROGRESS_MS = 400;

/** Describes the opened files of this page. Makes the server read `part`, and polls until it has. */
export const openedCopyQuery = (part: CopyPart | null) =>
  queryOptions({
    queryKey: ['opened copy', part],
    queryFn: ({ signal }) => get('/api/files/copy', { read: part }, signal),
    refetchInterval: ({ state: { data } }) => {
      const state = part === null ? undefined : data?.[part].state;
      return (state === 'unread' || state === 'reading') && PROGRESS_MS;
    },
  });
