import { hostname, networkInterfaces } from 'node:os';
import { type Endpoint, isStranger } from '@vivarium/client';
import { isLoopback } from '@vivarium/config';
import { readConfiguration } from '@vivarium/observe';
import { containerRuntime } from '@vivarium/platform';
import type { MemberList } from './members-file.ts';
import { NO_MEMBERS } from './proven-members.ts';

/** A standalone Apache server of 3.5 to 3.9 exits if its AdminServer cannot bind this port on all addresses. */
const ADMIN_SERVER_PORT = 8080;
const pagePorts = new Set<number>();

/** Records that this process serves a page on `port`. Returns a function that removes the record. */
export function notePagePort(port: number): () => void {
  pagePorts.add(port);
  return () => void pagePorts.delete(port);
}

/** Returns how the dashboard's own place can explain that a name does not resolve; null if it cannot. */
export function missingNameCause(): 'kubernetes' | null {
  return containerRuntime() === 'kubernetes' ? 'kubernetes' : null;
}

/**
 * Returns what can explain that `server` refuses a direct connection; null if nothing does. The dashboard's own place
 * is suspected only until an ensemble has answered.
 */
export function refusalCause(
  server: Endpoint,
  { config, members }: MemberList = NO_MEMBERS,
): ReturnType<typeof containerRuntime> | 'pagePort' | 'forward' {
  const lines = [...readConfiguration(config ?? '').members.values()];
  if (lines.length > 1) {
    const isNear =
      lines.some(({ host }) => isThisMachine(host)) || members.some(({ origin }) => origin === 'line');
    return isLoopback(server.host) && !isNear ? 'forward' : null;
  }
  const runtime = containerRuntime();
  if (runtime !== null) return isLoopback(server.host) ? runtime : null;
  const isStoppedEmbeddedMember = isStranger(server);
  return pagePorts.has(ADMIN_SERVER_PORT) && isThisMachine(server.host) && !isStoppedEmbeddedMember
    ? 'pagePort'
    : null;
}

function isThisMachine(host: string): boolean {
  if (isLoopback(host) || host.toLowerCase() === hostname().toLowerCase()) return true;
  try {
    return Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === host));
  } catch {
    // A service with RestrictAddressFamilies may not list them. The refusal is then reported without a cause.
    return false;
  }
}
