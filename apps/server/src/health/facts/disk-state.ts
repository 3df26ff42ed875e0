import type { StatsFs } from 'node:fs';
import { statfs } from 'node:fs/promises';
import type { CollectionRound } from '../engine/collector.ts';

/** All ensembles of a process have one data directory, so they share a reading for this long, ms. */
const SHARED_MS = 4_000;

let last: { readonly dataDir: string; readonly atMs: number; readonly state: Promise<StatsFs> } | null = null;

/** Returns the size and the free space of the disk with the data directory. */
export function readDiskState(dataDir: string, { nowMs, isForced }: CollectionRound): Promise<StatsFs> {
  if (isForced || last?.dataDir !== dataDir || Math.abs(nowMs - last.atMs) >= SHARED_MS)
    last = { dataDir, atMs: nowMs, state: statfs(dataDir) };
  return last.state;
}
