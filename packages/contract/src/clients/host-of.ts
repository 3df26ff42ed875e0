/**
 * Returns the host of a client's address: `10.0.0.7:41234`, `[::1]:41234`, `0:0:0:0:0:0:0:1:41234` as older versions of
 * Java print it, or any of them without the port.
 */
export function hostOf(address: string): string {
  const bracketed = /^\[(.*)\](?::\d+)?$/.exec(address)?.[1];
  if (bracketed !== undefined) return bracketed;
  const isWholeIpv6 = address.split(':').length === 8;
  return isWholeIpv6 ? address : address.replace(/:\d+$/, '');
}
