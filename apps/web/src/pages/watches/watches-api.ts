import type { WatchList } from '@vivarium/contract';
import { get } from '../../shared/wire/call.ts';

export interface WatchAsk {
  /** How to group the listed watches; null fetches only the totals. */
  readonly by: 'path' | 'session' | null;
  readonly path: string | null;
}

/** Fetches the watch totals and, if `by` is set, the watches grouped by path or session. Rejects with `ApiFault`. */
export function readWatches({ by, path }: WatchAsk, signal?: AbortSignal): Promise<WatchList> {
  return get('/api/watches', { rows: by, path }, signal);
}
