import { parseConnectString } from '@vivarium/client';
import type { SavedConnection } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { type EnsembleStorage, stateOf } from '../storage/state/ensemble-state.ts';

const storedOptions = Type.Partial(
  Type.Object({
    probe: Type.Boolean(),
    tap: Type.Boolean(),
    backgroundReads: Type.Boolean(),
    trustFoundMembers: Type.Boolean(),
    adminPort: Type.Integer({ minimum: 0, maximum: 65_535 }),
    proxy: Type.String(),
    ssh: Type.String(),
    kube: Type.String(),
    kubeContext: Type.String(),
    kerberos: Type.Partial(
      Type.Object({
        principal: Type.String(),
        keytab: Type.String(),
        ticketCache: Type.String(),
        servicePrincipal: Type.String(),
      }),
    ),
    serverLog: Type.Array(Type.String()),
    zookeeperAudit: Type.Array(Type.String()),
  }),
);

/** A connection that the user made on the page. Its secrets are never sent to a browser. */
export const storedConnection = Type.Object({
  /** Its name in addresses. A later connection may get it after this one is removed. */
  name: Type.String(),
  /** The name of its records, which is never used twice. Default: `name`. */
  storedAs: Type.Optional(Type.String()),
  /** Its name before it led to another ensemble. */
  formerName: Type.Optional(Type.String()),
  /** The records of other connections that lead to the same ensemble. Finding them may need a running server. */
  twins: Type.Optional(Type.Array(Type.String())),
  title: Type.String(),
  tag: Type.Union([Type.String(), Type.Null()]),
  connect: Type.String(),
  /** `user:password` for the scheme digest. */
  login: Type.Union([Type.String(), Type.Null()]),
  sasl: Type.Optional(Type.Object({ username: Type.String(), password: Type.String() })),
  /**
   * Certificates as PEM text; null if TLS is not used. `ca` holds the CA certificates, and `own` holds our client
   * certificate with its key. Either string may be empty.
   */
  tls: Type.Union([
    Type.Object({ ca: Type.String(), own: Type.String(), serverName: Type.Optional(Type.String()) }),
    Type.Null(),
  ]),
  proxyPassword: Type.Optional(Type.String()),
  options: Type.Optional(storedOptions),
  isDisconnected: Type.Optional(Type.Boolean()),
});
export type StoredConnection = Static<typeof storedConnection>;

/** The part of a stored connection that the form sets. */
export type ConnectionSettings = Omit<
  StoredConnection,
  'name' | 'storedAs' | 'formerName' | 'twins' | 'isDisconnected'
>;

export function recordsNameOf({ name, storedAs = name }: StoredConnection): string {
  return storedAs;
}

/** Returns where a connection's records are stored. */
export function storageOf(stored: StoredConnection, dataDir: string): EnsembleStorage {
  return stateOf(dataDir, recordsNameOf(stored), parseConnectString(stored.connect).chroot || '/');
}

const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|$)/gs;

/** Removes the keys that people paste together with a CA's certificates. */
export function withoutKeys(pem: string): string {
  return pem.replace(PRIVATE_KEY, '');
}

/** Returns what a page may know of a connection. */
export function withoutSecrets(stored: StoredConnection): Omit<SavedConnection, 'status' | 'yaml'> {
  const {
    name,
    formerName = null,
    title,
    tag,
    connect,
    login,
    sasl,
    tls,
    proxyPassword,
    options = {},
  } = stored;
  const secrets: SavedConnection['secrets'] = [];
  if (login !== null) secrets.push({ kind: 'digest', user: login.slice(0, Math.max(0, login.indexOf(':'))) });
  if (sasl !== undefined) secrets.push({ kind: 'sasl', user: sasl.username });
  if (tls !== null && tls.own !== '') secrets.push({ kind: 'certificate', user: '' });
  if (proxyPassword !== undefined) secrets.push({ kind: 'proxy', user: '' });
  const trust = tls && { ca: withoutKeys(tls.ca), serverName: tls.serverName ?? '' };
  return { name, formerName, title, tag, connect, tls: trust, options, secrets };
}
