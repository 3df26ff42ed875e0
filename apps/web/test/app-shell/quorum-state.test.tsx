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
  ['Quorum held by 3 of 3 voters. zk-1 is the leader.', undefined, led, [], 'live'],
  ['Quorum held by 2 of 3 voters. zk-1 is the leader.', 'warn', { ...led, inStep: 2 }, [], 'live'],
  ['Quorum held. zk-1 is the leader. The member lists differ.', 'warn', led, [differ], 'live'],
  ['No quorum: zk-2 and zk-3 are down. Clients cannot read or write.', 'down', lost, [], 'live'],
  ['Last known: Quorum held by 3 of 3 voters. zk-1 is the leader.', undefined, led, [], 'connecting'],
])('the top bar says "%s" with the tone %s', (text, tone, verdict, reasons, state) => {
  const members = [member(1), ...[2, 3].map((id) => member(id, { thread: 'killed', state: 'down' }))];
  const ensemble = { members, failovers: [], standing: { verdict, reasons, gapSinceMs: null } };
  streamStore.set({ ...before, link: { state }, ensemble } as unknown as StreamState);
  const shown = renderAt(null).getByRole('paragraph');
  expect([shown.textContent, shown.dataset.tone]).toEqual([text, tone]);
});

it.each([
  ['kept', false],
  ['noTap', true],
] as const)('above a moment in the state %s, the top bar shows the present quorum: %s', (state, isShown) => {
  const queries = new QueryClient();
  queries.setQueryData(momentQuery('0x1').queryKey, { state, txn: null, from: null });
  expect(renderAt('0x1', queries).queryByTestId('verdict') !== null).toBe(isShown);
});
