import type { Copy } from '@vivarium/backups';
import { adviceOf } from '../../../src/health/files/advice.ts';
import type { FilesGoal } from '../../../src/health/fixes/goal.ts';
import { LARGE, LARGE_BYTES, type ModelEnsemble, type ModelServer } from './model-ensemble.ts';

/** Returns the goal of the real verdict on the folders of some servers, whether they run or not. */
export function openFiles({ servers }: ModelEnsemble, opened: readonly ModelServer[]): FilesGoal | null {
  const [newest] = opened.toSorted((a, b) => lastZxidOf(b) - lastZxidOf(a));
  if (newest === undefined) return null;
  const limit = Math.max(...servers.map(({ settings }) => settings.maxBuffer));
  const copies = opened.map((server) => {
    const { id, damage, disk } = server;
    const lastZxid = lastZxidOf(server);
    const isTooLong = limit < LARGE_BYTES && disk?.has(LARGE);
    const problems = [
      // Only a leader refuses an epoch that is ahead, so the files do not show it.
      ...(damage === null || server.isAhead ? [] : [{ kind: 'log-checksum', effect: 'stops' }]),
      ...(isTooLong ? [{ kind: 'log-oversized', effect: 'stops', length: LARGE_BYTES }] : []),
    ];
    const isSame = [...(disk ?? [])].every((write) => newest.disk?.has(write));
    return {
      name: `zk-${id}`,
      scan: { snapshots: [], texts: servers.length > 1 ? { currentEpoch: {} } : {} },
      start: { starts: problems.length === 0, lastZxid, problems },
      tree: { lastZxid, heavy: new Map(), voters: servers.length, fitsDigest: null, znodes: disk?.size },
      comparison: server === newest ? null : { isSame },
    } as unknown as Copy;
  });
  const reference = copies[opened.indexOf(newest)] ?? null;
  return adviceOf({ copies, reference, limit }, ({ name }) => ({
    command: `vivarium repair ${name}`,
    to: 'new',
  })).goal;
}

function lastZxidOf({ disk }: ModelServer): number {
  return Math.max(0, ...[...(disk ?? [])].map(({ zxid }) => zxid));
}
