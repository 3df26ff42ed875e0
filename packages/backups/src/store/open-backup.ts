import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { apiError } from '@vivarium/base';
import { inspectSnapshot, type SnapshotFacts } from '@vivarium/host';
import { MISSING, nullIf, openScratch, sweepScratch } from '@vivarium/platform';
import type { Manifest } from '../files/manifest.ts';
import { type AgeIdentity, decrypt, decryptBytes, NoIdentityError } from './age.ts';

/** A backup as a local folder with `version-2/`. Only read it, and release it when done. */
export interface FetchedBackup {
  readonly manifest: Manifest;
  readonly dir: string;
  /** Path of the snapshot file. */
  readonly snapshot: string;
  release(): Promise<void>;
}

const chunksOf = (file: string) => createReadStream(file, { highWaterMark: 1_048_576 });
const plainName = (path: string): string => path.replace(/\.age$/, '');

export async function sha256Of(file: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of chunksOf(file)) hash.update(chunk as Buffer);
  return hash.digest('hex');
}

/** Loads a stored snapshot, and writes no plain text. @throws NoIdentityError, SnapshotError */
export async function loadStored(
  file: string,
  chroot: string,
  identities: readonly AgeIdentity[],
): Promise<SnapshotFacts> {
  const name = plainName(basename(file));
  const source = name === basename(file) ? file : { name, chunks: await decrypt(chunksOf(file), identities) };
  return inspectSnapshot(source, chroot || '/');
}

/** Checks the backup in a folder, and returns it readable. @throws BACKUP_DAMAGED, BACKUP_ENCRYPTED */
export async function openBackup(
  dir: string,
  manifest: Manifest,
  identities: readonly string[],
): Promise<FetchedBackup> {
  const snapshot = join(dir, manifest.file.path);
  if ((await sha256Of(snapshot).catch(nullIf(...MISSING))) !== manifest.file.sha256)
    throw apiError('BACKUP_DAMAGED', { about: manifest.id });
  return decrypted({ manifest, dir, snapshot, release: async () => {} }, identities);
}

/**
 * Returns a backup with a plain snapshot, and takes over releasing `stored`. An encrypted one is decrypted into a
 * private temporary folder, never into the place.
 *
 * @throws BACKUP_ENCRYPTED
 */
export async function decrypted(
  stored: FetchedBackup,
  identities: readonly string[],
): Promise<FetchedBackup> {
  const { manifest } = stored;
  if (manifest.encryption === undefined) return stored;
  try {
    await sweepScratch(tmpdir());
    const { dir, release } = await openScratch(tmpdir());
    try {
      const snapshot = join(dir, plainName(manifest.file.path));
      await mkdir(dirname(snapshot), { mode: 0o700 });
      await writeFile(snapshot, await decrypt(chunksOf(stored.snapshot), identities), { mode: 0o600 });
      return { manifest: await withPaths(manifest, identities), dir, snapshot, release };
    } catch (error) {
      await release();
      throw error instanceof NoIdentityError ? apiError('BACKUP_ENCRYPTED', { about: manifest.id }) : error;
    }
  } finally {
    await stored.release();
  }
}

async function withPaths(manifest: Manifest, identities: readonly string[]): Promise<Manifest> {
  const hidden = manifest.encryption?.paths;
  if (hidden === undefined) return manifest;
  // The snapshot is usable without this list, so damage to it must not stop a restore.
  const paths = await decryptBytes(Buffer.from(hidden, 'base64'), identities).then(
    (text) => JSON.parse(text.toString()) as string[],
    () => [],
  );
  return { ...manifest, unread: { ...manifest.unread, paths } };
}
