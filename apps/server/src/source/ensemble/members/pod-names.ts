import { formatEndpoint } from '@vivarium/client';
import { hostOf } from '@vivarium/contract';
import { EVERYWHERE } from '@vivarium/observe';
import { isPodName, type MemberView } from '@vivarium/timeline';
import { type ConfiguredServer, isLoopback, type ServerLines } from './server-lines.ts';

const ORDINAL = /\d+(?=\.)/;

/** Returns the name that a pod also has while it is not polled; null if its server line is not that of a pod. */
export function podName(line: ConfiguredServer, lines: ServerLines): string | null {
  const host = EVERYWHERE.has(line.host) ? hostByOrdinal(line.sid, lines) : line.host;
  const isShared = lines.values().some((other) => other.sid !== line.sid && other.host === host);
  if (host === null || isShared || !isPodName(host)) return null;
  return line.client === null
    ? `server.${line.sid} (${host})`
    : formatEndpoint({ host, port: line.client.port });
}

/** Many pods have 0.0.0.0 in their own line. The host follows from the other lines, if these agree on it. */
function hostByOrdinal(sid: number, lines: ServerLines): string | null {
  const [first, ...others] = [...lines.values()]
    .filter((line) => line.sid !== sid)
    .map((line) => line.host.replace(ORDINAL, (ordinal) => String(Number(ordinal) + sid - line.sid)));
  return first !== undefined && others.length > 0 && others.every((host) => host === first) ? first : null;
}

/** Returns the name by which programs know a member: for a forwarded pod, the address in the connect string. */
export function givenName({ name, address }: Pick<MemberView, 'name' | 'address'>): string {
  return isPodName(name) && isLoopback(hostOf(address)) ? address : name;
}

/** Replaces each address of a pod in a text with the name that kubectl uses: `zk-0.hs.shop.svc:2181` becomes `zk-0`. */
export function shortenPodNames(text: string): string {
  return text.replace(/(?:\.[\w-]+)+\.svc[\w.-]*:\d+/g, '');
}

/** Returns the name under which a member's past may be stored. A port stands for one pod only if each has its own. */
export function storedName(
  member: Pick<MemberView, 'name' | 'address'>,
  members: readonly { readonly isPolled?: boolean }[],
): string {
  return members.every(({ isPolled }) => isPolled !== false) ? givenName(member) : member.name;
}

/**
 * Completes `POD.SERVICE`, which resolves only in the pod's own namespace, by the namespace and domain of the given
 * name of a service or pod. Returns null if either name has another form.
 */
export function inNamespaceOf(given: string, host: string): string | null {
  const [, service, ...rest] = host.split('.');
  const labels = given.split('.');
  const domain = labels.slice(labels[0] !== service && labels[1] === service ? 2 : 1);
  const isNamespace = domain.length === 1 || domain[1] === 'svc';
  return isPodName(host) && rest.length === 0 && isNamespace ? [host, ...domain].join('.') : null;
}
