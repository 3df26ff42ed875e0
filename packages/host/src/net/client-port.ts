import { createServer, type Server, type Socket } from 'node:net';
import { isLoopback } from '@vivarium/config';
import type { TlsConfig } from '../config/zoo-config.ts';
import type { Logger } from '../server/logger.ts';
import type { AcceptLimits } from './accept-limits.ts';
import { plainAddress } from './address.ts';
import { withSharedReads } from './shared-reads.ts';
import { TlsHandshakes } from './tls-handshakes.ts';

/** A connection that passed the limits and, on the TLS port, the handshake. */
export interface AcceptedClient {
  readonly socket: Socket;
  readonly address: string;
  readonly port: number;
  readonly secure: boolean;
  readonly certificateSubject: string | null;
}

export interface ClientPortOptions {
  readonly host: string | null;
  readonly port: number;
  readonly backlog: number;
  readonly limits: AcceptLimits;
  readonly counters: ConnectionCounters;
  readonly logger: Logger;
  readonly accepted: (client: AcceptedClient) => void;
}

/** Counters since the start of the server. */
export interface ConnectionCounters {
  rejected: number;
  unsuccessfulHandshakes: number;
  handshakesExceeded: number;
  outstandingHandshakes: number;
  /** Accepted connections without TLS, from this machine and from others. */
  plainLocal: number;
  plainRemote: number;
}

export interface ClientPort {
  readonly port: number;
  /** Stops accepting and aborts running handshakes. Accepted connections stay open. */
  close(): void;
}

/**
 * Opens the plaintext client port. If `tls` is given, the same port also accepts TLS clients.
 * @throws ConfigError for an unusable key or trust store
 * @throws the system's error if the port cannot be opened, with a `code` such as EADDRINUSE or EACCES
 */
export async function openPlainPort(
  options: ClientPortOptions,
  tls: TlsConfig | null = null,
): Promise<ClientPort> {
  const handshakes = tls === null ? null : await TlsHandshakes.open(options, tls);
  const server = createServer({ noDelay: true }, (accepted) => {
    const socket = handshakes === null ? withSharedReads(accepted) : accepted;
    const origin = admit(socket, options);
    if (origin === null) return;
    const accept = () => {
      options.counters[isLoopback(origin.address) ? 'plainLocal' : 'plainRemote'] += 1;
      options.accepted({ socket, ...origin, secure: false, certificateSubject: null });
    };
    if (handshakes === null) accept();
    else handshakes.beginIfWanted(socket, accept);
  });
  return withHandshakes(await listen(server, options), handshakes);
}

/**
 * Opens the TLS client port. The connection limits are checked before the handshake, so they also limit the number of
 * handshakes.
 *
 * @throws ConfigError for an unusable key or trust store, or the system's error
 */
export async function openTlsPort(options: ClientPortOptions, tls: TlsConfig): Promise<ClientPort> {
  const handshakes = await TlsHandshakes.open(options, tls);
  const server = createServer((socket) => {
    if (admit(socket, options) !== null) handshakes.begin(socket);
  });
  return withHandshakes(await listen(server, options), handshakes);
}

function withHandshakes(port: ClientPort, handshakes: TlsHandshakes | null): ClientPort {
  const close = () => {
    port.close();
    handshakes?.close();
  };
  return { port: port.port, close };
}

function admit(socket: Socket, options: ClientPortOptions): { address: string; port: number } | null {
  const { limits, counters, logger } = options;
  if (socket.remoteAddress === undefined || socket.remotePort === undefined) {
    socket.destroy();
    return null;
  }
  const address = plainAddress(socket.remoteAddress);
  const refusal = limits.admit(address);
  if (refusal !== null) {
    counters.rejected += 1;
    logger.warn(`closing a new connection: ${refusal}`);
    socket.destroy();
    return null;
  }
  socket.once('close', () => limits.release(address));
  return { address, port: socket.remotePort };
}

function listen(server: Server, options: ClientPortOptions): Promise<ClientPort> {
  const { host, port, backlog, logger } = options;
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen({ port, ...(host === null ? {} : { host }), ...(backlog > 0 ? { backlog } : {}) }, () => {
      server.off('error', reject);
      // Accepting can fail temporarily, for example if no file descriptor is free. Log the error and keep listening.
      server.on('error', (error) => logger.error(`accepting a connection failed: ${error.message}`));
      const address = server.address();
      if (address === null || typeof address === 'string') throw new Error('a TCP port has a number');
      resolve({ port: address.port, close: () => server.close() });
    });
  });
}
