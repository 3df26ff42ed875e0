import { Histogram } from './histogram.ts';
import type { FillJob, Job, LoadJob, Message, Operation, SessionsJob, WatchJob } from './job.ts';
import { LoadConnection } from './load-connection.ts';
import {
  createFrame,
  deleteFrame,
  getFrame,
  numbered,
  ownParent,
  type RequestSource,
  sourceOf,
} from './requests.ts';

// A process that generates load: it receives jobs from the parent and returns results.

const TIMER_MS = 1;
/** Backlog of requests above which a fixed-rate generator reports that it cannot keep up. */
const MAX_BACKLOG = 100_000;
/**
 * Maximum number of unanswered requests per connection when load is sent at a fixed rate. This limit is only reached if
 * the server stalls for seconds.
 */
const OPEN_LOOP_WINDOW = 65_536;

let held: LoadConnection[] = [];

function emit(message: Message): void {
  process.send?.(message);
}

function done(operations: number, elapsedMs: number, histogram = new Histogram()): void {
  emit({
    type: 'done',
    operations,
    elapsedMs,
    histogram: [...histogram.counts],
    endedAtMs: performance.timeOrigin + performance.now(),
  });
}

function afterMs(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * Reports readiness to the parent process and waits for its start signal, so that all load generators start together.
 */
function begin(): Promise<void> {
  emit({ type: 'ready' });
  return new Promise((resolve) => process.once('message', () => resolve()));
}

async function openAll(
  ports: readonly number[],
  count: number,
  window: number,
  atOnce = 50,
): Promise<LoadConnection[]> {
  const connections: LoadConnection[] = [];
  let asked = 0;
  const lane = async () => {
    while (asked < count) {
      const port = ports[asked++ % ports.length] as number;
      connections.push(await LoadConnection.open(port, window));
    }
  };
  await Promise.all(Array.from({ length: Math.min(atOnce, count) }, lane));
  return connections;
}

function failOnTrouble(connections: readonly LoadConnection[]): void {
  for (const connection of connections) {
    connection.onFailure = (reason) => {
      emit({ type: 'failed', reason });
      process.exit(1);
    };
  }
}

async function load(job: LoadJob): Promise<void> {
  const open = job.ratePerSecond > 0;
  const connections = await openAll(job.ports, job.connections, open ? OPEN_LOOP_WINDOW : job.inFlight);
  const creators = job.operation === 'create' ? connections : [];
  const cleanUps = await Promise.all(creators.map((each, serial) => createParent(job, each, serial)));
  failOnTrouble(connections);
  const shared = new Map<Operation, Uint8Array[]>();
  const sources = connections.map((_, serial) => sourceOf(job, serial, shared));
  await begin();
  const stop = open ? sendAtRate(job, connections, sources) : keepInFlight(job, connections, sources);
  await afterMs(job.warmUpMs);
  const histogram = new Histogram();
  const replies = () => connections.reduce((sum, connection) => sum + connection.replies, 0);
  for (const connection of connections) connection.histogram = histogram;
  const before = replies();
  const started = performance.now();
  await afterMs(job.durationMs);
  const operations = replies() - before;
  const elapsedMs = performance.now() - started;
  for (const connection of connections) connection.histogram = null;
  stop();
  await Promise.all(connections.map((connection) => connection.idle()));
  await Promise.all(cleanUps.map((cleanUp) => cleanUp()));
  for (const connection of connections) connection.destroy();
  done(operations, elapsedMs, histogram);
}

/**
 * Creates the parent for a connection's creates, and returns a function that deletes it with its children. Otherwise
 * each later measurement would run on a larger tree, and on a different one for each server.
 */
async function createParent(
  job: LoadJob,
  connection: LoadConnection,
  serial: number,
): Promise<() => Promise<void>> {
  const parent = ownParent(job, serial);
  await connection.ask(createFrame(parent, null));
  const before = connection.replies;
  return async () => {
    let left = connection.replies - before;
    await sendInBatches(connection, job.inFlight, numbered(`${parent}/`, deleteFrame), () => left-- > 0);
    await connection.ask(deleteFrame(parent));
  };
}

function keepInFlight(
  job: LoadJob,
  connections: readonly LoadConnection[],
  sources: RequestSource[],
): () => void {
  connections.forEach((connection, at) => {
    const source = sources[at] as RequestSource;
    connection.source = source;
    connection.send(job.inFlight, source);
  });
  return () => {
    for (const connection of connections) connection.source = null;
  };
}

function sendAtRate(
  job: LoadJob,
  connections: readonly LoadConnection[],
  sources: RequestSource[],
): () => void {
  const started = performance.now();
  let sent = 0;
  const timer = setInterval(() => {
    const due = Math.floor(((performance.now() - started) * job.ratePerSecond) / 1000);
    if (due - sent > MAX_BACKLOG) throw new Error(`the generator cannot keep ${job.ratePerSecond}/s`);
    for (; sent < due; sent++) {
      const at = sent % connections.length;
      (connections[at] as LoadConnection).send(1, sources[at] as RequestSource);
    }
  }, TIMER_MS);
  return () => clearInterval(timer);
}

async function sessions(job: SessionsJob): Promise<void> {
  await begin();
  const started = performance.now();
  held = await openAll(job.ports, job.sessions, 1, job.atOnce);
  failOnTrouble(held);
  if (job.staysAlive === true) keepAlive();
  done(job.sessions, performance.now() - started);
}

/** Keeps the sessions in `held` from expiring: every 100 ms, the next 1 % of them send a read. */
function keepAlive(): void {
  const frame = getFrame('/zookeeper');
  let turn = 0;
  const timer = setInterval(() => {
    if (held.length === 0) clearInterval(timer);
    for (let at = turn++ % 100; at < held.length; at += 100) held[at]?.send(1, () => frame);
  }, 100);
}

async function watch(job: WatchJob): Promise<void> {
  const frame = getFrame(job.path, true);
  let told = 0;
  const all = new Promise<void>((resolve) => {
    for (const connection of held) {
      connection.onEvent = () => {
        told++;
        if (told === held.length) resolve();
      };
    }
  });
  await Promise.all(held.map((connection) => connection.ask(frame)));
  failOnTrouble(held);
  emit({ type: 'armed' });
  await all;
  done(told, 0);
}

async function fill(job: FillJob): Promise<void> {
  const connections = await openAll(job.ports, job.connections, job.inFlight);
  const data = new Uint8Array(job.dataBytes).fill(120);
  await begin();
  const started = performance.now();
  let left = job.count;
  const finished = connections.map((connection, serial) => {
    const create = numbered(`${job.parent}/${job.label}${serial}-`, (path) => createFrame(path, data));
    return sendInBatches(connection, job.inFlight, create, () => left-- > 0);
  });
  await Promise.all(finished);
  for (const connection of connections) connection.destroy();
  done(job.count, performance.now() - started);
}

/**
 * Sends requests in batches of up to `window`, waiting for each batch to finish. Unlike a load measurement, filling or
 * emptying a tree does not need a constant number of requests in flight.
 */
async function sendInBatches(
  connection: LoadConnection,
  window: number,
  source: RequestSource,
  take: () => boolean,
): Promise<void> {
  for (;;) {
    let count = 0;
    while (count < window && take()) count++;
    if (count === 0) return;
    connection.send(count, source);
    await connection.idle();
  }
}

function release(): void {
  for (const connection of held) connection.destroy();
  held = [];
  done(0, 0);
}

async function perform(job: Job): Promise<void> {
  switch (job.kind) {
    case 'load':
      return load(job);
    case 'sessions':
      return sessions(job);
    case 'watch':
      return watch(job);
    case 'fill':
      return fill(job);
    case 'release':
      return release();
  }
}

process.on('message', (job: Job | 'begin') => {
  if (job === 'begin') return;
  perform(job).catch((error: unknown) => {
    emit({ type: 'failed', reason: error instanceof Error ? (error.stack ?? error.message) : String(error) });
  });
});
process.on('disconnect', () => process.exit(0));
