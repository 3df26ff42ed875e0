import { backup } from './backup.ts';
import { dataDiffers } from './data-differs.ts';
import { dataLost } from './data-lost.ts';
import { noPurge } from './no-purge.ts';
import { smallHeap } from './small-heap.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { zxidRollover } from './zxid-rollover.ts';

/** Rules about the data that the members hold. Most urgent first. */
export const STORAGE_RULES = [
  dataLost,
  dataDiffers,
  zxidRollover,
  backup,
  noPurge,
  temporaryFolder,
  smallHeap,
] as const;
