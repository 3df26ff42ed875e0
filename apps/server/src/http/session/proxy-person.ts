import { readSecret } from '@vivarium/config';
import { isWithinNetworks } from '@vivarium/platform';
import type { FastifyRequest } from 'fastify';
import { isSame } from '../../auth/page-sessions.ts';
import type { AddressSettings } from '../../auth/public-address.ts';
import { hashSecret } from '../../auth/random-secret.ts';
import type { Person } from '../../base/principal.ts';

export const PROXY_SECRET_HEADER = 'x-vivarium-proxy-secret';

/**
 * Returns the person that a trusted proxy names in its headers. Anybody can send such headers, so they are accepted
 * only if the connection comes from one of `trustedProxies` and the request carries the proxy's shared secret.
 */
export function proxyPerson({ team }: Pick<AddressSettings, 'team'>, request: FastifyRequest): Person | null {
  const { signIn, server } = team?.current() ?? {};
  if (signIn?.proxy == null || server === undefined) return null;
  const { user, groups, secret } = signIn.proxy;
  const name = headerOf(request, user);
  const shown = headerOf(request, PROXY_SECRET_HEADER);
  // Use the socket's address, because an address in a header can be forged.
  const peer = request.raw.socket.remoteAddress ?? '';
  if (name === null || shown === null || !isWithinNetworks(server.trustedProxies, peer)) return null;
  if (!isSame(hashSecret(shown), hashSecret(readSecret(secret, 'login.proxy.secret')))) return null;
  // A comma means that the proxy appended to a user header that the visitor sent, instead of replacing it. Reject it.
  if (name.includes(',')) return null;
  const listed = groups === null ? null : headerOf(request, groups);
  return {
    id: `user:${name.toLowerCase()}`,
    name,
    groups: (listed ?? '')
      .split(',')
      .map((each) => each.trim())
      .filter((each) => each !== ''),
  };
}

/** Whether `current`, from the proxy's current headers, has the same id and groups as the person who began the session. */
export function isSamePerson(previous: Person | undefined, current: Person | null): boolean {
  return (
    current !== null &&
    previous?.id === current.id &&
    previous.groups.join('\n') === current.groups.join('\n')
  );
}

function headerOf({ headers }: FastifyRequest, name: string): string | null {
  const value = headers[name.toLowerCase()];
  const text = Array.isArray(value) ? value.join(',') : (value ?? '');
  // Node.js reads headers as Latin-1, but proxies send names in UTF-8.
  return text === '' ? null : Buffer.from(text, 'latin1').toString('utf8').trim();
}
