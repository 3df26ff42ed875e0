import type { Socket } from 'node:net';

/**
 * Whether a socket is connected to itself. This can happen when connecting to a local port on which nothing listens:
 * the kernel may choose that same port as the source port.
 */
export function isItself({ localAddress, localPort, remoteAddress, remotePort }: Socket): boolean {
  return localPort === remotePort && localAddress === remoteAddress;
}
