import { mkdir, mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { MISSING, nullIf, rename } from '@vivarium/platform';

const EARLIER = 'earlier';
/** Number of earlier histories that are kept besides the newest one. */
const RETAINED_OTHERS_MAX = 2;

/**
 * Moves the folder `logs` into a folder of its own in `earlier`, beside it, and creates it again, empty. It may hold
 * the only copy of a tree that the ensemble has lost.
 *
 * Of the other folders in `earlier`, the largest are kept, so that a series of short histories cannot push out a long
 * one. Those that were set aside more than `ageMaxMs` ago are the first to go.
 */
export async function setAside(logs: string, nowMs: number, ageMaxMs: number): Promise<void> {
  if ((await readdir(logs)).length === 0) return;
  const earlier = join(dirname(logs), EARLIER);
  await mkdir(earlier, { recursive: true, mode: 0o700 });
  const folders = (await readdir(earlier, { withFileTypes: true })).filter((each) => each.isDirectory());
  const stamp = new Date(nowMs).toISOString().slice(0, 19).replaceAll(':', '-');
  await rename(logs, join(await mkdtemp(join(earlier, `${stamp}Z-`)), basename(logs)));
  await mkdir(logs, { mode: 0o700 });
  const measured = await Promise.allSettled(
    folders.map(async ({ name }) => {
      const path = join(earlier, name);
      const isOld = nowMs - (await stat(path)).mtimeMs > ageMaxMs;
      return { path, isOld, bytes: await bytesIn(join(path, basename(logs))) };
    }),
  );
  // A folder that cannot be measured may hold the longest history, so it stays.
  const others = measured.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  others.sort((a, b) => Number(a.isOld) - Number(b.isOld) || b.bytes - a.bytes);
  for (const { path } of others.slice(RETAINED_OTHERS_MAX)) await rm(path, { recursive: true, force: true });
}

async function bytesIn(folder: string): Promise<number> {
  const names = (await readdir(folder).catch(nullIf(...MISSING))) ?? [];
  const files = await Promise.all(names.map((name) => stat(join(folder, name))));
  return files.reduce((sum, { size }) => sum + size, 0);
}
