import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { getAddress } from '../http/address.ts';
import { abortReads, get, post } from '../http/call.ts';

export const meQuery = queryOptions({ queryKey: ['me'], queryFn: () => get('/api/server/me') });

export const signOutMutation = mutationOptions({ mutationFn: () => post('/api/leave', {}) });

/** Fetches a single-use ticket, which authenticates a request that cannot send the key header. */
export async function fetchTicket(signal?: AbortSignal): Promise<string> {
  return (await post('/api/ticket', {}, signal)).ticket;
}

/** Browsers keep this many connections to one host. */
const CONNECTIONS_MAX = 6;
const PROBE_MS = 2_000;

/**
 * Fetches a ticket after the network may have dropped the browser's idle connections without notice. It sends a request
 * on each of them, and aborts the unanswered ones, which closes their connections.
 */
export function probeForTicket(): Promise<string> {
  abortReads();
  return Promise.any(
    Array.from({ length: CONNECTIONS_MAX }, () => fetchTicket(AbortSignal.timeout(PROBE_MS))),
  );
}

/** Returns the URL of the WebSocket, whose first message must contain a ticket. */
export function streamAddress(): string {
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}${getAddress('/api/stream')}`;
}
