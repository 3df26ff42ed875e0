import { setTimeout as delay } from 'node:timers/promises';
import type { ZooKeeper } from '@vivarium/client';
import { quantile } from '../dashboard/outcome.ts';

export const OTHER_PATH = '/other';
const PAUSE_MS = 10;

/** Measured values by their names, which end in the unit. */
export type Readings = Readonly<Record<string, number>>;

export async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

/** Reads and writes one znode in turn until `work` ends, and returns the latencies. */
export async function latenciesDuring(client: ZooKeeper, work: Promise<unknown>): Promise<Readings> {
  const reads: number[] = [];
  const writes: number[] = [];
  const ended = new AbortController();
  const probe = async (): Promise<void> => {
    while (!ended.signal.aborted) {
      reads.push(await timeOf(() => client.getData(OTHER_PATH)));
      await delay(PAUSE_MS);
      writes.push(await timeOf(() => client.setData(OTHER_PATH, 'x')));
      await delay(PAUSE_MS);
    }
  };
  await Promise.all([probe(), work.finally(() => ended.abort())]);
  return {
    "other client's read, median, ms": quantile(reads, 0.5),
    "other client's read, p99, ms": quantile(reads, 0.99),
    "other client's write, median, ms": quantile(writes, 0.5),
    "other client's write, p99, ms": quantile(writes, 0.99),
  };
}
