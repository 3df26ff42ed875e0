// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, render as renderBare, screen } from '@testing-library/react';
import type { ActivityPage, EnsembleView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Heading } from '../../../src/pages/activity/heading.tsx';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';
import { pageName } from '../../../src/shared/ui/page-title.ts';

const before = streamStore.get();

const render = (heading: ReactNode) =>
  renderBare(<QueryClientProvider client={new QueryClient()}>{heading}</QueryClientProvider>);

beforeEach(() => void vi.stubGlobal('fetch', () => new Promise(() => {})));
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  streamStore.set(before);
});

it('replaces the heading of Activity while the quorum is lost', () => {
  const verdict = { kind: 'noQuorum', answering: 1, voters: 3, needed: 2 };
  streamStore.set({ ...before, ensemble: { members: [], standing: { verdict } } as unknown as EnsembleView });
  render(<Heading page={undefined} isLive isFiltered={false} />);
  expect(screen.getByRole('heading').textContent).toBe(pageName.get());
});

const counts = { writes: 0, sessions: 0, members: 0, elections: 0, alerts: 0, applications: 0 };
const range = { fromMs: 100_000, toMs: 1_000_000, keptFromMs: null, more: false };
const quiet: ActivityPage = { ...range, writesBy: 'count', counts, entries: [] };
const facts = { what: 'elected', name: '', epoch: 4, from: null, gapMs: null } as const;
const nobody = { who: null, failover: 1, job: null, writes: null };
const election = { kind: 'event', atMs: 1, about: 'elections', facts, ...nobody } as const;

it.each<[Partial<ActivityPage>, object, RegExp]>([
  [{ watchedFromMs: 0 }, {}, /^No notable event was recorded in the last 15 minutes$/],
  [{ watchedFromMs: 940_000 }, {}, /^No notable event was recorded since .+, when Vivarium began watching$/],
  [{ counts: { ...counts, alerts: 2 } }, {}, /^2 alert messages were recorded$/],
  [{}, { isFiltered: true }, /^Writes by other clients are not recorded/],
  [{ writesBy: 'watch', counts: { ...counts, writes: 2 } }, {}, /^2 changes were seen$/],
  [{ keptFromMs: 2_000_000 }, {}, /^Vivarium has no record of this time$/],
  [{ entries: [{ kind: 'gap', fromMs: 0, atMs: 998_000 }] }, {}, /^Vivarium has no record of this time$/],
  [{ writesBy: 'tap' }, { isFiltered: true }, /^0 writes match the filters$/],
  [{}, { kind: 'sessions' }, /^Only one kind of entry is shown$/],
  [{ entries: [election] }, {}, /^A leader that is not observed was elected/],
])('heads Activity with only what is known, given %j and %j', (page, shown, text) => {
  render(<Heading page={{ ...quiet, ...page }} isLive isFiltered={false} {...shown} />);
  expect(screen.getByRole('heading').textContent).toMatch(text);
});

it('does not call Activity quiet while all members run without a leader', () => {
  const verdict = { kind: 'electing', answering: 3, voters: 3, needed: 2 };
  streamStore.set({ ...before, ensemble: { members: [], standing: { verdict } } as unknown as EnsembleView });
  render(<Heading page={quiet} isLive isFiltered={false} />);
  expect(screen.getByRole('heading').textContent).toBe(pageName.get());
});
