import type { ConnectionView, ReachResult, StorageView } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

/** API client for the connection to the ensemble. Calls reject with `ApiFault`. */
export const connectionsApi = {
  read: (signal?: AbortSignal) => get<ConnectionView>('/api/connections', signal),
  storage: (signal?: AbortSignal) => get<StorageView>('/api/connections/storage', signal),
  reach: (hosts: string) => post<ReachResult>('/api/connections/reach', { hosts }),
};
