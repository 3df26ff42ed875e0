import { lstat, readdir, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { StorageView } from '@vivarium/contract';
import { MISSING, nullIf } from '@vivarium/platform';

type StorageCategory = Exclude<keyof StorageView, 'folder' | 'freeBytes'>;

const BLOCK_BYTES = 512;

/** Maps relative paths in the data folder, written with `/`, to storage categories. Other files count as `records`. */
const PARTS: readonly (readonly [RegExp, StorageCategory])[] = [
  [/^member-\d+\//, 'members'],
  [/^(?:ensembles\/[^/]+\/)?history\//, 'history'],
  [/^audit(?:-[\d-]+)?\.jsonl$/, 'audit'],
  [/^vivarium\.log/, 'log'],
];

/** Measures how much disk space each part of a data folder occupies. */
export async function folderUse(folder: string): Promise<StorageView> {
  const use = { members: 0, history: 0, records: 0, audit: 0, log: 0 };
  for (const path of await readdir(folder, { recursive: true })) {
    // A file may have been deleted since the folder was read.
    const stats = await lstat(join(folder, path)).catch(nullIf(...MISSING));
    if (stats === null || !stats.isFile()) continue;
    const name = path.replaceAll('\\', '/');
    use[PARTS.find(([pattern]) => pattern.test(name))?.[1] ?? 'records'] += stats.blocks * BLOCK_BYTES;
  }
  const disk = await statfs(folder);
  return { folder, ...use, freeBytes: disk.bavail * disk.bsize };
}

/** Returns a function that measures a folder's disk usage. The result is cached for `ms`. */
export function folderMeter(folder: string, ms = 10_000): () => Promise<StorageView> {
  let last: { readonly atMs: number; readonly use: Promise<StorageView> } | null = null;
  return () => {
    if (last === null || performance.now() - last.atMs > ms)
      last = { atMs: performance.now(), use: folderUse(folder) };
    return last.use;
  };
}
