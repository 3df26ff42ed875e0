import { KEY_HEADER, type WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { Author } from '../guard/author.ts';

/** Returns the author of a request: its principal and IP address, with the write confirmations in `guard`. */
export function authorOf({ principal, ip }: FastifyRequest, guard?: WriteGuard): Author {
  return { ...principal, from: ip, guard };
}

/**
 * Returns the confirmations sent with a write. Only the web UI must confirm an ACL that locks somebody out; other API
 * clients are exempt for backward compatibility.
 */
export function guardOf({ headers }: FastifyRequest, guard?: WriteGuard): WriteGuard | undefined {
  return headers[KEY_HEADER] === undefined ? { ...guard, lockOut: true } : guard;
}
