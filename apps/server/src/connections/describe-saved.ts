import { isIP } from 'node:net';
import { type ConnectionOptions, checkServerIdentity } from 'node:tls';
import { type Endpoint, formatConnectString, parseConnectString } from '@vivarium/client';
import { ConfigError, proxyAddress, tunnelOf } from '@vivarium/config';
import { checkedAddress, checkedResolver, type Resolve } from '../base/address-policy.ts';
import {
  type ConnectionDescription,
  plainConnection,
  withOverrides,
} from '../source/connection/connection-description.ts';
import type { EnsembleClientOptions } from '../source/connection/ensemble-clients.ts';
import type { ConnectionSettings } from './stored-connection.ts';

/**
 * Describes a connection that was made on the page; null if all its addresses are forbidden. Host names are resolved
 * and checked for every socket, so that a DNS change cannot lead to a forbidden address.
 *
 * @throws ConfigError for an unusable proxy
 */
export async function describeSaved(
  settings: ConnectionSettings,
  ownPorts: readonly number[],
  resolveName?: Resolve,
): Promise<ConnectionDescription | null> {
  const { title, tag, connect, login, sasl, tls, options = {} } = settings;
  const { hosts: typed, chroot } = parseConnectString(connect);
  const hosts: Endpoint[] = [];
  // A socket does not resolve an IP address, so this is its only check.
  for (const { host, port } of typed)
    if (isIP(host) === 0 || (await checkedAddress(host, port, ownPorts)) !== null) hosts.push({ host, port });
  if (hosts.length === 0) return null;
  return {
    ...withOverrides(plainConnection(formatConnectString({ hosts, chroot })), options),
    title,
    tag,
    configuredIn: 'form',
    tunnel: tunnelOf(options),
    ...(options.kerberos === undefined ? {} : { kerberos: options.kerberos }),
    ownPorts,
    clientOptions: {
      resolve: checkedResolver(hosts, ownPorts, resolveName),
      ...(login === null ? {} : { auth: [{ scheme: 'digest', auth: login }] }),
      ...(sasl === undefined ? {} : { sasl }),
      ...(tls === null ? {} : { tls: tlsOptions(tls, hosts) }),
      ...(await proxyOption(settings, ownPorts)),
    },
  };
}

function tlsOptions(
  { ca, own, serverName }: NonNullable<ConnectionSettings['tls']>,
  servers: readonly Endpoint[],
): ConnectionOptions {
  const certificates = { ...(ca === '' ? {} : { ca }), ...(own === '' ? {} : { cert: own, key: own }) };
  if (serverName !== undefined) return { ...certificates, servername: serverName };
  return {
    ...certificates,
    // Members often share one certificate, so accept it also for any name that the user typed.
    checkServerIdentity: (requested, certificate) => {
      const names = [requested, ...servers.map(({ host }) => host)];
      const faults = names.map((name) => checkServerIdentity(name, certificate));
      return faults.includes(undefined) ? undefined : faults[0];
    },
  };
}

async function proxyOption(
  { options, proxyPassword = '' }: ConnectionSettings,
  ownPorts: readonly number[],
): Promise<Pick<EnsembleClientOptions['options'], 'proxy'>> {
  if (options?.proxy === undefined) return {};
  const proxy = proxyAddress(options.proxy);
  const checked = await checkedAddress(proxy.host, proxy.port, ownPorts);
  if (checked === null) throw new ConfigError(`proxy: ${proxy.host} has no allowed address`);
  // Keep "localhost", because a tunnel may listen on only one of its two addresses.
  const host = proxy.host === 'localhost' ? proxy.host : checked.address;
  return { proxy: { ...proxy, host, password: () => proxyPassword } };
}
