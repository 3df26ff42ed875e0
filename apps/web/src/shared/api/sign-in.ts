import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { getAddress } from '../wire/address.ts';
import { get, post } from '../wire/call.ts';

export const meQuery = queryOptions({ queryKey: ['me'], queryFn: () => get('/api/server/me') });

export const signOutMutation = mutationOptions({ mutationFn: () => post('/api/leave', {}) });

/** Fetches a single-use ticket, which authenticates a request that cannot send the key header. */
export async function fetchTicket(): Promise<string> {
  return (await post('/api/ticket', {})).ticket;
}

/** Returns the URL of the WebSocket, whose first message must contain a ticket. */
export function streamAddress(): string {
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}${getAddress('/api/stream')}`;
}
