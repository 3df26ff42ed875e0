import { formatEndpoint } from '@vivarium/client';

/** Matches the key of a `server.N=…` line in zoo.cfg. The value may end in `;port` or `;address:port` for clients. */
const SERVER_LINE = /^server\.\d+$/;
const WILDCARDS = new Set(['', '0.0.0.0', '::', '[::]']);

/**
 * Returns the connect string for user input, which is a connect string or a pasted zoo.cfg. A server's client port
 * comes from its `server.N` line, or else from `secureClientPort` (TLS) or `clientPort` (plain text).
 *
 * @returns null for a zoo.cfg that names no server or no port, such as that of a standalone server
 */
export function connectStringIn(text: string, isTls: boolean): string | null {
  if (!/^\s*[\w.]+\s*=/m.test(text)) return text.trim();
  const keys = new Map<string, string>();
  for (const line of text.split('\n')) {
    const [, key, value] = /^\s*([^#!=\s][^=\s]*)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    if (key !== undefined && value !== undefined) keys.set(key, value);
  }
  const common = keys.get(isTls ? 'secureClientPort' : 'clientPort') ?? null;
  const servers = [...keys].flatMap(([key, value]) => (SERVER_LINE.test(key) ? [value] : []));
  const found = servers.map((value) => {
    const [quorum = '', client = ''] = value.split(';');
    const own = /^(?:(.*):)?(\d+)$/.exec(client.trim());
    const [, quorumHost = ''] = /^(\[[^\]]+\]|[^:|]+):/.exec(quorum.trim()) ?? [];
    const host = own?.[1] === undefined || WILDCARDS.has(own[1]) ? quorumHost : own[1];
    // The client port in a `server.N` line does not use TLS, so ignore that port when connecting with TLS.
    const port = isTls ? common : (own?.[2] ?? common);
    return host === '' || port === null
      ? null
      : formatEndpoint({ host: host.replace(/^\[|\]$/g, ''), port: Number(port) });
  });
  return found.length === 0 || found.includes(null) ? null : found.join(',');
}
