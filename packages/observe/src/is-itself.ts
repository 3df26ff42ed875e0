import type { Dialled } from '@vivarium/client';

/**
 * Whether a socket is connected to itself. This can happen when connecting to a local port on which nothing listens:
 * the kernel may choose that same port as the source port.
 */
export function isItself({ localAddress, localPort, remoteAddress, remotePort }: Dialled): boolean {
  return localPort !== undefined && localPort === remotePort && localAddress === remoteAddress;
}
