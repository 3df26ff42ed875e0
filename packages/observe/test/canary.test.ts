import type { ZooKeeper } from '@vivarium/client';
import { describe, expect, it } from 'vitest';
import { Canary } from '../src/index.ts';

/** Creates a fake client whose write hangs. The test controls when its session finishes closing. */
function hangingClient() {
  let closeSession = (): void => {};
  const isClosed = new Promise<void>((resolve) => {
    closeSession = resolve;
  });
  const client = {
    state: { name: 'connected' },
    subscribe: () => () => {},
    connect: () => Promise.resolve(),
    setData: (_path: string, _data: string, { signal }: { signal: AbortSignal }) =>
      new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
    close: () => isClosed,
  };
  return { client: client as unknown as ZooKeeper, closeSession };
}

describe('the canary', () => {
  it('has stopped only when the session of an interrupted write is closed', async () => {
    const { client, closeSession } = hangingClient();
    const canary = new Canary({
      candidates: () => ['a:1'],
      open: () => client,
      onEvent: () => {},
    });
    await canary.start();
    await new Promise(setImmediate);
    let hasStopped = false;
    const stopping = canary.stop().then(() => {
      hasStopped = true;
    });
    await new Promise(setImmediate);
    expect(hasStopped).toBe(false);
    closeSession();
    await stopping;
    expect(hasStopped).toBe(true);
  });
});
