import { X509Certificate } from 'node:crypto';
import type { ConnectionOptions } from 'node:tls';
import { dialTls, type Endpoint, formatEndpoint, type Route } from '@vivarium/client';
import type { EnsembleClients } from './ensemble-clients.ts';

/** An overloaded server needs seconds for a handshake, and nothing waits for this one. */
const ANSWER_MS = 10_000;

export interface CertificateEnd {
  /** `host:port` of the server; "Vivarium" for our own certificate. */
  readonly name: string;
  readonly endsMs: number;
}

/**
 * Returns the expiry times of the ZooKeeper servers' certificates and of our client certificate. Servers that do not
 * answer over TLS are omitted. Nothing is sent after the handshake.
 */
export async function certificateEnds(
  clients: EnsembleClients,
  servers: readonly Endpoint[] = clients.servers,
): Promise<CertificateEnd[]> {
  const { login, route } = clients;
  let options: ConnectionOptions | undefined;
  try {
    options = typeof login.tls === 'function' ? login.tls() : login.tls;
  } catch {
    // Ignore unreadable TLS files here, because the page already reports them.
  }
  if (options === undefined) return [];
  const ends = await Promise.all(servers.map((server) => endOfServer(server, options, route)));
  return [...ends, endOfOwn(options)].filter((each) => each !== null);
}

function endOfServer(
  server: Endpoint,
  options: ConnectionOptions,
  route: Route,
): Promise<CertificateEnd | null> {
  return new Promise((resolve) => {
    // Skip verification, so that an expired certificate can be read too.
    const socket = dialTls(server, { ...options, rejectUnauthorized: false }, route);
    const end = (endsMs: number): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(Number.isFinite(endsMs) ? { name: formatEndpoint(server), endsMs } : null);
    };
    const timer = setTimeout(() => end(Number.NaN), ANSWER_MS);
    socket.once('secureConnect', () => end(Date.parse(socket.getPeerCertificate().valid_to)));
    socket.on('error', () => end(Number.NaN));
    socket.once('close', () => end(Number.NaN));
  });
}

function endOfOwn({ cert }: ConnectionOptions): CertificateEnd | null {
  const [first] = [cert].flat();
  if (first === undefined) return null;
  try {
    return { name: 'Vivarium', endsMs: Date.parse(new X509Certificate(first as string | Buffer).validTo) };
  } catch {
    return null;
  }
}
