import type { Socket } from 'node:net';
import { type Dialled, RelayedSocket, socketOf } from '@vivarium/client';

/** The only address on which tunnels listen. */
export const LOOPBACK = '127.0.0.1';

/** An established connection to the local port of `ssh` or `kubectl`. */
export interface TunnelChannel {
  readonly connection: Dialled;
  readonly onWrite?: (bytes: number) => void;
  readonly onData?: () => void;
  /** Returns why the far end closed without a byte; null if the server itself did that. */
  readonly explainClose?: () => Promise<Error | null>;
}

/** A connection to a server that may first have to wait for its tunnel. Emits `connect` like a socket. */
export class TunnelStream extends RelayedSocket {
  readonly #abort = new AbortController();
  #channel: TunnelChannel | null = null;

  constructor(open: (signal: AbortSignal) => Promise<TunnelChannel>) {
    super();
    open(this.#abort.signal).then(
      (channel) => this.#relay(channel),
      (error: Error) => this.destroy(error),
    );
  }

  get socket(): Socket | null {
    return this.#channel && socketOf(this.#channel.connection);
  }

  override _read(): void {
    this.#channel?.connection.resume();
  }

  override _write(chunk: Buffer, encoding: BufferEncoding, done: () => void): void {
    if (this.#channel === null) this.once('connect', () => this._write(chunk, encoding, done));
    else {
      this.#channel.onWrite?.(chunk.length);
      // A failed write closes the connection, which reports it.
      this.#channel.connection.write(chunk, () => done());
    }
  }

  override _final(done: () => void): void {
    this.#channel?.connection.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#abort.abort();
    this.#channel?.connection.destroy();
    done(error);
  }

  #relay(channel: TunnelChannel): void {
    const { connection, onData, explainClose } = channel;
    // An error of the local connection says nothing about the server.
    connection.on('error', () => undefined);
    if (this.destroyed) {
      connection.destroy();
      return;
    }
    this.#channel = channel;
    let hasData = false;
    connection.on('data', (chunk) => {
      hasData = true;
      onData?.();
      if (!this.push(chunk)) connection.pause();
    });
    connection.on('close', async () => {
      const error = hasData || this.destroyed ? null : await explainClose?.();
      if (error) this.destroy(error);
      else this.push(null);
    });
    this.markConnected();
  }
}

/** Resolves when a connection is established, and destroys it if that fails or is aborted. */
export function waitForConnection(connection: Dialled, signal: AbortSignal): Promise<Dialled> {
  return new Promise((resolve, reject) => {
    const abort = (): void => void connection.destroy(signal.reason);
    connection.on('error', reject).once('connect', () => resolve(connection));
    connection.once('close', () => signal.removeEventListener('abort', abort));
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort);
  });
}
