// @vitest-environment happy-dom
import { act, cleanup, render } from '@testing-library/react';
import type { EnsembleView, OutlineApplication, OutlineView } from '@vivarium/contract';
import { afterEach, expect, it, vi } from 'vitest';
import { ApplicationsPane } from '../../../src/pages/overview/applications-pane.tsx';
import { recipeSentence } from '../../../src/pages/overview/describe.ts';
import { en } from '../../../src/pages/overview/en.ts';
import { WriteRateLabel } from '../../../src/pages/overview/pace.tsx';
import { isUnreadable, treeStateOf } from '../../../src/pages/overview/tree-state.ts';
import { useDrawnApplications } from '../../../src/shared/applications/use-applications.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';
import { TreeContext } from '../../../src/shared/stores/tree-context.ts';
import { TreeStore } from '../../../src/shared/stores/tree-store.ts';
import * as phone from '../../../src/shared/ui/layout/use-is-phone.ts';
import { PageBench } from '../../page-bench.tsx';

const before = streamStore.get();

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  streamStore.set(before);
});

const ensembleOf = (verdict: object, more: object = {}) =>
  ({
    members: [],
    client: { state: 'connected' },
    standing: { verdict },
    ...more,
  }) as unknown as EnsembleView;

it.each([
  [{ kind: 'led' }, 'live'],
  [{ kind: 'noQuorum' }, 'frozen'],
  [{ kind: 'electing', isUncertain: true }, 'stale'],
  [{ kind: 'unreachable' }, 'stale'],
  [{ kind: 'split' }, 'split'],
])('calls the tree under the verdict %j %s', (verdict, state) => {
  expect(treeStateOf(ensembleOf(verdict))).toBe(state);
});

it.each([
  [{ state: 'connecting' }, false],
  [{ state: 'connecting', problem: { kind: 'expired' } }, true],
  [{ state: 'lost' }, true],
  [{ state: 'connected' }, false],
])('with the session %j, the tree is unreadable: %s', (client, is) => {
  expect(isUnreadable(ensembleOf({ kind: 'unknown' }, { client }))).toBe(is);
});

it.each([
  [{}, '52 group members are registered.'],
  [{ sessions: 1 }, '52 ephemeral znodes owned by 1 session.'],
  [{ sessions: null }, '52 ephemeral znodes.'],
])('describes a group with %j as "%s"', (shared, sentence) => {
  expect(recipeSentence({ kind: 'group', path: '/a', members: 52, ...shared }, translate(en))).toBe(sentence);
});

it('shows the current rate of an application, not its average since a burst', () => {
  const application = {
    writes: 5_000,
    writesPerMinute: 780,
    writtenAtMs: Date.now() + 60_000,
  };
  const { container } = render(<WriteRateLabel application={application as OutlineApplication} />);
  expect(container.textContent).toBe('13 writes/s');
});

it.each([
  ['a write 150 s ago', 150_000, 300_000, 'no writes for 2 min'],
  ['a write before an unobserved time', 150_000, 100_000, '0 writes/min'],
  ['no known write', null, 300_000, '0 writes/min'],
])('claims only observed idle time after %s', (_, ageMs, gapAgeMs, text) => {
  const nowMs = Date.now();
  const unobserved = [{ sinceMs: nowMs - gapAgeMs - 10_000, untilMs: nowMs - gapAgeMs }];
  streamStore.set({ ...before, ensemble: ensembleOf({}, { standing: { unobserved } }) });
  const application = { writesPerMinute: 0, writtenAtMs: ageMs === null ? null : nowMs - ageMs };
  const { container } = render(<WriteRateLabel application={application as OutlineApplication} />);
  expect(container.textContent).toBe(text);
});

it.each([
  ['led', 0, true],
  ['led', 120_000, false],
  ['noQuorum', 0, false],
  ['unreachable', 0, false],
])('under the verdict %s, an outline that is %i ms old has write rates: %s', async (kind, ageMs, has) => {
  vi.spyOn(phone, 'useIsPhone').mockReturnValue(true);
  const bench = new PageBench();
  const readAtMs = Date.now() - ageMs;
  const application = { path: '/app', znodes: 1, recipe: null, parts: [], pace: [], writesPerMinute: 300 };
  const applications = [{ ...application, writtenAtMs: readAtMs }];
  const outline = { applications, others: { count: 0 }, nodes: null, readAtMs } as unknown as OutlineView;
  await bench.show(
    <TreeContext value={new TreeStore()}>
      <ApplicationsPane ensemble={ensembleOf({ kind })} outline={outline} troubles={[]} />
    </TreeContext>,
  );
  const text = document.querySelector('table')?.textContent;
  expect(text).toContain('/app');
  expect(/writes/i.test(text ?? '')).toBe(has);
});

it('fetches the applications again when brokers are drawn, but not when a lock changes hands', async () => {
  const bench = new PageBench();
  const fetched = vi.fn(() => ({ applications: [{ root: '/kafka' }] }));
  bench.answers['/applications'] = fetched;
  const Cards = () => useDrawnApplications()?.length;
  await bench.show(<Cards />);
  const fetchesAfter = async (brokers: number, waiting: number): Promise<number> => {
    const applications = [
      { path: '/kafka', ephemerals: brokers },
      { path: '/locks', ephemerals: waiting },
    ];
    fetched.mockClear();
    changeEmitter.emit({ kind: 'outline', outline: { applications } as OutlineView });
    await act(() => vi.advanceTimersByTimeAsync(2_000));
    return fetched.mock.calls.length;
  };
  expect(await fetchesAfter(0, 1)).toBe(1);
  expect(await fetchesAfter(0, 2)).toBe(0);
  expect(await fetchesAfter(3, 2)).toBe(1);
});
