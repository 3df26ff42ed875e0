import type { Socket } from 'node:net';
import type { ConnectionId } from '@vivarium/engine';
import type { ByteWriter } from '@vivarium/jute';
import type { AcceptedClient } from './client-port.ts';
import { descriptorOf, writeDirectly } from './direct-writes.ts';

/** Backpressure: above this many unsent bytes, stop reading from the connection until they are sent. */
const UNSENT_PAUSE_BYTES = 256 * 1024;
/** Disconnect a client that has more unsent bytes than this: it has stopped reading its replies. */
const UNSENT_MAX_BYTES = 64 * 1024 * 1024;

export const NOTHING = new Uint8Array(0);

/** Wraps the socket of one client and handles backpressure and graceful closing. */
export class ClientConnection {
  readonly id: ConnectionId;
  readonly socket: Socket;
  readonly address: string;
  readonly port: number;
  readonly secure: boolean;
  /** Once true, input is ignored, and the socket is ended after the pending output has been sent. */
  closing = false;
  /** When `closing` was set, monotonic ms. */
  closingSinceMs = 0;
  /** The received chunk that is being handled. The `stmk` command reads its argument from it. */
  chunk: Uint8Array = NOTHING;
  private readonly descriptor: number;
  private pausedByMember = false;
  private pausedByOutput = false;
  private awaitsDrain = false;

  constructor(id: ConnectionId, client: AcceptedClient) {
    this.id = id;
    this.socket = client.socket;
    this.address = client.address;
    this.port = client.port;
    this.secure = client.secure;
    this.descriptor = descriptorOf(client.socket);
  }

  get reading(): boolean {
    return !this.pausedByMember && !this.pausedByOutput && !this.closing;
  }

  /**
   * Sends the bytes.
   * @returns true if the writer's array can be reused
   */
  send(writer: ByteWriter): boolean {
    const { socket } = this;
    if (socket.destroyed || socket.writableEnded) return true;
    const { bytes, length } = writer;
    const sent = socket.writableLength === 0 ? writeDirectly(this.descriptor, bytes, length) : 0;
    if (sent === length) return true;
    // Pass a Buffer, because the stream would otherwise create one itself.
    const rest = Buffer.from(bytes.buffer, bytes.byteOffset + sent, length - sent);
    // Queue a copy of a short message. A view would keep the whole array alive, which the limits do not count.
    const isCopied = socket.writableLength > 0 && rest.length < bytes.length / 2;
    socket.write(isCopied ? Buffer.from(rest) : rest);
    if (socket.writableLength === 0) return true;
    if (socket.writableLength > UNSENT_PAUSE_BYTES && !this.pausedByOutput) {
      this.pausedByOutput = true;
      socket.pause();
    }
    return isCopied;
  }

  /** Sends text or bytes, then ends the connection. */
  sendAndClose(bytes: string | Uint8Array, atMs: number): void {
    if (!this.socket.destroyed && !this.socket.writableEnded) this.socket.write(bytes);
    this.close(atMs);
  }

  /** True if the client has left too many bytes unread. */
  get overflowing(): boolean {
    return this.socket.writableLength > UNSENT_MAX_BYTES;
  }

  /** Call when the send buffer has drained: resumes reading if backpressure had paused it. */
  drained(): void {
    if (!this.pausedByOutput || this.awaitsDrain) return;
    this.pausedByOutput = false;
    this.resumeIfWanted();
  }

  /** Pauses reading and calls `then` once all pending output is flushed. `then` is always called asynchronously. */
  whenDrained(then: () => void): void {
    this.pausedByOutput = true;
    this.awaitsDrain = true;
    this.socket.pause();
    // Writes complete in order, so this empty write completes after all earlier ones.
    this.socket.write(NOTHING, (error) => {
      if (error) return;
      setImmediate(() => {
        this.awaitsDrain = false;
        then();
      });
    });
  }

  /**
   * Stops passing input to the member. The socket is only paused when input arrives (see `holdsBack`): most clients
   * send nothing before they get their replies, and each pause of a socket costs two system calls.
   */
  pause(): void {
    this.pausedByMember = true;
  }

  /** If the connection is paused, returns the chunk to the socket, which emits it again after `resume`. */
  holdsBack(chunk: Buffer): boolean {
    if (this.pausedByMember) this.socket.pause().unshift(chunk);
    return this.pausedByMember;
  }

  resume(): void {
    this.pausedByMember = false;
    this.resumeIfWanted();
  }

  /** Ends the connection after the last written byte. Later input is read and dropped. */
  close(atMs: number): void {
    if (this.closing) return;
    this.closing = true;
    this.closingSinceMs = atMs;
    this.socket.end();
    // Keep reading: closing a socket with unread input causes a TCP reset, which could discard the last reply.
    this.socket.resume();
  }

  private resumeIfWanted(): void {
    if (!this.pausedByMember && !this.pausedByOutput && this.socket.isPaused()) this.socket.resume();
  }
}
