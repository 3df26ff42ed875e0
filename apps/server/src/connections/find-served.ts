import { hash } from 'node:crypto';
import type { ConnectionFacts, FindServedBody, FindServedResult, PlainConnection } from '@vivarium/contract';
import { addressKey } from '../base/address-key.ts';
import type { ConnectedEnsemble } from '../source/connection/connected-ensemble.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';

export interface ServedConnection {
  readonly name: string;
  readonly clients: EnsembleClients;
  /** See `settingsOf`. */
  readonly declaredSettings: readonly string[];
  /** See `plainConnectionOf`. */
  readonly plainConnection?: PlainConnection | undefined;
}

const current = <T>(value: T | (() => T)): T => (typeof value === 'function' ? (value as () => T)() : value);
const textOf = (secret: unknown): string =>
  secret instanceof Uint8Array ? Buffer.from(secret).toString('latin1') : String(secret ?? '');

/** Returns the name and the safeguards that a connection declares, as texts that can be compared. */
export function settingsOf({
  name,
  tag,
  safeMode,
  protectedPrefixes,
  fileGuards,
}: ConnectedEnsemble): string[] {
  const { mask = [], maskSecrets, twins } = fileGuards ?? {};
  const lists = {
    name: [name],
    tag: [tag],
    mode: [safeMode],
    protect: [...protectedPrefixes, ...(twins?.protect ?? [])],
    mask: [...mask, ...(twins?.mask ?? [])],
    maskSecrets: [maskSecrets],
    twins: twins?.names ?? [],
    twinLock: [twins?.lock && 'yes'],
  };
  return Object.entries(lists).flatMap(([kind, values]) =>
    values.flatMap((value) => (value ? `${kind} ${value}` : [])),
  );
}

/** Describes a connection that `--connect` gives in full: it has no credentials, no proxy and no declared safeguards. */
export function plainConnectionOf(external: ConnectedEnsemble): PlainConnection | undefined {
  const { clients, name, watch } = external;
  const { auth = [], sasl, kerberos, tls, proxy } = clients.login;
  const isPlain =
    clients.configuredIn === 'flags' &&
    ![auth[0], sasl, kerberos, tls, proxy, clients.tunnel].some(Boolean) &&
    settingsOf({ ...external, name: undefined }).length === 0;
  if (!isPlain) return undefined;
  return { connect: clients.connectString, name: name ?? null, adminPort: watch.adminPort ?? null };
}

/** @throws ConfigError if a secret cannot be read */
export function factsOf(clients: EnsembleClients, settings: readonly string[]): ConnectionFacts {
  const { auth = [], sasl, kerberos, tls, proxy } = clients.login;
  const { cert, pfx } = current(tls) ?? {};
  const credentials = [
    auth.map((each) => `${each.scheme} ${textOf(current(each.auth))}`).sort(),
    sasl && [sasl.username, textOf(current(sasl.password))],
    kerberos &&
      Object.entries(kerberos)
        .filter(([, value]) => value !== undefined)
        .sort(),
    tls && [textOf(cert), textOf(pfx)],
  ];
  // The same host name can be another server behind a proxy. The address of a tunnel already names it.
  const route =
    proxy === undefined || clients.tunnel !== null ? '' : ` (${addressKey(`${proxy.host}:${proxy.port}`)})`;
  return {
    // A context's name does not identify a cluster: k3s calls every context "default".
    addresses: (clients.tunnel?.kind === 'kube' ? [] : clients.addresses).map(
      (address) => addressKey(address) + route,
    ),
    chroot: clients.chroot,
    credentials: hash('sha256', JSON.stringify(credentials)),
    settings: [...settings],
  };
}

const isSubset = (part: readonly string[], whole: readonly string[]): boolean =>
  part.every((each) => whole.includes(each));

/** A command may name only some of the servers. The dashboard may have more safeguards, but none fewer. */
const AGREEMENTS: Record<
  NonNullable<FindServedResult['differs']>,
  (asked: ConnectionFacts, own: ConnectionFacts) => boolean
> = {
  servers: (asked, own) => asked.addresses.length > 0 && isSubset(asked.addresses, own.addresses),
  chroot: (asked, own) => asked.chroot === own.chroot,
  credentials: (asked, own) => asked.credentials === own.credentials,
  settings: (asked, own) => isSubset(asked.settings, own.settings),
};

/** Finds the served ensemble that has this name, or that can stand in for this connection. */
export function findServed(
  all: readonly ServedConnection[],
  { name, connection }: FindServedBody,
): FindServedResult {
  let matches = connection === undefined ? all.filter((each) => each.name === name) : all;
  if (connection !== undefined)
    for (const [differs, agrees] of Object.entries(AGREEMENTS)) {
      matches = matches.filter((each) => agrees(connection, factsOf(each.clients, each.declaredSettings)));
      if (matches.length === 0) return { served: null, differs: differs as keyof typeof AGREEMENTS };
    }
  const [found] = matches;
  if (found === undefined) return { served: null };
  const served: FindServedResult['served'] = { name: found.name, chroot: found.clients.chroot };
  if (found.plainConnection !== undefined) served.plain = found.plainConnection;
  return { served };
}
