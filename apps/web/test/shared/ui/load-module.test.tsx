// @vitest-environment happy-dom
import { afterEach, describe, expect, it } from 'vitest';
import { type StreamLink, streamStore } from '../../../src/shared/stores/stream-store.ts';
import { loadModule } from '../../../src/shared/ui/loading/load-module.ts';

const before = streamStore.get();
afterEach(() => streamStore.set(before));

/** Returns a loader that fails `times` times before it succeeds. */
function failing(times: number): { readonly load: () => Promise<string>; calls: number } {
  const code = {
    calls: 0,
    load: async () => {
      code.calls += 1;
      if (code.calls <= times) throw new TypeError('Failed to fetch dynamically imported module');
      return 'code';
    },
  };
  return code;
}

function linkIs(link: StreamLink): void {
  streamStore.set({ ...streamStore.get(), link });
}

describe('loading code of the page', () => {
  it('is repeated until the server is back', async () => {
    linkIs({ state: 'lost', retryAtMs: 0 });
    const code = failing(12);
    expect(await loadModule(code.load, 0)).toBe('code');
    expect(code.calls).toBe(13);
  });

  it('is repeated before the lost connection is noticed', async () => {
    linkIs({ state: 'live' });
    expect(await loadModule(failing(2).load, 0)).toBe('code');
  });

  it('fails if the server answers but no longer has the code', async () => {
    linkIs({ state: 'live' });
    const code = failing(100);
    await expect(loadModule(code.load, 0)).rejects.toThrow('served no more');
    expect(code.calls).toBe(3);
  });
});
