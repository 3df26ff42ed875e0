import { isIPv6 } from 'node:net';

/** Converts an IPv4-mapped IPv6 address to IPv4 and removes a zone id. */
export function plainAddress(address: string): string {
  const mapped = /^::ffff:([0-9.]+)$/i.exec(address);
  return mapped?.[1] ?? address.replace(/%.*$/, '');
}

/** Formats a socket address like Java: `/127.0.0.1:2181`, and IPv6 as eight groups in brackets. */
export function javaSocketAddress(address: string, port: number): string {
  return isIPv6(address) ? `/[${eightGroups(address)}]:${port}` : `/${address}:${port}`;
}

function eightGroups(address: string): string {
  const [head = '', tail] = address.split('::');
  const before = head === '' ? [] : head.split(':');
  const after = tail === undefined || tail === '' ? [] : tail.split(':');
  const zeros = tail === undefined ? [] : new Array<string>(8 - before.length - after.length).fill('0');
  return [...before, ...zeros, ...after].map((group) => Number.parseInt(group, 16).toString(16)).join(':');
}
