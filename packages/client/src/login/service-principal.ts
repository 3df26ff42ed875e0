import { lookup, lookupService } from 'node:dns/promises';
import type { KerberosCredentials } from './kerberos-credentials.ts';

/** Longest wait for reverse DNS; then the host is used as it is written. */
const DNS_TIMEOUT_MS = 2_000;

/**
 * Returns the principal of a server, by the rules of Apache's SaslServerPrincipal. `address` is the server's IP address;
 * null if only a proxy knows it.
 */
export async function servicePrincipalOf(
  {
    servicePrincipal,
    serviceName = 'zookeeper',
    serverRealm,
    canonicalizeHostname = true,
  }: KerberosCredentials,
  host: string,
  address: string | null,
  nameOf: (address: string) => Promise<string | null> = canonicalName,
): Promise<string> {
  const pattern = servicePrincipal ?? `${serviceName}/_HOST`;
  const isLookedUp = pattern.includes('_HOST') && canonicalizeHostname && address !== null;
  const name = (isLookedUp ? await nameOf(address) : null) ?? host;
  const principal = pattern.replace('_HOST', () => name.toLowerCase().replace(/\.$/, ''));
  return serverRealm === undefined || principal.includes('@') ? principal : `${principal}@${serverRealm}`;
}

/** Returns the name of an address by reverse DNS. Like Java, accepts it only if it resolves to that address again. */
function canonicalName(address: string): Promise<string | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), DNS_TIMEOUT_MS).unref();
    lookupService(address, 0)
      .then(async ({ hostname }) => {
        const addresses = await lookup(hostname, { all: true });
        return hostname !== address && addresses.some((each) => each.address === address) ? hostname : null;
      })
      .then(resolve, () => resolve(null))
      .finally(() => clearTimeout(timer));
  });
}
