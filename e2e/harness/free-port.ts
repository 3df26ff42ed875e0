import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Start of the port range for tests. The range lies below Linux's ephemeral ports, which any outgoing connection could
 * take. It also lies below the ports of embedded ensembles (from 21,000), which other processes may start at any time.
 */
const LOWEST = 10_000;
const HIGHEST = 21_000;
/** Number of test workers with a port range of their own. Workers of unit tests and browser tests run at the same time. */
const WORKERS = 11;
/** Added to the worker number of a browser test, so that it gets a different port range than unit test workers. */
const BROWSER_WORKERS_FROM = 7;
const { VITEST_POOL_ID, TEST_PARALLEL_INDEX, VIVARIUM_ALL_PORTS, TEST_PORT_PART = '1/1' } = process.env;
/** Stages of the release check that run side by side get a part each, so that none takes the port of a killed server. */
const [part = 1, parts = 1] = TEST_PORT_PART.split('/').map(Number);
const eachPart = Math.floor((HIGHEST - LOWEST) / parts);
const eachWorker = Math.floor(eachPart / WORKERS);
const worker =
  TEST_PARALLEL_INDEX === undefined
    ? Number(VITEST_POOL_ID ?? 0)
    : BROWSER_WORKERS_FROM + Number(TEST_PARALLEL_INDEX);
/** The interop suites share one worker, and need more ports than its range has. */
const hasAll = worker === 0 || VIVARIUM_ALL_PORTS === '1';
const lowest = LOWEST + (part - 1) * eachPart + (hasAll ? 0 : ((worker - 1) % WORKERS) * eachWorker);
const highest = lowest + (hasAll ? eachPart : eachWorker);

/** Ports of the range that have not been tried yet. The list is refilled when it is empty. */
let untried: number[] = [];

/** Returns a free loopback port; rejects if none is free. No port is reused until the whole range has been tried. */
export async function freePort(): Promise<number> {
  const length = highest - lowest;
  for (let left = untried.length + length; left > 0; left -= 1) {
    if (untried.length === 0) untried = Array.from({ length }, (_, index) => lowest + index);
    const [port] = untried.splice(randomInt(untried.length), 1) as [number];
    if (await isFree(port)) return port;
  }
  throw new Error(`no port from ${lowest} to ${highest - 1} is free on 127.0.0.1`);
}

/** Returns the first of `count` free loopback ports in a row; rejects if it finds no such ports. */
export async function freePorts(count: number): Promise<number> {
  for (let left = highest - lowest; left > 0; left -= 1) {
    const first = await freePort();
    const others = Array.from({ length: count - 1 }, (_, index) => first + 1 + index);
    if (first + count > highest || (await Promise.all(others.map(isFree))).includes(false)) continue;
    untried = untried.filter((port) => !others.includes(port));
    return first;
  }
  throw new Error(`no ${count} ports in a row from ${lowest} to ${highest - 1} are free on 127.0.0.1`);
}

export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const listener = createServer();
    listener.on('error', () => resolve(false));
    listener.listen({ host: '127.0.0.1', port, exclusive: true }, () => listener.close(() => resolve(true)));
  });
}
