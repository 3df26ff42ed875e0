// @module-tag ci
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type PageMessage, QUEUE_BYTES_MAX, type ServerMessage } from '@vivarium/contract';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { until } from '../../../../e2e/harness/until.ts';
import { EnsembleViewModel } from '../../src/source/ensemble/views/view-model.ts';
import { type PageState, StreamHub } from '../../src/stream/hub.ts';
import { PageSocket } from '../../src/stream/page-socket.ts';

/** Enough batches to fill the system's socket buffers several times. */
const BATCHES = 60;
const CHANGES = 100;
const NAME = 'x'.repeat(4_000);

let nowMs: number;
const STATE: PageState = {
  ensemble: new EnsembleViewModel({ label: '', embedded: true, pollIntervalMs: 100 }, 0).view(),
  txnBuckets: [],
  jobs: [],
  guard: { connection: '', mode: 'locked', unlockedUntilMs: null, prefixes: [] },
  dataSources: [],
};

let hub: StreamHub;
let http: Server;
let sockets: WebSocketServer;
let pages: Page[];

/** Simulates a browser page. Holds both ends of its WebSocket: `socket` is the page's, `ours` is the server's. */
class Page {
  readonly socket: WebSocket;
  readonly ours: WebSocket;
  readonly messages: ServerMessage[] = [];
  #told: () => void = () => undefined;

  private constructor(socket: WebSocket, ours: WebSocket) {
    this.socket = socket;
    this.ours = ours;
    socket.on('message', (data) => {
      this.messages.push(JSON.parse(String(data)));
      this.#told();
    });
  }

  static async open(): Promise<Page> {
    const socket = new WebSocket(`ws://127.0.0.1:${(http.address() as AddressInfo).port}`);
    const [ours] = (await once(sockets, 'connection')) as [WebSocket];
    new PageSocket({
      socket: ours,
      hub,
      state: () => STATE,
      admit: () => true,
      noSession: 'NO_SESSION',
      isWelcome: () => true,
      may: () => true,
      seesJob: () => true,
      shownJob: (job) => job,
      hide: () => null,
      shown: (change) => change,
      onOutline: () => undefined,
      onRecipes: () => undefined,
    });
    const page = new Page(socket, ours);
    pages.push(page);
    if (socket.readyState !== WebSocket.OPEN) await once(socket, 'open');
    page.say({ type: 'hello', ticket: '' });
    page.say({ type: 'look', open: ['/'], focus: null });
    await page.until(() => page.messages.length > 0);
    // The server's first message only confirms the sign-in. Also wait until it has processed the `look` above.
    while (!hub.isSeen('/any')) {
      hub.viewChanged();
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    return page;
  }

  say(message: PageMessage): void {
    this.socket.send(JSON.stringify(message));
  }

  async until(isSo: () => boolean): Promise<void> {
    while (!isSo()) {
      await new Promise<void>((resolve) => {
        this.#told = resolve;
      });
    }
  }

  has(path: string): boolean {
    return this.messages.some(
      (message) =>
        message.type === 'batch' &&
        message.changes.some((change) => change.kind === 'znode' && change.path === path),
    );
  }
}

beforeEach(async () => {
  nowMs = 1_000_000;
  hub = new StreamHub(() => nowMs);
  http = createServer().listen(0, '127.0.0.1');
  sockets = new WebSocketServer({ server: http, perMessageDeflate: false });
  pages = [];
  await once(http, 'listening');
});
afterEach(async () => {
  for (const { socket } of pages) socket.terminate();
  hub.close();
  sockets.close();
  http.close();
  await once(http, 'close');
});

const publish = (path: string): void => hub.publish({ kind: 'znode', change: 'created', path, stat: null });

/** Resolves when every page has been sent its batch. */
async function flushed(): Promise<void> {
  await new Promise<void>((resolve) => {
    const end = hub.follow(() => {
      end();
      setImmediate(resolve);
    });
  });
}

const pathAt = (batch: number, at: number): string => `/${batch}-${at}-${NAME}`;

/**
 * Publishes far more than the server may queue for `slow`, a page that does not read. Publishes each batch after
 * `quick` has received the previous one. Returns the largest size of the queue for `slow`, in bytes.
 */
async function flood(slow: Page, quick: Page): Promise<number> {
  let most = 0;
  for (let batch = 0; batch < BATCHES; batch += 1) {
    for (let index = 0; index < CHANGES; index += 1) publish(pathAt(batch, index));
    await flushed();
    await quick.until(() => quick.has(pathAt(batch, CHANGES - 1)));
    most = Math.max(most, slow.ours.bufferedAmount);
  }
  return most;
}

describe('page that does not read', () => {
  it('has a limited queue, gets a reset when it reads again, and delays no other page', async () => {
    const slow = await Page.open();
    const quick = await Page.open();
    slow.socket.pause();
    const waiting = await flood(slow, quick);
    expect(waiting).toBeGreaterThan(0);
    expect(waiting).toBeLessThanOrEqual(QUEUE_BYTES_MAX);
    expect(quick.messages.filter(({ type }) => type === 'reset').length).toBe(1);

    slow.socket.resume();
    await slow.until(() => slow.messages.filter(({ type }) => type === 'reset').length === 2);
    expect(slow.has(pathAt(BATCHES - 1, CHANGES - 1))).toBe(false);
    expect(slow.messages.findLast(({ type }) => type === 'reset')).toMatchObject({ seq: hub.seq });
    publish('/afterwards');
    await slow.until(() => slow.has('/afterwards'));
  });

  it('gets every change in order if it reads again before the limit, and only one batch waits as bytes', async () => {
    const slow = await Page.open();
    slow.socket.pause();
    const paths: string[] = [];
    const publishBatch = async (count: number): Promise<void> => {
      for (let index = 0; index < count; index += 1)
        publish(paths[paths.push(pathAt(paths.length, index)) - 1] as string);
      await flushed();
    };
    while (slow.ours.bufferedAmount === 0) await publishBatch(CHANGES);
    const waiting = slow.ours.bufferedAmount;
    for (let batch = 0; batch < 5; batch += 1) await publishBatch(5);
    expect(slow.ours.bufferedAmount).toBeLessThanOrEqual(waiting);

    slow.socket.resume();
    await slow.until(() => slow.has(paths.at(-1) as string));
    const batches = slow.messages.filter((message) => message.type === 'batch');
    expect(batches.flatMap(({ changes }) => changes).map((each) => 'path' in each && each.path)).toEqual(
      paths,
    );
    expect(batches.at(-1)?.seq).toBe(hub.seq);
    expect(slow.messages.filter(({ type }) => type === 'reset').length).toBe(1);
  });

  it('is disconnected after half a minute', async () => {
    const slow = await Page.open();
    slow.socket.pause();
    await flood(slow, await Page.open());
    const closed = once(slow.socket, 'close');
    nowMs += 31_000;
    await until('the server closes the stream', () => slow.ours.readyState !== WebSocket.OPEN);
    slow.socket.resume();
    const [code] = (await closed) as [number];
    expect(code).toBe(1013);
  });
});
