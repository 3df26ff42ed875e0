import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';

const NO_DESCRIPTOR = -1;

/** The undocumented field of a Node.js socket that holds its native connection handle. */
interface HandleOwner {
  readonly _handle?: { readonly fd?: number } | null;
}

/** Returns the file descriptor of a socket for `writeDirectly`; negative with TLS, and on Windows, where it has none. */
export function descriptorOf(socket: Socket): number {
  return 'encrypted' in socket ? NO_DESCRIPTOR : ((socket as HandleOwner)._handle?.fd ?? NO_DESCRIPTOR);
}

/**
 * Hands the first `length` bytes to the kernel without waiting, and returns how many it accepted. `socket.write` begins
 * with the same system call, but allocates a request and schedules a callback even if the call accepts everything.
 * The socket must be open, and must have no bytes queued.
 */
export function writeDirectly(descriptor: number, bytes: Uint8Array, length: number): number {
  if (descriptor < 0) return 0;
  try {
    return writeSync(descriptor, bytes, 0, length);
  } catch {
    // The kernel's buffer is full or the connection is broken. `socket.write` waits for the one and reports the other.
    return 0;
  }
}
