import type { Collector } from '../engine/collector.ts';
import { readDiskState } from './disk-state.ts';

/** Free space on the disk of the dashboard's data folder; null if its file system reports no size. */
export const freeSpace: Collector<{ readonly freeBytes: number | null }> = {
  name: 'free-space',
  cost: 'none',
  open: ({ dataDir }) => ({
    everyMs: 5_000,
    async read(round) {
      const { blocks, bavail, bsize } = await readDiskState(dataDir, round);
      return { value: { freeBytes: blocks === 0 ? null : bavail * bsize } };
    },
  }),
};
