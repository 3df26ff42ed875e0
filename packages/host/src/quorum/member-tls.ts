import { once } from 'node:events';
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import {
  checkServerIdentity,
  connect,
  createServer,
  type PeerCertificate,
  type SecureContextOptions,
  type TLSSocket,
} from 'node:tls';
import type { MemberTls } from '../config/member-tls-settings.ts';
import { plainAddress } from '../net/address.ts';
import { firstByte, TLS_HANDSHAKE } from '../net/first-byte.ts';
import { handshakeOptions, TlsFiles } from '../net/tls-options.ts';
import type { Logger } from '../server/logger.ts';
import { ReasonedError } from '../server/reasoned-error.ts';
import type { MemberEnd, SocketStep } from './member-socket.ts';

/**
 * Returns the step that starts TLS on a connection between members. `hostsOf` returns the hosts of all members.
 *
 * @throws ConfigError for unusable certificates
 */
export async function memberTls(
  tls: MemberTls,
  hostsOf: () => Iterable<string>,
  logger: Logger,
): Promise<SocketStep> {
  const accepting = await contextOf(tls.keys, logger);
  const dialling = tls.dialKeys === undefined ? accepting : await contextOf(tls.dialKeys, logger);
  return async (stream, end) => {
    if (!(stream instanceof Socket)) throw new Error('TLS must be the first step');
    if (end.side === 'dialled') return tls.dials ? dial(stream, end, dialling(), tls) : stream;
    const first = await firstByte(stream);
    if (first === null) throw new ReasonedError({ code: 'closedByOther' });
    if (first === TLS_HANDSHAKE) return accept(stream, end, accepting(), tls, hostsOf);
    if (tls.acceptsPlain) return stream;
    throw new ReasonedError({ code: 'tlsMissing' });
  };
}

/** Reads the stores, and returns a function that gives their current content. */
async function contextOf(keys: MemberTls['keys'], logger: Logger): Promise<() => SecureContextOptions> {
  const files = await TlsFiles.open(keys);
  let context = files.read();
  return () => {
    if (keys.reload) context = files.renewed(logger) ?? context;
    return context;
  };
}

async function dial(
  socket: Socket,
  { host }: MemberEnd,
  context: SecureContextOptions,
  { checksDialled, keys, dialKeys = keys }: MemberTls,
): Promise<Duplex> {
  const address = plainAddress(socket.remoteAddress ?? '');
  const secure = connect({
    ...context,
    socket,
    checkServerIdentity: (_name, certificate) =>
      checksDialled && !isFor(certificate, [host, address])
        ? wrongName(certificate, host, 'hostnameVerification')
        : undefined,
  });
  secure.on('error', () => {});
  try {
    await once(secure, 'secureConnect');
  } catch (error) {
    throw explained(error as NodeJS.ErrnoException, dialKeys.trustStorePath);
  }
  return secure;
}

async function accept(
  socket: Socket,
  { host }: MemberEnd,
  context: SecureContextOptions,
  { checksAccepted, keys }: MemberTls,
  hostsOf: () => Iterable<string>,
): Promise<Duplex> {
  const secure = await new Promise<TLSSocket>((resolve, reject) => {
    // This server never listens. It is created for one handshake, so it uses the current certificates.
    const server = createServer({ ...context, ...handshakeOptions(keys), rejectUnauthorized: false });
    server.once('secureConnection', resolve);
    server.once('tlsClientError', (error) => reject(explained(error, keys.trustStorePath)));
    server.emit('connection', socket);
  });
  secure.on('error', () => {});
  const certificate = secure.getPeerCertificate();
  const isAnonymous = Object.keys(certificate).length === 0;
  if (isAnonymous && keys.clientAuth === 'need') throw new ReasonedError({ code: 'certificateMissing' });
  if (!isAnonymous && keys.clientAuth !== 'none') {
    if (!secure.authorized) throw untrusted(String(secure.authorizationError), keys.trustStorePath);
    if (checksAccepted && !isFor(certificate, [host, ...hostsOf()]))
      throw wrongName(certificate, host, 'clientHostnameVerification');
  }
  return secure;
}

function isFor(certificate: PeerCertificate, names: readonly string[]): boolean {
  return names.some((name) => checkServerIdentity(name, certificate) === undefined);
}

function wrongName({ subjectaltname, subject }: PeerCertificate, host: string, setting: string): Error {
  const names = subjectaltname ?? `CN=${subject?.CN}`;
  return new ReasonedError({ code: 'certificateOfOther', names, host, setting: `ssl.quorum.${setting}` });
}

/** Converts a TLS handshake error to one that tells the operator what is wrong with the certificates. */
function explained(error: NodeJS.ErrnoException, trustStorePath: string | null): Error {
  const { code = '' } = error;
  // OpenSSL's texts end with a line feed.
  const message = error.message.trim();
  if (code === '') return error;
  if (/CERT|VERIFY/.test(code) && !code.startsWith('ERR_')) return untrusted(code, trustStorePath);
  if (/ALERT.*(CERT|UNKNOWN_CA)/.test(code))
    return new ReasonedError({ code: 'certificateRejected', error: message });
  if (code === 'ECONNRESET') return new ReasonedError({ code: 'tlsClosed' });
  return new ReasonedError({ code: 'tlsFailed', error: message });
}

/** Converts OpenSSL's certificate verification `code` to an error for the operator. */
function untrusted(code: string, trustStorePath: string | null): Error {
  if (code === 'CERT_HAS_EXPIRED') return new ReasonedError({ code: 'certificateExpired' });
  if (code === 'CERT_NOT_YET_VALID') return new ReasonedError({ code: 'certificateNotYetValid' });
  const trustStore = trustStorePath ?? 'the Node.js trust store';
  return new ReasonedError({ code: 'certificateUntrusted', trustStore, error: code });
}
