import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { HEARTBEAT_MS, KEY_HEADER, KEY_STORED } from '@vivarium/contract';
import { afterEach, expect, it, vi } from 'vitest';

const SCRIPT = readFileSync(new URL('../../../public/early-reads.js', import.meta.url), 'utf8');

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Runs the script on Tree of a server below a prefix, and then loads the page's modules. */
async function openTree(search: string) {
  const fetch = vi.fn(async (_address: string, _init: RequestInit) => Response.json({}));
  vi.stubGlobal('fetch', fetch);
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('location', new URL(`http://127.0.0.1/zk/c/pay/tree${search}`));
  vi.stubGlobal('localStorage', { getItem: (name: string) => (name === KEY_STORED ? 'the key' : null) });
  vi.stubGlobal('document', {
    querySelector: () => ({ getAttribute: () => '/zk/' }),
    documentElement: { dataset: {} },
  });
  runInThisContext(SCRIPT);
  vi.resetModules();
  const { get } = await import('../../../src/shared/http/call.ts');
  const { dropEarlyReads } = await import('../../../src/shared/http/early-reads.ts');
  return { fetch, get, dropEarlyReads };
}

it('sends the first requests of Tree before its code runs, and uses each answer once', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const path = '/a b/中&/c';
  const { fetch, get } = await openTree(`?path=${encodeURIComponent(path)}`);
  expect(fetch.mock.calls.map(([, { headers }]) => headers)).toEqual(
    Array(4).fill({ [KEY_HEADER]: 'the key' }),
  );
  await get('/api/tree/node', { path });
  for (const parent of ['/', '/a b', '/a b/中&']) await get('/api/tree/children', { path: parent });
  expect(fetch).toHaveBeenCalledTimes(4);
  await get('/api/tree/node', { path });
  expect(fetch).toHaveBeenCalledTimes(5);
});

it('repeats an early read that is old, or that the first requests have left', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const { fetch, get, dropEarlyReads } = await openTree('');
  vi.setSystemTime(Date.now() + HEARTBEAT_MS + 1);
  await get('/api/tree/node', { path: '/' });
  expect(fetch).toHaveBeenCalledTimes(3);
  vi.setSystemTime(Date.now() - HEARTBEAT_MS);
  dropEarlyReads();
  await get('/api/tree/children', { path: '/' });
  expect(fetch.mock.calls.map(([, { signal }]) => signal?.aborted)).toEqual([true, true, false, false]);
});

it.each(['?path=/a&at=0x1', '?resume=true'])('reads nothing of the live tree for %s', async (search) => {
  expect((await openTree(search)).fetch).not.toHaveBeenCalled();
});
