import { QueryObserver } from '@tanstack/react-query';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';
import { refetchUnreached } from '../../../src/shared/api/refetch-unreached.ts';
import { onLinkBack } from '../../../src/shared/stores/link-back.ts';
import { live } from '../../../src/shared/stores/live.ts';
import { ApiFault, callFault } from '../../../src/shared/wire/fault.ts';

it('a link that is back repeats the reads that it has failed, and no others', async () => {
  const queries = createQueryClient();
  onTestFinished(onLinkBack(() => refetchUnreached(queries)));
  const observers = (['UNREACHABLE', 'INTERNAL'] as const).map((code) => {
    const queryFn = vi
      .fn()
      .mockRejectedValueOnce(new ApiFault(callFault(code)))
      .mockResolvedValue('read');
    const observer = new QueryObserver(queries, { queryKey: [code], queryFn });
    onTestFinished(observer.subscribe(() => undefined));
    return observer;
  });
  const states = (): string[] => observers.map((each) => each.getCurrentResult().status);
  await expect.poll(states).toEqual(['error', 'error']);
  const before = live.get();
  onTestFinished(() => live.set(before));
  live.set({ ...before, link: { state: 'live' } });
  await expect.poll(states).toEqual(['success', 'error']);
});
