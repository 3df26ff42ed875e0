import { expect, it } from 'vitest';
import { SessionPages } from '../../../src/features/sessions/session-pages.ts';
import { sessionView } from './session-view.ts';

const SESSIONS = Array.from({ length: 10_000 }, (_, index) =>
  sessionView({
    alias: `s-${String(index).padStart(4, '0')}`,
    address: `10.0.${index % 1_000}.1:${index}`,
    expiresMs: index === 9_999 ? 5_000 : 10_000,
  }),
);

function open(sessions = SESSIONS, pauseMs = 0) {
  const state = { reads: 0, nowMs: 4_000, hasSource: true };
  const read = async () => {
    const { nowMs: readAtMs, hasSource } = state;
    state.reads += 1;
    const list = () => ({ readAtMs, sessions: hasSource ? sessions : [], timeoutsCount: true, blind: [] });
    const count = list().sessions.length;
    return { readAtMs, hasSource, count, pauseMs, list, find: async () => [] };
  };
  const deps = { sessions: { read }, roles: () => new Map(), nameOf: (id: number) => `zk-${id}` };
  return { state, pages: new SessionPages({ ...deps, wallMs: () => state.nowMs }) };
}

it('returns the first rows of 10,000 sessions with the late and the chosen one, and counts all', async () => {
  const { pages } = open();
  const page = await pages.page({ by: 'application', chosen: 's-7000' }, false);
  const aliases = page.groups[0]?.sessions.map(({ alias }) => alias) ?? [];
  expect([aliases.length, aliases[0], aliases.at(-1)]).toEqual([201, 's-9999', 's-7000']);
  expect(page.counts).toMatchObject({ all: 10_000, late: 1, hosts: 1_000 });
  expect(JSON.stringify(page).length).toBeLessThan(100_000);
  const opened = await pages.page({ by: 'application', open: [{ key: 'others', rows: 400 }] }, false);
  expect(opened.groups[0]?.sessions).toHaveLength(400);
  const { groups } = await pages.page({ by: 'host' }, false);
  expect([groups.length, groups.at(-1)?.late]).toEqual([501, 1]);
});

it('searches all sessions, also by a label, and pages the matches', async () => {
  const { pages } = open();
  const { matches } = await pages.page({ q: '10.0.998.1 zk-1', offset: 8, limit: 5 }, false);
  expect([matches?.count, matches?.sessions.map(({ alias }) => alias)]).toEqual([10, ['s-8998', 's-9998']]);
  const labelled = await pages.page(
    { q: 'broker 3', labels: [{ alias: 's-9000', text: 'broker 3' }] },
    false,
  );
  expect(labelled.matches?.sessions.map(({ alias }) => alias)).toEqual(['s-9000']);
});

it('asks the members unless its reading is young enough, and keeps the last known list', async () => {
  const { pages, state } = open();
  await pages.page({}, false);
  Object.assign(state, { nowMs: 7_000, hasSource: false });
  expect([(await pages.page({ maxAgeMs: 5_000 }, false)).ageMs, state.reads]).toEqual([3_000, 1]);
  expect(await pages.page({}, false)).toMatchObject({ isLastKnown: false, counts: { all: 0 } });
  const known = await pages.page({ orLastKnown: true, limit: 0 }, false);
  expect(known).toMatchObject({ isLastKnown: true, readAtMs: 4_000, counts: { all: 10_000 } });
});

it.each([
  { count: 1_000, ageMs: 0 },
  { count: 1_001, ageMs: 60_000 },
])(
  'answers with a reading of age $ageMs ms if the last one had $count sessions',
  async ({ count, ageMs }) => {
    const { pages, state } = open(SESSIONS.slice(0, count));
    await pages.page({}, false);
    state.nowMs += 60_000;
    expect((await pages.page({ maxAgeMs: 5_000, largeMaxAgeMs: 300_000 }, false)).ageMs).toBe(ageMs);
    expect((await pages.page({}, false)).ageMs).toBe(0);
  },
);

it('answers a visit from the reading that is under way for it, without asking the members again', async () => {
  const { pages, state } = open();
  const [ahead, visit] = await Promise.all([
    pages.page({ limit: 0, largeMaxAgeMs: 300_000 }, false),
    pages.page({ by: 'application', largeMaxAgeMs: 300_000 }, false),
  ]);
  expect([state.reads, ahead.matches?.sessions, visit.counts.all]).toEqual([1, [], 10_000]);
});

it('answers a visit from the last reading while that is renewed in advance', async () => {
  const { pages, state } = open();
  await pages.page({}, false);
  state.nowMs += 250_000;
  const [ahead, visit] = await Promise.all([
    pages.page({ limit: 0, largeMaxAgeMs: 240_000 }, false),
    pages.page({ largeMaxAgeMs: 300_000 }, false),
  ]);
  expect([ahead.ageMs, visit.ageMs]).toEqual([0, 250_000]);
});

it('repeats a costly reading after its pause in the background, and ten times as often for the open list', async () => {
  const readsInTenMinutes = async (ask: (pages: SessionPages) => unknown): Promise<number> => {
    const { state, pages } = open(SESSIONS.slice(0, 3), 300_000);
    for (state.nowMs = 0; state.nowMs < 600_000; state.nowMs += 5_000) await ask(pages);
    return state.reads;
  };
  expect(await readsInTenMinutes((pages) => pages.members())).toBe(2);
  expect(await readsInTenMinutes((pages) => pages.page({ limit: 0 }, false))).toBe(2);
  expect(await readsInTenMinutes((pages) => pages.page({}, false))).toBe(20);
});
