import type { WriteGuard } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import type { Author } from '../../base/author.ts';

/** Returns who made a request (principal and IP address), together with their confirmations for the write (`guard`). */
export function authorOf({ principal, ip }: FastifyRequest, guard?: WriteGuard): Author {
  return { ...principal, from: ip, guard };
}
