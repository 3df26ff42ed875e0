// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';
import { useDetectedRecipes, useLiveRecipes } from '../../../src/shared/recipes/use-detected-recipes.ts';

const LIST = { recipes: [], looked: 7, isPartial: false, atMs: 1 };
const FAULT = { code: 'CONNECTIONLOSS', meaning: 'The connection was lost.', next: 'Try again.' };
const POLL_MS = 10_000;

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const pass = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));

function start(searchMs: number) {
  vi.useFakeTimers();
  const server = { isDown: false };
  vi.stubGlobal('fetch', async () => {
    await new Promise((resolve) => setTimeout(resolve, searchMs));
    return server.isDown ? Response.json(FAULT, { status: 503 }) : Response.json(LIST);
  });
  const client = createQueryClient();
  const open = <T,>(hook: () => T) =>
    renderHook(hook, {
      wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
    });
  return { server, open };
}

describe.each([1_000, 4_000, 15_000])('if a search takes %i ms,', (searchMs) => {
  it('the page opens at its first answer', async () => {
    const { result } = start(searchMs).open(useDetectedRecipes);
    await pass(searchMs);
    expect(result.current).toEqual({ list: LIST, fault: null });
  });

  it('a fault stays until a search succeeds', async () => {
    const { server, open } = start(searchMs);
    server.isDown = true;
    const { result } = open(useDetectedRecipes);
    await pass(searchMs);
    for (let second = 0; second < 40; second++) {
      expect(result.current).toMatchObject({ list: null, fault: { code: FAULT.code } });
      await pass(1_000);
    }
    server.isDown = false;
    await pass(POLL_MS + searchMs);
    expect(result.current).toEqual({ list: LIST, fault: null });
  });

  it.each([true, false])('a later visit shows only its own fault (still down: %s)', async (isDown) => {
    const { server, open } = start(searchMs);
    open(() => useLiveRecipes(null));
    const first = open(useDetectedRecipes);
    await pass(searchMs);
    server.isDown = true;
    await pass(POLL_MS + searchMs);
    expect(first.result.current.fault).not.toBeNull();
    first.unmount();
    await pass(searchMs);
    server.isDown = isDown;
    const { result } = open(useDetectedRecipes);
    expect(result.current).toEqual({ list: LIST, fault: null });
    await pass(searchMs);
    expect(result.current.fault !== null).toBe(isDown);
  });

  it.each([3, 10, 60])('a list that is %i minutes old is not shown as current', async (minutes) => {
    const { open } = start(searchMs);
    open(() => useLiveRecipes(null));
    const first = open(useDetectedRecipes);
    await pass(searchMs);
    first.unmount();
    await pass(minutes * 60_000);
    const { result } = open(useDetectedRecipes);
    expect(result.current.list).toBeNull();
    await pass(searchMs);
    expect(result.current.list).toEqual(LIST);
  });

  it.each(['open', 'left', 'left during a search'])(
    'a clock that is set back stops no search if the page is %s',
    async (state) => {
      const { open } = start(searchMs);
      open(() => useLiveRecipes(null));
      const first = open(useDetectedRecipes);
      await pass(state === 'left during a search' ? Math.max(POLL_MS, searchMs) + 500 : searchMs);
      if (state !== 'open') first.unmount();
      await pass(searchMs);
      vi.setSystemTime(Date.now() - 3_600_000);
      const { result } = state === 'open' ? first : open(useDetectedRecipes);
      expect(result.current.list).toEqual(state === 'open' ? LIST : null);
      const requests = vi.spyOn(globalThis, 'fetch');
      await pass(POLL_MS + searchMs);
      expect(requests).toHaveBeenCalled();
      expect(result.current.list).toEqual(LIST);
    },
  );
});
