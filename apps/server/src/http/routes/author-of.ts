import querystring from 'node:querystring';
import { CONFIRMED_MEMBERS_HEADER, KEY_HEADER, type WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { Author } from '../../base/author.ts';

/** Returns who made a request (principal and IP address), together with their confirmations for the write (`guard`). */
export function authorOf({ principal, ip, headers }: FastifyRequest, guard?: WriteGuard): Author {
  const confirmed = headers[CONFIRMED_MEMBERS_HEADER];
  const confirmedMembers =
    typeof confirmed === 'string' ? querystring.unescape(confirmed).split(', ') : undefined;
  return { ...principal, from: ip, guard, confirmedMembers };
}

/**
 * Returns the confirmations sent with a write. Only the web UI must confirm an ACL that locks somebody out; other API
 * clients are exempt for backward compatibility.
 */
export function guardOf({ headers }: FastifyRequest, guard?: WriteGuard): WriteGuard | undefined {
  return headers[KEY_HEADER] === undefined ? { ...guard, lockOut: true } : guard;
}
