import { once } from 'node:events';
import type { Socket } from 'node:net';

/** First byte of a TLS handshake. No plaintext connection from a client or member starts with this byte. */
export const TLS_HANDSHAKE = 0x16;

/** Returns the first byte without consuming it; null if the connection ends before any byte arrives. */
export async function firstByte(socket: Socket): Promise<number | null> {
  if (socket.readableLength === 0) await once(socket, 'readable');
  const bytes: Buffer | null = socket.read();
  if (bytes === null) return null;
  socket.unshift(bytes);
  return bytes[0] ?? null;
}

/** As `firstByte`, but closes a connection on which nothing arrives within `limitMs`. */
export async function firstByteWithin(limitMs: number, socket: Socket): Promise<number | null> {
  const expire = () => socket.destroy();
  socket.setTimeout(limitMs, expire);
  const first = await firstByte(socket);
  socket.setTimeout(0).off('timeout', expire);
  return first;
}
