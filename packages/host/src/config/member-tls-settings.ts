import type { SettingsReader } from './settings.ts';
import { readTlsKeys } from './tls-settings.ts';
import type { TlsKeys } from './zoo-config.ts';

/** How the members of an ensemble use TLS with each other. */
export interface MemberTls {
  readonly keys: TlsKeys;
  /** Replaces `keys` when we connect to a member. */
  readonly dialKeys?: TlsKeys;
  /** sslQuorum: use TLS when connecting to other members. */
  readonly dials: boolean;
  /** portUnification: accept connections without TLS too. */
  readonly acceptsPlain: boolean;
  /** ssl.quorum.hostnameVerification: when we connect to a member, its certificate must match its host or address. */
  readonly checksDialled: boolean;
  /** ssl.quorum.clientHostnameVerification: the certificate of a connecting member must match its host or address. */
  readonly checksAccepted: boolean;
}

/** Returns null for members that connect without TLS. Source: Apache's QuorumPeerConfig and QuorumX509Util. */
export function readMemberTls(settings: SettingsReader): MemberTls | null {
  const dials = settings.boolean('sslQuorum', false);
  const acceptsPlain = settings.boolean('portUnification', false);
  const reload = settings.boolean('sslQuorumReloadCertFiles', false);
  if (!dials && !acceptsPlain) return null;
  if (!dials && settings.text('ssl.quorum.keyStore.location') === null) {
    settings.warnIfSet('portUnification', 'without ssl.quorum.keyStore.location, members cannot use TLS');
    return null;
  }
  const keys = readTlsKeys(settings, 'ssl.quorum', dials ? 'sslQuorum' : 'portUnification', reload);
  const checksDialled = settings.boolean('ssl.quorum.hostnameVerification', true);
  const checksAccepted = settings.boolean('ssl.quorum.clientHostnameVerification', true) && checksDialled;
  const dialKeys = dials ? readTlsKeys(settings, 'ssl.quorum', 'sslQuorum', reload, 'client') : keys;
  const isSplit = keys.storeNames !== undefined || dialKeys.storeNames !== undefined;
  return { keys, ...(isSplit && { dialKeys }), dials, acceptsPlain, checksDialled, checksAccepted };
}
