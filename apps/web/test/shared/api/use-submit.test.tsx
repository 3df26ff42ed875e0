// @vitest-environment happy-dom

import { onlineManager, QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, renderHook, waitFor } from '@testing-library/react';
import { FAULT_TEXTS } from '@vivarium/contract';
import { afterEach, expect, it, vi } from 'vitest';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';
import { type SubmitOptions, useSubmit } from '../../../src/shared/api/use-submit.ts';
import { ApiFault } from '../../../src/shared/http/fault.ts';

const UNREACHABLE = { code: 'UNREACHABLE', ...FAULT_TEXTS.UNREACHABLE };

afterEach(() => {
  cleanup();
  onlineManager.setOnline(true);
});

/** Renders the hook with a mutation whose requests stay pending until the test settles them. */
function renderSubmit(options?: SubmitOptions) {
  const requests: { text: string; resolve: (data: string) => void; reject: (error: Error) => void }[] = [];
  const mutationFn = (text: string) =>
    new Promise<string>((resolve, reject) => requests.push({ text, resolve, reject }));
  const client = createQueryClient();
  const hook = renderHook(() => useSubmit({ mutationFn }, options), {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  const submit = (...call: Parameters<typeof hook.result.current.submit>) =>
    act(async () => void hook.result.current.submit(...call));
  return { ...hook, client, requests, submit };
}

it('ignores any submit while a request is pending', async () => {
  const { requests, submit } = renderSubmit();
  for (const text of ['a', 'a', 'b']) await submit(text);
  expect(requests.map(({ text }) => text)).toEqual(['a']);
});

it('ignores only a repeated submit if requests may overlap', async () => {
  const { requests, submit } = renderSubmit({ isConcurrent: true });
  for (const text of ['a', 'a', 'b', 'b', 'a']) await submit(text);
  expect(requests.map(({ text }) => text)).toEqual(['a', 'b', 'a']);
});

it('sends a write at once, and only once, while the browser thinks that it is offline', async () => {
  onlineManager.setOnline(false);
  const { requests, submit, result, client } = renderSubmit();
  await submit('a');
  expect(requests).toHaveLength(1);
  requests[0]?.reject(new ApiFault(UNREACHABLE));
  await waitFor(() => expect(result.current.fault).toEqual(UNREACHABLE));
  onlineManager.setOnline(true);
  await client.resumePausedMutations();
  expect(requests).toHaveLength(1);
});

it('reports the result of a write whose dialog has closed, and then forgets its password', async () => {
  const { requests, submit, unmount, client } = renderSubmit();
  const onSuccess = vi.fn();
  await submit('ada:secret', { onSuccess });
  unmount();
  requests[0]?.resolve('done');
  await waitFor(() => expect(onSuccess).toHaveBeenCalledWith('done'));
  await waitFor(() => expect(client.getMutationCache().getAll()).toEqual([]));
});

it('shows the fault of a request although the form was reset while it was pending', async () => {
  const { requests, submit, result } = renderSubmit();
  await submit('a');
  act(() => result.current.reset());
  requests[0]?.reject(new ApiFault(UNREACHABLE));
  await waitFor(() => expect(result.current.fault).toEqual(UNREACHABLE));
});
