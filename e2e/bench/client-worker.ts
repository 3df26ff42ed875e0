import { type ClientName, driverOf } from './client-drivers.ts';

// Child process that benchmarks one client. It receives its job from the parent and returns one measurement.

export interface ClientJob {
  readonly client: ClientName;
  /** Folder in which the ZooKeeper clients from npm are installed. */
  readonly folder: string;
  readonly port: number;
  /** Path of an existing node. */
  readonly path: string;
  readonly cell: 'get' | 'set' | 'memory';
  /**
   * For a speed measurement, the number of requests kept in flight. For a memory measurement, the number of requests
   * sent before memory is first read.
   */
  readonly requests: number;
  /** Used only to measure memory: the number of additional requests sent after memory is first read. */
  readonly further: number;
  readonly warmUpMs: number;
  readonly durationMs: number;
}

export type ClientMessage =
  /** Sent when the client is connected. A memory measurement starts only after the parent pauses the server. */
  | { readonly type: 'connected' }
  | { readonly type: 'measured'; readonly value: number }
  | { readonly type: 'failed'; readonly reason: string };

const DATA = Buffer.alloc(100, 'x');
const MEMORY_WARM_UP = 2_000;

function emit(message: ClientMessage): void {
  process.send?.(message);
}

function fail(error: unknown): void {
  emit({ type: 'failed', reason: error instanceof Error ? (error.stack ?? error.message) : String(error) });
}

function afterMs(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Measures replies per second on one connection that always has `job.requests` requests in flight. */
async function measureSpeed(job: ClientJob): Promise<number> {
  let replies = 0;
  const driver = driverOf(job.client, job.folder, (error) => {
    if (error !== null) fail(error);
    replies += 1;
    next();
  });
  const next = job.cell === 'get' ? () => driver.get(job.path) : () => driver.set(job.path, DATA);
  await driver.connect(job.port);
  for (let made = 0; made < job.requests; made++) next();
  await afterMs(job.warmUpMs);
  const before = replies;
  const startedMs = performance.now();
  await afterMs(job.durationMs);
  return ((replies - before) * 1_000) / (performance.now() - startedMs);
}

/**
 * Measures resident memory in KiB per 1,000 unanswered requests, while the parent process has paused the server. The
 * first `job.requests` requests are not counted. They include the runtime's initial growth, which any client causes.
 */
async function measureMemory(job: ClientJob): Promise<number> {
  let replies = 0;
  let onAll: () => void = () => undefined;
  let wanted = MEMORY_WARM_UP;
  const driver = driverOf(job.client, job.folder, (error) => {
    if (error !== null) fail(error);
    replies += 1;
    if (replies === wanted) onAll();
  });
  await driver.connect(job.port);
  await new Promise<void>((resolve) => {
    onAll = resolve;
    for (let made = 0; made < MEMORY_WARM_UP; made++) driver.get(job.path);
  });
  const stopped = new Promise((resolve) => process.once('message', resolve));
  emit({ type: 'connected' });
  await stopped;
  wanted += job.requests + job.further;
  const residentBytes = () => {
    global.gc?.();
    return process.memoryUsage.rss();
  };
  const residentWith = async (requests: number) => {
    for (let made = 0; made < requests; made++) driver.get(job.path);
    await afterMs(job.durationMs);
    return residentBytes();
  };
  const before = await residentWith(job.requests);
  const after = await residentWith(job.further);
  return (after - before) / 1_024 / (job.further / 1_000);
}

process.once('message', (job: ClientJob) => {
  const measured = job.cell === 'memory' ? measureMemory(job) : measureSpeed(job);
  measured.then((value) => emit({ type: 'measured', value }), fail);
});
