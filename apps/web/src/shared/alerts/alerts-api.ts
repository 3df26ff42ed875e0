import { get, post } from '../wire/call.ts';

/** API client for alerts. Calls reject with `ApiFault`. */
export const alertsApi = {
  read: (signal?: AbortSignal) => get('/api/alerts', {}, signal),
  test: (to: number) => post('/api/alerts/test', { to }),
};
