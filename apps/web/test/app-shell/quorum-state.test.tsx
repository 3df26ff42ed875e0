// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { QuorumState } from '../../src/app-shell/quorum-state.tsx';
import { momentQuery } from '../../src/shared/api/past.ts';
import { type StreamState, streamStore } from '../../src/shared/stores/stream-store.ts';
import { member } from '../pages/ensemble/members.ts';

const before = streamStore.get();

afterEach(() => {
  cleanup();
  streamStore.set(before);
});

function renderAt(at: string | null, queries = new QueryClient()) {
  return render(
    <QueryClientProvider client={queries}>
      <QuorumState at={at} />
    </QueryClientProvider>,
  );
}

const led = { kind: 'led', leaderName: 'zk-1', inStep: 3, voters: 3, needed: 2, silent: [] };
const lost = { kind: 'noQuorum', answering: 1, voters: 3, needed: 2 };
const differ = { kind: 'listsDiffer', sid: 4, theirs: null, ours: 'zk4:2888:3888' };

it.each([
  ['3 of 3 voters · leader zk-1', 'ok', led, [], 'live'],
  ['2 of 3 voters · leader zk-1', 'soon', { ...led, inStep: 2 }, [], 'live'],
  ['The ensemble has a quorum. zk-1 is the leader. The member lists differ.', 'soon', led, [differ], 'live'],
  [
    'The ensemble has a quorum. zk-1 is the leader. Status unknown for 1 of 3 voters.',
    'unknown',
    { ...led, inStep: 2, unobserved: 1 },
    [],
    'live',
  ],
  ['No quorum: zk-2 and zk-3 are down. Clients cannot read or write.', 'now', lost, [], 'live'],
  ['Last known: 3 of 3 voters · leader zk-1', 'unknown', led, [], 'connecting'],
])('the top bar says "%s" with the level %s', (text, level, verdict, reasons, state) => {
  const members = [member(1), ...[2, 3].map((id) => member(id, { thread: 'killed' }))];
  const ensemble = { members, client: {}, failovers: [], standing: { verdict, reasons, gapSinceMs: null } };
  streamStore.set({ ...before, link: { state }, ensemble } as unknown as StreamState);
  const shown = renderAt(null).getByRole('paragraph');
  expect([shown.textContent, shown.querySelector('svg')?.dataset.level]).toEqual([text, level]);
});

it.each([
  ['kept', false],
  ['noTap', true],
] as const)('above a moment in the state %s, the top bar shows the present quorum: %s', (state, isShown) => {
  const queries = new QueryClient();
  queries.setQueryData(momentQuery('0x1').queryKey, { state, txn: null, from: null });
  expect(renderAt('0x1', queries).queryByTestId('verdict') !== null).toBe(isShown);
});
