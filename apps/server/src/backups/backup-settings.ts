import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { checkRecipients, type EnsembleMark } from '@vivarium/backups';
import { formatEndpoint } from '@vivarium/client';
import { type DeclaredBackups, isLoopback, loadS3, readSecret } from '@vivarium/config';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import type { WatchedEnsemble } from '../source/ensemble/settings/watched-ensemble.ts';
import type { LiveSource } from '../source/source.ts';
import { adminSource } from './make/admin-source.ts';
import type { CaptureSource } from './make/capture.ts';
import { tapSource } from './make/tap-source.ts';
import { walkSource } from './make/walk-source.ts';

/** Flags about backups. They have priority over `backups:` in the file of the connection. */
export type BackupFlags = {
  readonly [Key in Exclude<keyof DeclaredBackups, 's3'>]?: NonNullable<DeclaredBackups[Key]> | undefined;
} & {
  /** YAML file with the keys of `s3:`. */
  readonly s3File?: string | undefined;
};

export const NO_BACKUPS: DeclaredBackups = {
  to: null,
  s3: null,
  everyMs: null,
  at: null,
  keep: null,
  source: null,
};

/** Returns the settings of a file with the flags in their place. @throws ConfigError if a file of S3 or a key is unusable */
export async function withFlags(declared = NO_BACKUPS, flags: BackupFlags = {}): Promise<DeclaredBackups> {
  const { to, s3File, everyMs = null, at = null, keep = declared.keep, source = declared.source } = flags;
  const merged = {
    ...declared,
    ...(to === undefined ? {} : { to: resolve(to), s3: null }),
    ...(s3File === undefined ? {} : { to: null, s3: await loadS3(s3File) }),
    ...((everyMs ?? at) === null ? {} : { everyMs, at }),
    keep,
    source,
    encryptTo: flags.encryptTo ?? declared.encryptTo ?? [],
    ...(flags.encryptTo === undefined ? {} : { isKeyMissing: false }),
    transactions: flags.transactions ?? declared.transactions ?? true,
  };
  await checkRecipients(merged.encryptTo);
  for (const key of ['accessKey', 'secretKey', 'sessionToken'] as const)
    if (merged.s3?.[key]) readSecret(merged.s3[key], `s3.${key}`);
  return merged;
}

export function markOf(
  { servers, chroot, tunnel, addresses }: EnsembleClients,
  name: string | null,
): EnsembleMark {
  if (tunnel !== null) return { name, servers: addresses.toSorted(), chroot };
  // A loopback address is another server on each machine.
  const named = servers.map(({ host, port }) => ({ host: isLoopback(host) ? hostname() : host, port }));
  return { name, servers: named.map((each) => formatEndpoint(each).toLowerCase()).sort(), chroot };
}

/** Returns the sources of a backup, best first. `live` and `history` are needed only for the tap. */
export function sourcesOf(
  { quorumObserver, adminPorts, embedded }: WatchedEnsemble,
  clients: EnsembleClients,
  live: LiveSource | null,
  ownPorts: () => readonly number[],
  history: string | null = null,
): CaptureSource[] {
  return [
    tapSource(quorumObserver?.tap === true ? live : null, clients.chroot, history),
    adminSource({ clients, port: adminPorts?.zookeeper ?? null, isEmbedded: embedded, ownPorts }),
    walkSource(clients.chroot),
  ];
}
