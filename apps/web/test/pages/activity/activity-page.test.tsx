// @vitest-environment happy-dom
import { act, fireEvent, screen } from '@testing-library/react';
import type { ActivityEntry, EnsembleView, ActivityPage as Page, SessionEndEntry } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { ActivityPage } from '../../../src/pages/activity/activity-page.tsx';
import { PageBench, report, settle, textOf } from '../../page-bench.tsx';
import { heldJob } from '../../shared/jobs/held-job.ts';
import { ensemble } from '../ensemble/members.ts';

const FAILED = /The history could not be read/;
const QUIET = /Nothing was recorded in this time range/;
const counts = { writes: 0, sessions: 0, members: 0, elections: 0, alerts: 0, applications: 0 };
const quiet: Page = {
  fromMs: 0,
  toMs: 1e6,
  keptFromMs: null,
  more: false,
  writesBy: 'watch',
  counts,
  entries: [],
};
const client = { alias: 's-0123abcd', session: '0x1000a3b5c7d0004', address: null, role: null, own: false };
const removal: SessionEndEntry = {
  ...{ kind: 'sessionEnd', atMs: 5, zxid: null, client, how: null, removed: 1 },
  ...{ paths: ['/registry/pay-2'], effects: [], zookeeper: null },
};

const fail = () => Promise.reject(new TypeError('Failed to fetch'));
const hang = () => new Promise(() => {});
const shown = () => document.body.textContent;

/** Opens Activity. Returns a function that polls once more, with another answer. */
async function open(first: () => unknown, address = 'activity') {
  const bench = new PageBench();
  bench.answers['/audit'] = () => ({ records: [], more: false });
  bench.answers['/activity'] = first;
  await bench.show(<ActivityPage />, address);
  return async (next: () => unknown) => {
    bench.answers['/activity'] = next;
    act(() => void bench.queries.refetchQueries({ queryKey: ['activity'] }));
    await settle();
  };
}

it('reports the failure of the first request, also during the next attempt', async () => {
  const poll = await open(fail);
  screen.getByRole('alert');
  await poll(hang);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(shown()).toMatch(FAILED);
});

it('does not call Activity quiet while its requests fail', async () => {
  const poll = await open(() => quiet);
  expect(shown()).toMatch(QUIET);
  await poll(fail);
  screen.getByRole('alert');
  expect(shown()).not.toMatch(QUIET);
  await poll(() => quiet);
  expect(shown()).toMatch(QUIET);
});

it.each(['noQuorum', 'electing'])('does not call Activity quiet while the verdict is %s', async (kind) => {
  await open(() => quiet);
  const verdict = { kind, answering: 1, voters: 3, needed: 2 };
  report({ ensemble: { ...ensemble(), standing: { verdict } } as unknown as EnsembleView });
  expect(shown()).toMatch(/cannot reach a working ensemble/);
  expect(shown()).not.toMatch(QUIET);
});

it.each<[Partial<Page>, string, RegExp]>([
  [{ keptFromMs: 500_000 }, '', /Recorded since /],
  [{ keptFromMs: 2_000_000 }, '', /Vivarium has no records for this time range/],
  [{ entries: [{ kind: 'gap', fromMs: 0, atMs: 998_000 }] }, '', /Changes may have been missed for 16 min/],
  [
    { entries: [1, 2, 3].map((n) => ({ kind: 'gap', fromMs: 10_000 * n, atMs: 10_000 * n + 2_000 })) },
    '?path=/a',
    /match the filters\.Changes may have been missed in 3 short monitoring gaps \(6 s in total\)/,
  ],
  [{ writesBy: 'count' }, '?path=/a', /match the filters.*changes by other clients are missing/],
  [{}, '?client=10.0.0.1', /cannot see which client made a change/],
  [{ unnamed: 74 }, '?path=/a', /74 changes in busy subtrees could not be searched/],
  [{}, '?kind=sessions', /sessions may end undetected/],
  [{ counts: { ...counts, alerts: 2, members: 1, elections: 2 } }, '', /Members 3.*Alerts 2/],
  [
    { counts: { ...counts, writes: 2, sessions: 1 }, accuracy: { writes: 'about', sessions: 'atLeast' } },
    '',
    /Znodes ≈2Sessions 1\+/,
  ],
  [{ more: true, entries: [removal] }, '', /are not listed, but the totals include them/],
])('says only what is known, given %j and "%s"', async (page, query, text) => {
  await open(() => ({ ...quiet, ...page }), `activity${query}`);
  expect(shown()).toMatch(text);
});

it.each<[Partial<SessionEndEntry>, RegExp]>([
  [{}, /Ephemeral znode \/registry\/pay-2 was removedsession 0x1000a3b5c7d0004/],
  [
    { how: 'expired', client: { ...client, address: '10.2.0.82:4100' } },
    /was removed; its session expired10\.2\.0\.82/,
  ],
  [{ client: { ...client, session: client.alias } }, /was removed$/],
])('names the owner of a removed ephemeral znode, and only a known cause: %j', async (facts, text) => {
  await open(() => ({ ...quiet, entries: [{ ...removal, ...facts }] }));
  expect(textOf('activity-list')).toMatch(text);
  fireEvent.click(screen.getByText('/registry/pay-2'));
  await settle();
  screen.getByText('At least 1 ephemeral znode was removed');
  expect(shown()).not.toContain(client.alias);
});

it.each<[Partial<SessionEndEntry>, RegExp]>([
  [{ how: 'unknown' }, /was removed; its session ended/],
  [{ how: 'expired', wasSilent: true }, /was removed; its session expiredsession/],
  [
    { how: 'unknown', count: 2_000, removed: 0, paths: [], endedAfterMs: 1, leaderCount: 2_000 },
    /2,000 sessions ended · after .* · the leader counted at least 2,000 expiries around that time/,
  ],
  [{ count: 3, removed: 3 }, /\d\/registry\/pay-2 and at least 2 other ephemeral znodes were removed/],
  [
    { how: 'unknown', count: 13, removed: 13, expired: 6, host: '10.2.0.82' },
    /13 sessions ended; .* at least 12 other .* · at least 6 of them expired10\.2\.0\.82/,
  ],
  [{ how: 'expired', zxid: '0x1', count: 2, removed: 2, expired: 2 }, /2 sessions expired; .* and 1 other/],
])('warns of the end of a session only if it expired: %j', async (facts, text) => {
  await open(() => ({ ...quiet, entries: [{ ...removal, ...facts }] }));
  expect(textOf('activity-list')).toMatch(text);
  const icon = screen.getByTestId('activity-list').querySelector('[data-kind] svg');
  expect(icon?.getAttribute('class')?.includes('warn')).toBe(facts.how === 'expired');
});

it('copies the displayed rows as text, oldest first', async () => {
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const later = { ...removal, atMs: 9_000, how: 'expired' as const, paths: ['/registry/$&\u202e'] };
  await open(() => ({ ...quiet, entries: [removal, later] }));
  fireEvent.click(screen.getByRole('button', { name: 'Export' }));
  await settle();
  fireEvent.click(screen.getByText('Copy as text'));
  await settle();
  expect(writeText.mock.calls[0]?.[0].split('\n')).toEqual([
    expect.stringMatching(/^Times are in \S+\.$/),
    expect.stringMatching(
      /^19.* {2}Ephemeral znode \/registry\/pay-2 was removed · session 0x1000a3b5c7d0004$/,
    ),
    expect.stringMatching(/^19.* {2}Ephemeral znode \/registry\/\$&[ -~]+ was removed; its session expired/),
    '',
  ]);
});

it('pins a steady stream above newer rows, with its rate and its growth', async () => {
  const total = { all: 600, created: 540, deleted: 60 };
  const perSecond = { all: 10, created: 9, deleted: 1 };
  const stream: ActivityEntry = {
    ...{ kind: 'znode', op: null, path: '/tenants', isBelow: true, count: 600, firstAtMs: 1, atMs: 2 },
    group: { total, perSecond, mayBeOlder: false, isPartial: false, latest: [], rows: null },
  };
  await open(() => ({ ...quiet, entries: [stream, removal] }));
  expect(textOf('activity-list')).toMatch(
    /ongoingAbout 9 znodes created and 1 deleted per second under \/tenants · 540 created, 60 deleted · net \+480.*Ephemeral/,
  );
});

it('lists another person’s job once if the events have it too', async () => {
  const job = {
    ...heldJob,
    state: 'done',
    startedAtMs: Date.now(),
    endedAtMs: Date.now(),
    fault: null,
  } as const;
  const entry: ActivityEntry = {
    ...{ kind: 'event', atMs: job.startedAtMs - 3, about: 'writes', who: job.who, job: job.id },
    ...{ facts: { what: 'written', op: job.kind, path: job.path }, failover: null, writes: null },
  };
  await open(() => ({ ...quiet, entries: [entry] }));
  report({ jobs: [job] });
  expect(textOf('activity-list')?.split(job.path)).toHaveLength(2);
});

it('opens only the job at its link, without the feed and its filters', async () => {
  await open(() => quiet, `jobs/${heldJob.id}`);
  report({ jobs: [heldJob] });
  await settle();
  expect(screen.getByRole('heading', { level: 1 }).textContent).toContain(heldJob.path);
  screen.getByTestId('job-plan');
  expect([screen.queryByRole('tablist'), screen.queryByTestId('activity-list')]).toEqual([null, null]);
});

it('reports at the link of a dropped job that its audit record cannot be read', async () => {
  const bench = new PageBench();
  bench.answers['/audit'] = fail;
  bench.answers['/activity'] = () => quiet;
  await bench.show(<ActivityPage />, 'jobs/dropped');
  screen.getByRole('alert');
});
