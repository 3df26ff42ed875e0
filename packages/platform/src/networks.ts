import { BlockList, isIP } from 'node:net';

/** Whether an address is one of the listed addresses, or in one of the networks such as `10.0.3.0/28`. */
export function isWithinNetworks(networks: readonly string[], address: string): boolean {
  // A server that listens on IPv6 sees IPv4 addresses with the prefix `::ffff:`.
  const bare = address.replace(/^::ffff:(?=\d+\.)/i, '').split('%', 1)[0] ?? '';
  const family = isIP(bare);
  if (family === 0) return false;
  const list = new BlockList();
  for (const network of networks) {
    const [first = '', bits] = network.split('/');
    const type = isIP(first) === 6 ? 'ipv6' : 'ipv4';
    if (bits === undefined) list.addAddress(first, type);
    else list.addSubnet(first, Number(bits), type);
  }
  return list.check(bare, family === 6 ? 'ipv6' : 'ipv4');
}
