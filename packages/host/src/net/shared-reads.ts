import { type OnReadOpts, Socket, type SocketConstructorOpts } from 'node:net';

/** All sockets of this thread read into this buffer. Each chunk is copied out before the next read. */
const shared = new Uint8Array(64 * 1024);

/** The undocumented field of a Node.js socket that holds its native connection handle. */
interface HandleOwner {
  _handle?: { readonly useUserBuffer?: unknown } | null;
}

/**
 * Replaces a newly accepted socket with one that reads into a shared buffer. By default Node.js allocates 64 KiB for
 * each read, which takes a third of the time of a small request.
 *
 * `net.Server` has no `onread` option, so the connection moves to a new socket. If a version of Node.js has other
 * internals, the accepted socket is returned as it is. Do not start TLS on the result.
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
