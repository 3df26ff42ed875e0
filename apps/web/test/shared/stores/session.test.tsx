// @vitest-environment happy-dom
import { HEARTBEAT_MS, type PageMessage, type ServerMessage } from '@vivarium/contract';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { get } from '../../../src/shared/http/call.ts';
import { StreamSession } from '../../../src/shared/stores/session.ts';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';
import { ZnodeView } from '../../../src/shared/stores/znode-view.ts';
import { ensemble } from '../../pages/ensemble/members.ts';

let sockets: FakeSocket[];

class FakeSocket {
  static readonly OPEN = 1;
  readonly readyState = 1;
  readonly sent: PageMessage[] = [];
  onmessage = (_event: { data: string }): void => {};
  onclose = (): void => {};

  constructor() {
    sockets.push(this);
  }

  send(text: string): void {
    this.sent.push(JSON.parse(text));
  }

  close(): void {
    this.onclose();
  }
}

class MuteChannel {
  postMessage(): void {}
  close(): void {}
}

const receive = (message: ServerMessage) => sockets.at(-1)?.onmessage({ data: JSON.stringify(message) });
const RESET: ServerMessage = {
  ...{
    type: 'reset',
    stream: 's',
    seq: 3,
    nowMs: 0,
    ensemble: ensemble(),
    events: [],
    txnBuckets: [],
    jobs: [],
  },
  guard: { connection: 'local', mode: 'open', unlockedUntilMs: null, prefixes: [] },
};

beforeEach(async () => {
  const before = streamStore.get();
  sockets = [];
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.stubGlobal('BroadcastChannel', MuteChannel);
  vi.stubGlobal('fetch', async () => Response.json({ ticket: 't' }));
  const session = new StreamSession();
  session.start();
  await vi.advanceTimersByTimeAsync(0);
  receive(RESET);
  return () => {
    session.stop();
    streamStore.set(before);
    vi.useRealTimers();
    vi.unstubAllGlobals();
  };
});

it('reconnects after a closed socket, and asks for the changes since the last message', async () => {
  receive({ type: 'batch', seq: 7, nowMs: 0, changes: [] });
  sockets[0]?.close();
  expect(streamStore.get().link.state).toBe('lost');
  await vi.advanceTimersByTimeAsync(1_200);
  expect(sockets[1]?.sent.slice(0, 2)).toMatchObject([
    { type: 'hello', ticket: 't', since: { stream: 's', seq: 7 } },
    { type: 'look' },
  ]);
});

it('reports what a view shows, and has it read again after a reset', async () => {
  const read = vi.fn(async () => {});
  const view = new ZnodeView(() => ({ read }));
  onTestFinished(() => view.hide());
  receive({ type: 'pong', seq: 3, nowMs: 0 });
  await vi.advanceTimersByTimeAsync(100);
  receive({ type: 'pong', seq: 3, nowMs: 0 });
  view.show({ focus: '/a', stats: ['/a', '/b'], values: ['/c'], lists: ['/'] });
  await vi.advanceTimersByTimeAsync(100);
  expect(sockets[0]?.sent.findLast(({ type }) => type === 'look')).toMatchObject({
    focus: '/a',
    hidden: false,
    inView: { values: ['/a', '/c'], stats: ['/b'], lists: ['/'], seq: 3 },
  });
  expect(read).not.toHaveBeenCalled();
  receive(RESET);
  expect(read).toHaveBeenCalledOnce();
});

it('stays live while its pings are answered', async () => {
  for (let beat = 0; beat < 4; beat += 1) {
    receive({ type: 'pong', seq: 3, nowMs: 0 });
    await vi.advanceTimersByTimeAsync(HEARTBEAT_MS - 100);
    receive({ type: 'alive', seq: 3, nowMs: 0 });
    expect(streamStore.get().link.state).toBe('live');
  }
});

it('is stale without an answer to its ping, even if messages arrive, and replaces a silent socket', async () => {
  await vi.advanceTimersByTimeAsync(2 * HEARTBEAT_MS);
  expect(streamStore.get().link.state).toBe('stale');
  receive({ type: 'alive', seq: 3, nowMs: 0 });
  expect([streamStore.get().link.state, sockets.length]).toEqual(['stale', 1]);
  await vi.advanceTimersByTimeAsync(3 * HEARTBEAT_MS + 1_300);
  expect(sockets).toHaveLength(2);
});

it.each([0, 3, 6])('replaces a silent socket within 20 s, with %i dead HTTP connections', async (dead) => {
  vi.spyOn(sockets[0] as FakeSocket, 'close').mockReturnValue();
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), ms);
    return controller.signal;
  });
  onTestFinished(() => timeout.mockRestore());
  const network = vi.fn(fetch);
  for (let index = 0; index < dead; index += 1)
    network.mockImplementationOnce(
      (_url, init) => new Promise((_, reject) => init?.signal?.addEventListener('abort', reject)),
    );
  vi.stubGlobal('fetch', network);
  await vi.advanceTimersByTimeAsync(19_000);
  expect(sockets[1]?.sent[0]).toEqual({ type: 'hello', ticket: 't' });
});

it('fails the reads that hang together with a silent socket', async () => {
  vi.stubGlobal(
    'fetch',
    vi
      .fn(fetch)
      .mockImplementationOnce(
        (_url, init) => new Promise((_, reject) => init?.signal?.addEventListener('abort', reject)),
      ),
  );
  const onFailure = vi.fn();
  get('/api/demo').catch(onFailure);
  await vi.advanceTimersByTimeAsync(3 * HEARTBEAT_MS);
  expect(onFailure).toHaveBeenCalledOnce();
});

const FAILURES: Readonly<Record<string, () => Promise<Response>>> = {
  'a network error': () => Promise.reject(new TypeError('Failed to fetch')),
  'a gateway timeout': async () => new Response('', { status: 504 }),
  'a refusal': async () => Response.json({ code: 'NO_SESSION', meaning: '', next: '' }, { status: 401 }),
};

it.each(Object.entries(FAILURES))('stays live if an overtaken ticket request ends in %s', async (_, fail) => {
  const slowFailure = () => new Promise((resolve) => setTimeout(resolve, 2_000)).then(fail);
  vi.stubGlobal('fetch', vi.fn(fetch).mockImplementationOnce(slowFailure));
  sockets[0]?.close();
  await vi.advanceTimersByTimeAsync(1_200);
  dispatchEvent(new Event('online'));
  await vi.advanceTimersByTimeAsync(0);
  receive(RESET);
  await vi.advanceTimersByTimeAsync(2_000);
  expect([streamStore.get().link.state, sockets.length]).toEqual(['live', 2]);
});
