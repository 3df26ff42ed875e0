import { parentPort, workerData } from 'node:worker_threads';
import type { EventListener } from '../server/event-feed.ts';
import type { Logger } from '../server/logger.ts';
import { reasonOfError } from '../server/reasoned-error.ts';
import type { RunningServer } from '../server/running-server.ts';
import { operatorMessage } from '../server/start-error.ts';
import { startServer } from '../server/start-server.ts';
import { DiskError } from '../storage/storage-error.ts';
import { EventBatch } from './event-batch.ts';
import { toMachineMs } from './machine-clock.ts';
import type { CallMessage, CallName, Calls, ThreadMessage, ThreadStart } from './messages.ts';
import { TrafficMeter } from './traffic-meter.ts';

/** How long to collect events before sending them, and how often to send message counts, ms. */
const EVENTS_MS = 10;
const TRAFFIC_MS = 50;
/** How often a member without learners checks whether it has some, ms. Only the leader counts messages. */
const NO_LEARNERS_MS = 500;

/** Entry point of a member's worker thread: runs a server and handles calls from the parent thread. */
if (parentPort === null) throw new Error('this file runs as a worker thread only');
const port = parentPort;
const { config, gate, watched } = workerData as ThreadStart;
const gateWord = new Int32Array(gate);
const send = (message: ThreadMessage): void => port.postMessage(message);

const log = (level: 'info' | 'warn' | 'error') => (message: string) => send({ type: 'log', level, message });
const logger: Logger = { info: log('info'), warn: log('warn'), error: log('error') };

startServer(config, { logger, ...(watched ? { events: eventSender() } : {}) }).then(serve, (error: Error) => {
  const message = operatorMessage(error);
  const isOperators = message !== null;
  const text = message ?? error.stack ?? String(error);
  const reason = error instanceof DiskError ? error.reason : ({ code: 'startFailed', error: text } as const);
  send({ type: 'refused', message: text, isOperators, reason });
});

/** Returns a listener that sends events in batches. */
function eventSender(): EventListener {
  const batch = new EventBatch();
  const flush = (): void => {
    const events = batch.take().map((event) => ({ ...event, atMs: toMachineMs(event.atMs) }));
    send({ type: 'events', events });
  };
  return (events) => {
    if (batch.isEmpty) setTimeout(flush, EVENTS_MS);
    batch.add(events);
  };
}

/** Periodically sends the message counts per learner to the parent thread. Returns a function that stops the timer. */
function sendTraffic(server: RunningServer): () => void {
  const meter = new TrafficMeter();
  const count = (): void => {
    const totals = server.traffic();
    const learners = meter.since(totals);
    if (learners.length > 0) send({ type: 'traffic', learners });
    timer = setTimeout(count, totals.length > 0 ? TRAFFIC_MS : NO_LEARNERS_MS);
  };
  let timer = setTimeout(count, TRAFFIC_MS);
  return () => clearTimeout(timer);
}

/** Blocks the thread: no I/O handlers or timers run, but its sockets stay open. */
function standStill(forMs: number | null): void {
  Atomics.wait(gateWord, 0, 1, forMs ?? Number.POSITIVE_INFINITY);
  Atomics.store(gateWord, 0, 0);
  send({ type: 'resumed' });
}

function serve(server: RunningServer): void {
  let endEvents: (() => void) | null = null;
  let endTraffic: (() => void) | null = null;
  const calls: { [Name in CallName]: (argument: Calls[Name]['argument']) => unknown } = {
    view: () => server.view(),
    connections: () => server.connections(),
    sessions: () => server.sessions(),
    watches: () => server.watches(),
    fourLetterWord: (word) => server.fourLetterWord(word),
    wantEvents: (wanted) => {
      endEvents?.();
      endEvents = wanted && !watched ? server.subscribe(eventSender()) : null;
      return null;
    },
    wantTraffic: (wanted) => {
      endTraffic?.();
      endTraffic = wanted ? sendTraffic(server) : null;
      return null;
    },
    cutFrom: (sids) => {
      server.cutFrom(sids);
      return null;
    },
    handOver: (to) => {
      server.handOver(to);
      return null;
    },
    pause: () => null,
    stop: async () => {
      await server.stop();
      endTraffic?.();
      return null;
    },
  };
  port.on('message', async ({ id, name, argument }: CallMessage) => {
    const value = await calls[name](argument as never);
    send({ type: 'answer', id, value: value as Calls[CallName]['answer'] });
    if (name === 'pause') standStill(argument as Calls['pause']['argument']);
    if (name === 'stop') port.close();
  });
  server.failed.then((cause) => send({ type: 'failed', reason: reasonOfError(cause, 'memberFailed') }));
  const { clientPort, secureClientPort, metricsPort } = server;
  send({ type: 'started', ports: { clientPort, secureClientPort, metricsPort } });
}
