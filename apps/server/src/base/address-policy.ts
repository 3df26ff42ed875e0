import { lookup } from 'node:dns/promises';
import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';

/**
 * Addresses that a user can never make the server contact: cloud metadata services, link-local, multicast, reserved and
 * unspecified addresses. A rule for IPv4 also matches the same address mapped into IPv6.
 */
const REFUSED = new BlockList();
REFUSED.addSubnet('0.0.0.0', 8, 'ipv4');
REFUSED.addSubnet('169.254.0.0', 16, 'ipv4');
REFUSED.addSubnet('192.0.0.0', 24, 'ipv4');
REFUSED.addSubnet('224.0.0.0', 4, 'ipv4');
REFUSED.addSubnet('240.0.0.0', 4, 'ipv4');
REFUSED.addAddress('100.100.100.200', 'ipv4');
REFUSED.addAddress('168.63.129.16', 'ipv4');
REFUSED.addSubnet('fe80::', 10, 'ipv6');
REFUSED.addSubnet('fec0::', 10, 'ipv6');
REFUSED.addSubnet('ff00::', 8, 'ipv6');
REFUSED.addAddress('fd00:ec2::254', 'ipv6');
REFUSED.addAddress('fd20:ce::254', 'ipv6');
// IPv6 ranges that embed an IPv4 address, for translation or tunnelling. They are refused because the dashboard does
// not need them and does not check the embedded address.
REFUSED.addSubnet('64:ff9b::', 96, 'ipv6');
REFUSED.addSubnet('64:ff9b:1::', 48, 'ipv6');
REFUSED.addSubnet('2001::', 32, 'ipv6');
REFUSED.addSubnet('2002::', 16, 'ipv6');
REFUSED.addSubnet('::ffff:0:0:0', 96, 'ipv6');
REFUSED.addSubnet('::', 96, 'ipv6');

/** Loopback addresses, which are allowed. This includes `::1`, even though it is in the refused range `::/96`. */
const LOOPBACK = new BlockList();
LOOPBACK.addSubnet('127.0.0.0', 8, 'ipv4');
LOOPBACK.addAddress('::1', 'ipv6');

/** A checked address. Connect to it instead of resolving the name again, which could return another one. */
export interface CheckedAddress {
  readonly address: string;
  readonly family: 4 | 6;
}

/** Returns the addresses of a host name. */
export type Resolve = (
  host: string,
) => Promise<readonly { readonly address: string; readonly family: number }[]>;

const resolveName: Resolve = (host) => lookup(host, { all: true });

/** Whether the dashboard may connect to an IP address, in any notation. */
export function isDiallable(address: string): boolean {
  return matches(LOOPBACK, address) || (isIP(address) !== 0 && !matches(REFUSED, address));
}

/** Whether an address belongs to this machine. Used to keep the dashboard from connecting to its own ports. */
export function isOwnAddress(address: string): boolean {
  if (matches(LOOPBACK, address)) return true;
  const own = new BlockList();
  for (const each of Object.values(networkInterfaces()).flat()) {
    if (each !== undefined) own.addAddress(each.address, each.family === 'IPv6' ? 'ipv6' : 'ipv4');
  }
  return matches(own, address);
}

/** Whether a list contains an address. The zone of a link-local address, such as `%eth0`, is ignored. */
function matches(list: BlockList, address: string): boolean {
  const bare = address.split('%', 1)[0] ?? '';
  const family = isIP(bare);
  return family !== 0 && list.check(bare, family === 4 ? 'ipv4' : 'ipv6');
}

/** Whether a host consists only of dots and of decimal, octal or `0x` numbers. */
function isNumeric(host: string): boolean {
  return host.split('.').every((part) => /^(\d*|0x[0-9a-f]*)$/i.test(part));
}

/**
 * Resolves a host name once and returns its first address. Returns null if the name does not resolve, or if the
 * dashboard may not connect to one of its addresses.
 */
export async function checkedAddress(
  host: string,
  port: number,
  ownPorts: readonly number[],
  resolve: Resolve = resolveName,
): Promise<CheckedAddress | null> {
  const allowed = await checkedResolver([{ host, port }], ownPorts, resolve)(host).catch(() => []);
  return allowed[0] ?? null;
}

/**
 * Returns a resolver for connections to `servers` and to the hosts that they name. It passes on the errors of DNS, and
 * rejects with ENOTFOUND if the dashboard may not connect to one of a host's addresses.
 */
export function checkedResolver(
  servers: readonly { readonly host: string; readonly port: number }[],
  ownPorts: readonly number[],
  resolve: Resolve = resolveName,
): (host: string) => Promise<CheckedAddress[]> {
  return async (host) => {
    // Resolvers accept `0x7f.1` and `2130706433` as addresses, which `isIP` does not know. Refuse such notations.
    const resolved = isNumeric(host) && isIP(host) === 0 ? [] : await resolve(host);
    const isOwnPort = servers.some((server) => server.host === host && ownPorts.includes(server.port));
    const areFit = resolved.every(
      ({ address }) => isDiallable(address) && !(isOwnPort && isOwnAddress(address)),
    );
    if (resolved.length === 0 || !areFit)
      throw Object.assign(new Error(`${host} has no allowed address`), { code: 'ENOTFOUND' });
    return resolved.map(({ address, family }) => ({ address, family: family === 6 ? 6 : 4 }));
  };
}
