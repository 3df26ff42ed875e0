import type { AlertsView, AlertTestResult } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

/** API client for alerts. Calls reject with `ApiFault`. */
export const alertsApi = {
  read: (signal?: AbortSignal) => get<AlertsView>('/api/alerts', signal),
  test: (to: number) => post<AlertTestResult>('/api/alerts/test', { to }),
};
