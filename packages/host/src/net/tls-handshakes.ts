import type { Socket } from 'node:net';
import { checkServerIdentity, createServer, type Server, type TLSSocket } from 'node:tls';
import type { TlsConfig } from '../config/zoo-config.ts';
import { plainAddress } from './address.ts';
import { subjectOf } from './certificate-subject.ts';
import type { ClientPortOptions } from './client-port.ts';
import { firstByteWithin, TLS_HANDSHAKE } from './first-byte.ts';
import { handshakeOptions, TlsFiles } from './tls-options.ts';

/** The TLS handshakes of clients that are under way on one port. */
export class TlsHandshakes {
  private readonly options: ClientPortOptions;
  private readonly tls: TlsConfig;
  private readonly files: TlsFiles;
  /** TLS server that never listens: it only performs handshakes on sockets that are handed to it. */
  private readonly server: Server;
  private readonly underWay = new Map<string, Socket>();

  private constructor(options: ClientPortOptions, tls: TlsConfig, files: TlsFiles) {
    this.options = options;
    this.tls = tls;
    this.files = files;
    this.server = createServer({ ...files.read(), ...handshakeOptions(tls) });
    this.server.on('secureConnection', (socket) => this.done(socket));
    this.server.on('tlsClientError', (error: Error, socket: TLSSocket) => {
      this.refuse(socket, plainAddress(socket.remoteAddress ?? 'a disconnected client'), error.message);
    });
  }

  /** @throws ConfigError if the key store or trust store is unusable */
  static async open(options: ClientPortOptions, tls: TlsConfig): Promise<TlsHandshakes> {
    return new TlsHandshakes(options, tls, await TlsFiles.open(tls));
  }

  begin(socket: Socket): void {
    const { counters, logger } = this.options;
    const { maxHandshakes, reload } = this.tls;
    if (maxHandshakes > 0 && this.underWay.size >= maxHandshakes) {
      counters.handshakesExceeded += 1;
      logger.warn(`closing a connection from ${socket.remoteAddress}: too many TLS handshakes in progress`);
      socket.destroy();
      return;
    }
    const key = keyOf(socket);
    this.underWay.set(key, socket);
    counters.outstandingHandshakes = this.underWay.size;
    socket.once('close', () => {
      if (this.underWay.get(key) === socket) this.underWay.delete(key);
      counters.outstandingHandshakes = this.underWay.size;
    });
    const renewed = reload ? this.files.renewed(logger) : null;
    if (renewed !== null) this.server.setSecureContext(renewed);
    // A client that disconnects during the handshake is reported as tlsClientError; this error adds nothing.
    socket.on('error', () => {});
    this.server.emit('connection', socket);
  }

  /** Starts a TLS handshake if the client's first byte indicates TLS; otherwise calls `plain`. */
  beginIfWanted(socket: Socket, plain: () => void): void {
    const ignore = () => {};
    socket.on('error', ignore);
    firstByteWithin(this.tls.handshakeTimeoutMs, socket).then((first) => {
      if (first === null) socket.destroy();
      else if (first === TLS_HANDSHAKE) this.begin(socket);
      else plain();
    }, ignore);
  }

  close(): void {
    for (const socket of this.underWay.values()) socket.destroy();
  }

  private done(socket: TLSSocket): void {
    const { clientAuth, checksAddresses } = this.tls;
    this.underWay.delete(keyOf(socket));
    this.options.counters.outstandingHandshakes = this.underWay.size;
    const address = plainAddress(socket.remoteAddress ?? '');
    const subject = subjectOf(socket.getPeerX509Certificate());
    // With ssl.clientAuth=want a client may send no certificate, but an invalid one is rejected.
    if (subject !== null && clientAuth !== 'none' && !socket.authorized) {
      this.refuse(socket, address, String(socket.authorizationError));
      return;
    }
    const isChecked = subject !== null && checksAddresses;
    const wrongName = isChecked ? checkServerIdentity(address, socket.getPeerCertificate()) : undefined;
    if (wrongName !== undefined) {
      const way = 'ssl.clientHostnameVerification=false would accept it';
      this.refuse(socket, address, `${wrongName.message}; ${way}`);
      return;
    }
    const certificateSubject = socket.authorized ? subject : null;
    const port = socket.remotePort ?? 0;
    socket.setNoDelay(true);
    this.options.accepted({ socket, address, port, secure: true, certificateSubject });
  }

  private refuse(socket: TLSSocket, address: string, cause: string): void {
    this.options.counters.unsuccessfulHandshakes += 1;
    this.options.logger.warn(`TLS handshake with ${address} failed: ${cause}`);
    socket.destroy();
  }
}

const keyOf = (socket: Socket): string => `${socket.remoteAddress}:${socket.remotePort}`;
