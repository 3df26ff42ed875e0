import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';

/**
 * A connection through a proxy or tunnel. Libraries such as `node:http` treat it as a `net.Socket`, so it forwards a
 * socket's settings to the socket that carries it. Internal; it may change.
 */
export abstract class RelayedSocket extends Duplex {
  /** True until `connect` is emitted. */
  connecting = true;

  constructor() {
    super({ allowHalfOpen: false });
  }

  /** The socket that carries this connection; null until there is one. */
  abstract get socket(): Socket | null;

  /** Emits `timeout` once the established connection has been idle for `ms`. */
  setTimeout(ms: number, onTimeout?: () => void): this {
    if (onTimeout !== undefined) this[ms === 0 ? 'off' : 'once']('timeout', onTimeout);
    return this.#configure((socket) => socket.setTimeout(ms));
  }

  setNoDelay(noDelay?: boolean): this {
    return this.#configure((socket) => socket.setNoDelay(noDelay));
  }

  setKeepAlive(enable?: boolean, initialDelayMs?: number): this {
    return this.#configure((socket) => socket.setKeepAlive(enable, initialDelayMs));
  }

  ref(): this {
    return this.#configure((socket) => socket.ref());
  }

  unref(): this {
    return this.#configure((socket) => socket.unref());
  }

  protected markConnected(): void {
    this.connecting = false;
    this.socket?.on('timeout', () => this.emit('timeout'));
    this.emit('connect');
  }

  #configure(apply: (socket: Socket) => void): this {
    if (this.connecting) this.once('connect', () => this.#configure(apply));
    else if (this.socket !== null) apply(this.socket);
    return this;
  }
}
