import type { PeerCertificate } from 'node:tls';
import { formatEndpoint } from './connect-string.ts';
import type { Endpoint } from './machine/host-list.ts';
import { NOT_FORWARDED, ProxyError } from './socks-tunnel.ts';
import { JumpHostError, TunnelError } from './tunnel.ts';

/** How far a connection attempt had progressed when it ended; used to diagnose the failure. */
export interface Progress {
  readonly server: Endpoint;
  readonly isTls: boolean;
  /** The connection was established, including TLS if it was requested. */
  readonly isUp: boolean;
  readonly hasHeard: boolean;
}

type CodedError = Error & { readonly code?: string; readonly cert?: PeerCertificate };

/** Reasons why a connection failed or ended early, for programs that show their own messages. */
export type ConnectionFaultCode =
  | 'no-address'
  | 'no-name-server'
  | 'refused'
  | 'no-answer'
  | 'no-route'
  /** TLS was requested, but the port does not use it. */
  | 'not-tls'
  | 'expired'
  | 'not-yet-valid'
  | 'self-signed'
  | 'unknown-ca'
  | 'wrong-name'
  | 'client-certificate'
  | 'handshake'
  /** Our own key store or private key cannot be used. */
  | 'own-key'
  /** The server closed the connection without replying, as a TLS port does when it receives plain text. */
  | 'unanswered'
  | 'closed'
  /** The proxy itself fails, so nothing is known about the server. */
  | 'proxy-down'
  | 'proxy-not-socks'
  | 'proxy-login'
  /** The proxy works, but did not connect to the server. */
  | 'not-forwarded'
  | 'other';

export interface ConnectionFault {
  readonly code: ConnectionFaultCode;
  /** Details beyond the code: the names in the certificate, the TLS alert, or the original error message. */
  readonly about: string | null;
  /** Host name that was requested; set only for `wrong-name`. */
  readonly asked?: string;
}

const NETWORK: Readonly<Record<string, ConnectionFaultCode>> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'no-address',
  EAI_AGAIN: 'no-name-server',
  ETIMEDOUT: 'no-answer',
  EHOSTUNREACH: 'no-route',
  ENETUNREACH: 'no-route',
};

const CERTIFICATE: Readonly<Record<string, ConnectionFaultCode>> = {
  CERT_HAS_EXPIRED: 'expired',
  CERT_NOT_YET_VALID: 'not-yet-valid',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed',
};

/** Explains why a connection failed or was lost. `error` is null when the peer closed it. */
export function connectionFault(error: Error | null, progress: Progress): ConnectionFault {
  const { server, isTls, isUp, hasHeard } = progress;
  const { code = '', message = '' } = (error ?? {}) as CodedError;
  if (error instanceof ProxyError) return { code: `proxy-${error.fault}`, about: error.proxy };
  if (code === NOT_FORWARDED) return { code: 'not-forwarded', about: message };
  if (isTls && !isUp && (error === null || code === 'ECONNRESET')) return { code: 'not-tls', about: null };
  if (isUp && !hasHeard && (error === null || code === 'ECONNRESET'))
    return { code: 'unanswered', about: null };
  if (error === null) return { code: 'closed', about: null };
  const found = NETWORK[code];
  if (found !== undefined) return { code: found, about: code };
  return (isTls ? tlsFault(error, server.host) : null) ?? { code: 'other', about: message };
}

function tlsFault({ code = '', message, cert }: CodedError, host: string): ConnectionFault | null {
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    // Read the expected name from the error message, because the TLS options may override the host name.
    const asked = /Host: (.+?)\. is not/.exec(message)?.[1] ?? /IP: (\S+) is not/.exec(message)?.[1] ?? host;
    return { code: 'wrong-name', about: namesIn(cert), asked };
  }
  const found = CERTIFICATE[code];
  if (found !== undefined) return { code: found, about: null };
  if (/^(SELF_SIGNED_CERT|UNABLE_TO_)/.test(code)) return { code: 'unknown-ca', about: null };
  if (/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|UNKNOWN_PROTOCOL/.test(code))
    return { code: 'not-tls', about: code };
  const [, alert = ''] = /ALERT_(.+)$/.exec(code) ?? [];
  const said = alert.toLowerCase().replaceAll('_', ' ');
  if (/CERTIFICATE|UNKNOWN_CA/.test(alert)) return { code: 'client-certificate', about: said };
  if (alert !== '') return { code: 'handshake', about: said };
  if (/mac verify|bad decrypt/i.test(message)) return { code: 'own-key', about: null };
  return null;
}

/** Lists the names in a certificate (`localhost, 127.0.0.1`), or its common name if it has no other names. */
function namesIn(cert: PeerCertificate | undefined): string {
  const names = cert?.subjectaltname?.replace(/(?:DNS|IP Address):/g, '');
  return names ?? (cert?.subject.CN as string | undefined) ?? 'no name';
}

/** Explains why a connection ended, in a sentence that names the server and, if known, the fix. */
export function causeOf(error: Error | null, progress: Progress): string {
  if (error instanceof AggregateError) {
    // A host with several addresses fails with one error per address.
    return [...new Set(error.errors.map((each: Error) => causeOf(each, progress)))].join('; ');
  }
  if (error instanceof ProxyError || error instanceof TunnelError) return error.message;
  const at = formatEndpoint(progress.server);
  if (error instanceof JumpHostError && error.detail !== '') return `${at}: ${error.message}`;
  const fault = connectionFault(error, progress);
  return fault.code === 'other' ? `${at}: ${fault.about}` : `${at} ${wordsOf(fault, progress.isTls)}`;
}

function wordsOf({ code, about, asked }: ConnectionFault, isTls: boolean): string {
  switch (code) {
    case 'refused':
      return `is not accepting connections: connection refused (${about})`;
    case 'no-address':
      return `cannot be resolved: unknown host name (${about})`;
    case 'no-name-server':
      return `cannot be resolved: DNS lookup failed (${about})`;
    case 'no-answer':
      return `is not responding (${about})`;
    case 'no-route':
      return `cannot be reached: there is no route to its ${about === 'EHOSTUNREACH' ? 'host' : 'network'} (${about})`;
    case 'not-forwarded':
      return `cannot be reached: ${about}; nothing is listening there, the proxy cannot resolve its name, or forwarding is not allowed`;
    case 'not-tls':
      return about === null
        ? 'closed the connection instead of speaking TLS; it may be the port without TLS'
        : 'does not speak TLS; it may be the port without TLS';
    case 'expired':
      return 'has a certificate that has expired';
    case 'not-yet-valid':
      return 'has a certificate that is not valid yet; compare the clocks';
    case 'self-signed':
      return 'has a self-signed certificate; configure it as the CA';
    case 'unknown-ca':
      return 'has a certificate of a CA that is not trusted here; configure the certificate of that CA';
    case 'wrong-name':
      return `has a certificate for ${about}, not for ${asked}; connect with a name from the certificate`;
    case 'client-certificate':
      return `requires a trusted client certificate (${about})`;
    case 'handshake':
      return `rejected the TLS handshake (${about}); it may require a client certificate`;
    case 'own-key':
      return 'was not contacted: the password of the key store or private key is wrong';
    case 'unanswered': {
      const why = isTls
        ? 'it may have too many connections'
        : 'the port may require TLS or have too many connections';
      return `closed the connection without responding; ${why}`;
    }
    default:
      return 'closed the connection';
  }
}
