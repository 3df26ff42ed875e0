import { get, post } from '../wire/call.ts';

/** API client for the connection to the ensemble. Calls reject with `ApiFault`. */
export const connectionsApi = {
  read: (signal?: AbortSignal) => get('/api/connections', {}, signal),
  storage: (signal?: AbortSignal) => get('/api/connections/storage', {}, signal),
  reach: (hosts: string) => post('/api/connections/reach', { hosts }),
};
