import { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { isStranger } from './claimed-ports.ts';
import { causeOf } from './connection-cause.ts';
import { type Dialled, dial, dialTls, type Route } from './dial.ts';
import type { Endpoint } from './machine/host-list.ts';
import { RelayedSocket } from './relayed-socket.ts';

/** Options of node:tls, or a function that is called for each connection; null for plain TCP. */
export type TlsSource = ConnectionOptions | (() => ConnectionOptions) | null;

export interface ConnectionListener {
  up(): void;
  /** The bytes are valid only during the call. */
  received(bytes: Uint8Array): void;
  down(cause: string): void;
}

/**
 * One TCP or TLS connection. After a call of `hangUp` or of the listener's `down`, the listener is not called again.
 */
export class ServerConnection {
  private readonly server: Endpoint;
  private readonly isTls: boolean;
  /** Null if the TLS options are invalid. */
  private readonly socket: Dialled | null;
  private listener: ConnectionListener | null;
  private failure: Error | null = null;
  private isUp = false;
  private hasHeard = false;

  constructor(server: Endpoint, tls: TlsSource, route: Route, listener: ConnectionListener) {
    this.server = server;
    this.isTls = tls !== null;
    this.listener = listener;
    this.socket = this.open(tls, route);
  }

  /** Address of the peer; null until the connection is established, and through a proxy. */
  get remoteAddress(): string | null {
    return this.socket?.remoteAddress ?? null;
  }

  send(bytes: Uint8Array): void {
    this.socket?.write(bytes);
  }

  /** Passes the further events of this connection to another listener. */
  handTo(listener: ConnectionListener): this {
    this.listener = listener;
    return this;
  }

  /** Lets the process exit while this connection is open. A TLS connection through a proxy still keeps it running. */
  unref(): this {
    if (this.socket instanceof Socket || this.socket instanceof RelayedSocket) this.socket.unref();
    return this;
  }

  hangUp(): void {
    this.listener = null;
    // Do not use `destroySoon`: it would wait for a peer that does not read, or for a connection that is never
    // established.
    this.socket?.destroy();
  }

  private open(tls: TlsSource, route: Route): Dialled | null {
    const { server } = this;
    let socket: Dialled;
    try {
      socket =
        tls === null ? dial(server, route) : dialTls(server, typeof tls === 'function' ? tls() : tls, route);
    } catch (error) {
      // The TLS options are unusable, for example because of an unreadable file or a wrong passphrase. Report this as a
      // failed connection, after the constructor has returned.
      this.failure = error as Error;
      process.nextTick(() => this.end());
      return null;
    }
    socket.on(this.isTls ? 'secureConnect' : 'connect', () => {
      if (route.proxy === undefined && isStranger(server)) {
        this.failure = new Error('the server has ended, and another program has taken its port');
        this.end();
        return;
      }
      this.isUp = true;
      this.listener?.up();
    });
    socket.on('data', (chunk: Buffer) => {
      this.hasHeard = true;
      // Use a plain Uint8Array: slices of a Buffer are Buffers, which are several times as expensive to create.
      this.listener?.received(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length));
    });
    socket.on('error', (error: Error) => {
      this.failure = error;
    });
    socket.on('close', () => this.end());
    socket.on('end', () => this.end());
    return socket;
  }

  private end(): void {
    const { listener, server, isTls, isUp, hasHeard, failure } = this;
    this.listener = null;
    this.socket?.destroy();
    listener?.down(causeOf(failure, { server, isTls, isUp, hasHeard }));
  }
}
