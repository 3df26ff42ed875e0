import { execFile } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { ZooKeeper } from '@vivarium/client';
import type { RunningServer } from '../../harness/index.ts';

export const WRITES_PER_SECOND = 3_000;
export const BUSY_PATH = '/busy-'.padEnd(126, 'x');
const BATCH_MS = 20;
/** Other clients' requests wait behind these writes in the server. */
const BATCH_MAX = 300;

/** Writes to one znode until `signal` aborts, and returns the writes per second that the server acknowledged. */
export async function writeSteadily(client: ZooKeeper, signal: AbortSignal): Promise<number> {
  const startedMs = performance.now();
  const seconds = (): number => (performance.now() - startedMs) / 1_000;
  let written = 0;
  while (!signal.aborted) {
    const length = Math.min(BATCH_MAX, Math.floor(seconds() * WRITES_PER_SECOND) - written);
    await Promise.all([delay(BATCH_MS), ...Array.from({ length }, () => client.setData(BUSY_PATH, 'x'))]);
    written += length;
  }
  return written / seconds();
}

/** Returns the size of the objects that survive a full garbage collection of Apache's server, MiB. */
export async function liveHeapMiB({ pid }: RunningServer): Promise<number> {
  const { stdout } = await promisify(execFile)('jcmd', [String(pid), 'GC.class_histogram']);
  const bytes = /^Total\s+\d+\s+(\d+)/m.exec(stdout)?.[1];
  if (bytes === undefined) throw new Error(`jcmd printed no total: ${stdout.slice(0, 200)}`);
  return Number(bytes) / 2 ** 20;
}
