import { KEY_HEADER, type WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { Author } from '../../base/author.ts';

/** Returns who made a request (principal and IP address), together with their confirmations for the write (`guard`). */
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
