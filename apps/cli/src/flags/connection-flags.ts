import { resolve } from 'node:path';
import { parseConnectString } from '@vivarium/client';
import {
  checkKerberosFiles,
  type DeclaredKerberos,
  KERBEROS_FLAGS,
  kubeConnectString,
  ROUTE_FLAGS,
  type RouteOptions,
  TYPED_CACHE,
  tunnelOf,
  WATCH_FLAGS,
  type WatchOverrides,
} from '@vivarium/config';
import { omitUnset } from '@vivarium/platform';
import type { CommandConnection } from '@vivarium/server';
import { type Flag, type FlagValues, firstGiven, portFrom, under } from './flag.ts';
import { UsageError } from './usage-error.ts';

const WATCH_KINDS = {
  enable: {},
  disable: {},
  list: { value: 'FILE', multiple: true },
  port: { value: 'PORT', parse: portFrom(0) },
} as const;

/** The flags that say where the servers are, and how to reach them and sign in. */
export const SERVER_FLAGS = under('Connection options', {
  connect: { value: 'HOST:PORT,…/CHROOT', help: 'servers to connect to' },
  'connect-config': {
    value: 'FILE',
    help: 'read servers, TLS and credentials from a YAML file (docs/guide/connecting.md), zoo.cfg, server.properties, hbase-site.xml, ClickHouse XML file or solr.in.sh',
  },
  ensemble: { value: 'NAME', help: 'ensemble to use if the file defines several' },
  'client-config': {
    value: 'FILE',
    multiple: true,
    help: "add a JAAS file or a client's zookeeper.* properties; repeatable",
  },
  kerberos: { help: 'authenticate with the kinit ticket; implied by the next four options' },
  ...KERBEROS_FLAGS,
  ...ROUTE_FLAGS,
});

/** The flags of every command that connects to an existing ensemble. */
export const CONNECTION_FLAGS = {
  ...SERVER_FLAGS,
  ...under('Monitoring options', {
    name: {
      value: 'NAME',
      help: 'store undo records, jobs and protections under this name, even if the hosts change (default: identify the ensemble by its hosts and tree)',
    },
    ...(Object.fromEntries(
      WATCH_FLAGS.map(({ name, kind, help }): [string, Flag] => [name, { ...WATCH_KINDS[kind], help }]),
    ) as object),
  }),
};

type ServerValues = FlagValues<typeof SERVER_FLAGS>;
export type ConnectionValues = FlagValues<typeof CONNECTION_FLAGS>;

/** Returns the connection that the flags describe; null if they name no servers. @throws UsageError, ConfigError */
export function connectionOf(flags: ConnectionValues): CommandConnection | null {
  const { connect, 'connect-config': file, ensemble = null } = flags;
  if ((connect ?? file ?? flags.kube) === undefined) return null;
  if (connect !== undefined && file !== undefined)
    throw new UsageError('--connect cannot be combined with --connect-config');
  if (file === undefined && ensemble !== null) throw new UsageError('--ensemble requires --connect-config');
  if (connect !== undefined) checkServers('--connect', connect);
  return omitUnset<CommandConnection>({
    connect,
    connectConfig: file === undefined ? null : { file, ensemble },
    clientFiles: flags['client-config'],
    kerberos: kerberosOf(flags),
    name: flags.name,
    ...routeOf(flags, (connect ?? file) !== undefined),
    ...watchOf(flags),
  });
}

export function watchOf(flags: ConnectionValues): WatchOverrides {
  const given: Readonly<Record<string, unknown>> = flags;
  const watch = WATCH_FLAGS.map(({ key, name, kind }) => [
    key,
    kind === 'disable' && given[name] ? false : given[name],
  ]);
  return omitUnset<WatchOverrides>(Object.fromEntries(watch));
}

/** @param hasServers whether other flags name the servers */
export function routeOf(flags: ServerValues, hasServers: boolean): RouteOptions {
  const route: RouteOptions = optionsOf(ROUTE_FLAGS, flags);
  const nameOf = (key: string) => Object.values(ROUTE_FLAGS).find((flag) => flag.key === key)?.name;
  const tunnel = tunnelOf(route, (key, mistake) => new UsageError(`--${nameOf(key)}: ${mistake}`));
  if (tunnel?.kind !== 'kube') return route;
  if (hasServers)
    throw new UsageError(
      '--kube discovers the servers, so do not list them; in a file, use kube: instead of connect:',
    );
  checkServers('--kube', kubeConnectString(tunnel));
  return route;
}

/** Returns the Kerberos login; null without any of its flags. @throws ConfigError if the keytab cannot be read */
export function kerberosOf(flags: ServerValues): DeclaredKerberos | null {
  if (!flags.kerberos && firstGiven(KERBEROS_FLAGS, flags) === undefined) return null;
  const empty = Object.entries(flags).find(([name, value]) => name in KERBEROS_FLAGS && value === '');
  if (empty !== undefined) throw new UsageError(`--${empty[0]}: must not be empty`);
  const { keytab, ticketCache, ...options } = optionsOf(KERBEROS_FLAGS, flags);
  const login = omitUnset<DeclaredKerberos>({
    ...options,
    keytab: keytab && resolve(keytab),
    ticketCache: ticketCache && (TYPED_CACHE.test(ticketCache) ? ticketCache : resolve(ticketCache)),
  });
  checkKerberosFiles(login, '--');
  return login;
}

/** Returns the values of the flags that were given, by their keys in vivarium.yaml. */
function optionsOf<Key extends string>(
  declared: Readonly<Record<string, { readonly key: Key }>>,
  flags: Readonly<Record<string, unknown>>,
): { readonly [Each in Key]?: string } {
  const entries = Object.entries(declared).map(([name, { key }]) => [key, flags[name]]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

function checkServers(flag: string, connect: string): void {
  try {
    parseConnectString(connect);
  } catch (error) {
    throw new UsageError(`${flag}: ${(error as Error).message}`);
  }
}
