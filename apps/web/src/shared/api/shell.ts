import type { ShellBody, ShellCompleteBody } from '@vivarium/contract';
import { post } from '../http/call.ts';

// The shell's store queues the commands and keeps their results while the user visits other pages.

export const runShellLine = (body: ShellBody) => post('/api/shell', body);

export const fetchCompletions = (body: ShellCompleteBody) => post('/api/shell/complete', body);

/** Waits for the watch notifications of a shell session. */
export const fetchShellEvents = (session: string) => post('/api/shell/events', { session });
