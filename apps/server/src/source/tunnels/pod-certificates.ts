import { type ConnectionOptions, checkServerIdentity } from 'node:tls';
import type { TunnelLink } from './managed-tunnel.ts';

/**
 * Returns TLS options that also accept the certificate of any of the tunnel's pods. A connection that was opened while
 * its cluster was away dials the Service's name, which their certificates may lack.
 */
export function acceptingPods(
  tls: ConnectionOptions | (() => ConnectionOptions),
  tunnel: { readonly servers: TunnelLink['servers'] },
): () => ConnectionOptions {
  return () => {
    const options = typeof tls === 'function' ? tls() : tls;
    const { servername, checkServerIdentity: check = checkServerIdentity } = options;
    if (servername !== undefined) return options;
    return {
      ...options,
      checkServerIdentity: (requested, certificate) =>
        tunnel.servers?.some(({ host }) => check(host, certificate) === undefined)
          ? undefined
          : check(requested, certificate),
    };
  };
}
