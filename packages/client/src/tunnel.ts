import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { formatEndpoint } from './connect-string.ts';
import type { Endpoint } from './machine/host-list.ts';
import { NOT_FORWARDED, type SocksProxy } from './socks-tunnel.ts';

/**
 * A proxy that opens its connections itself, as the dashboard's `ssh` and `kubectl` do. Its local ports change, so
 * `port` is 0. Internal; it may change.
 */
export interface Tunnel extends SocksProxy {
  /** Says where it leads. Equal addresses behind tunnels with different names are different servers. */
  readonly name: string;
  /** Set if a server's close arrives late, unless this end has closed too. */
  readonly delaysClose?: boolean;
  /** The connection emits `connect`. It fails with a `TunnelError` if the tunnel itself is broken. */
  dial(server: Endpoint): Duplex & { readonly socket: Socket | null };
}

/** A failure of a tunnel itself. It says nothing about the servers behind it. Internal; it may change. */
export class TunnelError<Reason = unknown> extends Error {
  override readonly name = 'TunnelError';
  /** The structured form of the message, which the tunnel defines. */
  readonly reason: Reason;

  constructor(message: string, reason: Reason) {
    super(message);
    this.reason = reason;
  }
}

export function isTunnel(proxy: SocksProxy | undefined): proxy is Tunnel {
  return proxy !== undefined && 'dial' in proxy;
}

export function proxyName(proxy: SocksProxy): string {
  return isTunnel(proxy) ? proxy.name : formatEndpoint(proxy);
}

/** A jump host works, but could not connect to a server. Internal; it may change. */
export class JumpHostError extends Error {
  override readonly name = 'JumpHostError';
  readonly code: string = NOT_FORWARDED;
  readonly jumpHost: string;
  /** The cause that `ssh` printed; empty if it is not known. */
  readonly detail: string;

  constructor(jumpHost: string, detail: string) {
    super(`the jump host ${jumpHost} could not connect to it${detail && ` (${detail})`}`);
    this.jumpHost = jumpHost;
    this.detail = detail;
  }
}
