import type {
  ShellBody,
  ShellCompleteBody,
  ShellCompletions,
  ShellEvents,
  ShellEventsBody,
  ShellResult,
} from '@vivarium/contract';
import { post } from '../../shared/wire/call.ts';

/** API client for the shell. Calls reject with `ApiFault`. */
export const shellApi = {
  run: (body: ShellBody) => post<ShellResult>('/api/shell/', body),
  complete: (body: ShellCompleteBody) => post<ShellCompletions>('/api/shell/complete', body),
  events: (body: ShellEventsBody) => post<ShellEvents>('/api/shell/events', body),
};
