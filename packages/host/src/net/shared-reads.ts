import { type OnReadOpts, Socket, type SocketConstructorOpts } from 'node:net';

/** All sockets of this thread read into this buffer. Each chunk is copied out before the next read. */
const shared = new Uint8Array(64 * 1024);

/** The undocumented field of a Node.js socket that holds its native connection handle. */
interface HandleOwner {
  _handle?: { readonly useUserBuffer?: unknown } | null;
}

/**
 * Replaces a newly accepted socket with one that reads into a shared buffer. By default Node.js allocates 64 KiB for
 * each read. That allocation takes a third of the time needed to handle a small request.
 *
 * `net.Server` has no `onread` option, so the native handle is moved to a new socket that has this option. This relies
 * on Node.js internals; if they differ, the accepted socket is returned unchanged. Do not start TLS on the result.
 */
export function withSharedReads(accepted: Socket): Socket {
  const owner = accepted as HandleOwner;
  const handle = owner._handle;
  if (typeof handle?.useUserBuffer !== 'function') return accepted;
  owner._handle = null;
  accepted.destroy();
  const onread: OnReadOpts = { buffer: shared, callback: (length) => deliver(socket, length) };
  const socket = new Socket({ handle, onread } as SocketConstructorOpts);
  return socket;
}

/** Passes a chunk to the socket's reader. Returns false to stop reading until the reader has caught up. */
function deliver(socket: Socket, length: number): boolean {
  const chunk = Buffer.allocUnsafe(length);
  chunk.set(shared.subarray(0, length));
  if (socket.readableFlowing !== true || socket.readableLength > 0) return socket.push(chunk);
  // Emit the chunk directly. `push` would emit it too, but would also schedule a needless callback for each chunk.
  socket.emit('data', chunk);
  return true;
}
