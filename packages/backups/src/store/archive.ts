import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { constants, createGzip } from 'node:zlib';
import { MANIFEST } from '../files/manifest.ts';
import type { FetchedBackup } from './backup-store.ts';

/** Returns a backup's folder as a .tar.gz, and releases the backup when the stream closes. */
export async function archiveOf({ manifest, dir, snapshot, release }: FetchedBackup): Promise<Readable> {
  const archive = (await import('tar-stream')).pack();
  const packed = createGzip({ level: constants.Z_BEST_SPEED }).once('close', () => void release());
  const { id, file, atMs } = manifest;
  const mtime = new Date(atMs);
  const fill = async (): Promise<void> => {
    for (const name of [id, `${id}/version-2`])
      archive.entry({ name, type: 'directory', mode: 0o700, mtime });
    archive.entry({ name: `${id}/${MANIFEST}`, mode: 0o600, mtime }, await readFile(join(dir, MANIFEST)));
    const entry = archive.entry({ name: `${id}/${file.path}`, size: file.bytes, mode: 0o600, mtime });
    await pipeline(createReadStream(snapshot), entry);
    archive.finalize();
  };
  Promise.all([fill(), pipeline(archive, packed)]).catch((error: Error) => packed.destroy(error));
  return packed;
}
