// @vitest-environment happy-dom
import type { WatchList } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { WatchAnswers } from '../../../src/pages/watches/watch-answers.tsx';
import { sessionHostsQuery } from '../../../src/shared/api/sessions.ts';
import { PageBench, settle, textOf } from '../../page-bench.tsx';

it('names the host of a watcher that is newer than the cached addresses, with one request', async () => {
  const bench = new PageBench();
  bench.queries.setQueryData(sessionHostsQuery.queryKey, new Map());
  const sessions = vi.fn(() => ({ sessions: [{ alias: 's-1', address: '10.0.0.7:4000' }] }));
  bench.answers['/sessions'] = sessions;
  const topSessions = ['s-1', 's-ended'].map((name) => ({ name, count: 1 }));
  const list = { readAtMs: 0, topSessions, byPath: [], bySession: [] } as unknown as WatchList;
  await bench.show(<WatchAnswers list={list} />);
  await vi.advanceTimersByTimeAsync(20_000);
  await settle();
  expect(textOf('watch-answers')).toContain('10.0.0.7');
  expect(sessions).toHaveBeenCalledTimes(1);
});
