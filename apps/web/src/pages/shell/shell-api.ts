import type { ShellBody, ShellCompleteBody, ShellEventsBody } from '@vivarium/contract';
import { post } from '../../shared/wire/call.ts';

/** API client for the shell. Calls reject with `ApiFault`. */
export const shellApi = {
  run: (body: ShellBody) => post('/api/shell', body),
  complete: (body: ShellCompleteBody) => post('/api/shell/complete', body),
  events: (body: ShellEventsBody) => post('/api/shell/events', body),
};
