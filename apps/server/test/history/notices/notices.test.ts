import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NoticeView, RecipeView } from '@vivarium/contract';
import { DAY_MS } from '@vivarium/timeline';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { explainLosses } from '../../../src/features/recipes/reign-end.ts';
import { EventLog } from '../../../src/history/activity/store/event-log.ts';
import { NoticeList } from '../../../src/history/notices/notice-list.ts';
import { NoticeRecorder } from '../../../src/history/notices/notices.ts';
import { RecipeNotices } from '../../../src/history/notices/recipe-notices.ts';
import { SubtreeNotices } from '../../../src/history/notices/subtree-notices.ts';
import type { SessionEnds } from '../../../src/source/sessions/session-ends.ts';
import { StreamHub } from '../../../src/stream/hub.ts';
import { endsBench } from '../../source/ends-bench.ts';

describe('important events', () => {
  it('are one line for each event and its repeats, newest first', () => {
    const list = new NoticeList();
    list.add({ what: 'configured', path: '/app.json', version: 1 }, 1_000);
    list.add({ what: 'joined', path: '/brokers', name: '3' }, 2_000);
    list.add({ what: 'configured', path: '/app.json', version: 2 }, 3_000);
    expect(list.all).toMatchObject([
      { atMs: 3_000, firstAtMs: 1_000, count: 2, facts: { version: 2 } },
      { atMs: 2_000, count: 1, facts: { what: 'joined' } },
    ]);
  });

  it('are kept for seven days', () => {
    const list = new NoticeList();
    list.add({ what: 'joined', path: '/brokers', name: '1' }, 0);
    list.add({ what: 'joined', path: '/brokers', name: '2' }, 2 * DAY_MS);
    list.add({ what: 'joined', path: '/brokers', name: '3' }, 8 * DAY_MS);
    expect(list.all.map(({ facts }) => 'name' in facts && facts.name)).toEqual(['3', '2']);
  });
});

it('reports a new leader, a member of a group and a changed configuration, but nothing on the first read', () => {
  const notices = new RecipeNotices();
  const views = (token: string, moves: object[], version: number) =>
    [
      { path: '/masters', facts: { kind: 'election', leader: { name: 'n', text: 'B', token }, lineage: [] } },
      { path: '/group', facts: { kind: 'group', moves } },
      { path: '/app.json', facts: { kind: 'configuration', current: { version } } },
    ] as unknown as RecipeView[];
  expect(notices.update(views('0x1', [], 1))).toEqual([]);
  expect(notices.update(views('0x1', [], 1))).toEqual([]);
  const moves = [{ atMs: 5, id: 'search-1', what: 'left' }];
  expect(notices.update(views('0x2', moves, 2))).toEqual([
    { what: 'roleTaken', path: '/masters', name: 'B', how: null },
    { what: 'left', path: '/group', name: 'search-1' },
    { what: 'configured', path: '/app.json', version: 2 },
  ]);
  expect(notices.update(views('0x2', moves, 2))).toEqual([]);
});

describe('a member that left its group', () => {
  const members = [{ id: 'w', path: '/group/w', session: 's-1' }];
  const left = { what: 'left', path: '/group', name: 'w' };

  function leave(ends: SessionEnds) {
    const { departureOf } = explainLosses(ends, { idOf: () => 1n }, () => []);
    const notices = new RecipeNotices();
    const views = (facts: object) => [{ path: '/group', facts: { kind: 'group', ...facts } }] as RecipeView[];
    notices.update(views({ members, moves: [] }), departureOf);
    return notices.update(
      views({ members: [], moves: [{ atMs: 19_000, id: 'w', what: 'left' }] }),
      departureOf,
    );
  }

  it.each(['silent', 'expired'] as const)('has the host of its silent client, and the cause "%s"', (how) => {
    const { ends, tap, list } = endsBench({}, { wallMs: () => 15_000 });
    list([[1n, 18]]);
    if (how === 'expired') tap(1n, how);
    expect(leave(ends)).toEqual([{ ...left, how, host: '10.0.0.7' }]);
  });

  it('has no cause if its client came back in time', () => {
    const { ends, list } = endsBench({}, { wallMs: () => 15_000 });
    list([[1n, 18]]);
    list([[1n, 44]]);
    expect(leave(ends)).toEqual([left]);
  });
});

describe('deleted subtrees', () => {
  const children = (path: string, name = 'n') => [1, 2, 3, 4, 5].map((n) => `${path}/${name}${n}`);

  it('are reported at their root, also if the deletion outlasts a report', () => {
    const subtrees = new SubtreeNotices();
    const list = new NoticeList();
    for (const paths of [
      [...children('/app/a'), '/app/a'],
      [...children('/app/b'), '/app/b', '/app'],
    ]) {
      for (const path of paths) subtrees.deleted(path, 0);
      for (const { facts, atMs } of subtrees.take(0)) list.add(facts, atMs);
    }
    expect(list.all.map(({ facts }) => facts)).toEqual([
      { what: 'subtreeDeleted', path: '/app', descendants: 12 },
    ]);
  });

  it('exclude locks, and parents that stay, were in use, or were emptied long before', () => {
    const subtrees = new SubtreeNotices();
    const paths = [
      ...children('/lock', 'lock-000000000'),
      '/lock',
      ...children('/stays'),
      ...children('/late'),
    ];
    for (const path of paths) subtrees.deleted(path, 0);
    for (const path of children('/busy')) {
      subtrees.created(path);
      subtrees.deleted(path, 0);
    }
    subtrees.deleted('/busy', 0);
    subtrees.deleted('/late', 60_000);
    expect(subtrees.take(60_000)).toEqual([]);
  });
});

describe('the list of important events', () => {
  const ends: (() => Promise<void> | void)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  /** Loads the notices (important events) from `dataDir` at the time `nowMs`, and collects what is sent to pages. */
  async function openIn(dataDir: string, nowMs: number) {
    const hub = new StreamHub(() => nowMs);
    const members = { listen: () => () => {} };
    const log = await EventLog.open(dataDir, () => nowMs);
    const notices = await NoticeRecorder.open({
      hub,
      members,
      log,
      dir: dataDir,
      recipes: () => [],
      masksBelow: () => false,
    });
    ends.push(() => hub.close());
    const latest = (): readonly NoticeView[] => {
      notices.refresh();
      const change = (hub.since(0) ?? []).findLast(({ kind }) => kind === 'notices');
      return change?.kind === 'notices' ? change.notices : [];
    };
    const close = (): Promise<void> => {
      notices.close();
      return log.close();
    };
    return { hub, log, notices, latest, close };
  }

  async function folder(): Promise<string> {
    const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-notices-'));
    ends.push(() => rm(dataDir, { recursive: true, force: true }));
    return dataDir;
  }

  it('mentions a subtree that a client deleted', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    ends.push(() => void vi.useRealTimers());
    const { hub, latest, close } = await openIn(await folder(), 0);
    const sent = new Promise((resolve) => hub.follow(resolve));
    for (const path of ['/a/1', '/a/2', '/a/3', '/a/4', '/a/5', '/a'])
      hub.publish({ kind: 'znode', change: 'deleted', path, stat: null });
    await sent;
    vi.advanceTimersByTime(5_000);
    expect(latest()).toMatchObject([{ facts: { what: 'subtreeDeleted', path: '/a', descendants: 5 } }]);
    await close();
  });

  it('survives a restart for a week', async () => {
    const dataDir = await folder();
    const first = await openIn(dataDir, DAY_MS);
    first.notices.add({ what: 'quorumLost' });
    await first.close();
    const second = await openIn(dataDir, 2 * DAY_MS);
    expect(second.latest()).toMatchObject([{ atMs: DAY_MS, facts: { what: 'quorumLost' } }]);
    await second.close();
    const late = await openIn(dataDir, 9 * DAY_MS);
    expect(late.latest()).toEqual([]);
    await late.close();
  });

  it('counts an event once that an earlier release stored in both files', async () => {
    const dataDir = await folder();
    const facts = { what: 'quorumLost' } as const;
    const first = await openIn(dataDir, 0);
    for (const atMs of [1, 2, 3]) first.log.add({ kind: 'notice', facts }, atMs);
    await first.close();
    const events = [{ id: 2, atMs: 2, firstAtMs: 1, count: 2, facts }];
    await writeFile(join(dataDir, 'events.json'), JSON.stringify({ version: 1, events }));
    const { latest, close } = await openIn(dataDir, 4);
    expect(latest()).toMatchObject([{ atMs: 3, firstAtMs: 1, count: 3 }]);
    await close();
  });

  it('keeps rare events and exact counts in one file when repeats fill the log', async () => {
    const dataDir = await folder();
    const first = await openIn(dataDir, 0);
    first.notices.add({ what: 'joined', path: '/brokers', name: '3' });
    const path = `/${'x'.repeat(1_300)}`;
    for (let n = 1; n <= 10_000; n += 1)
      first.log.add({ kind: 'highlight', facts: { what: 'configured', path, version: n } }, n);
    await first.close();
    const { log, latest, close } = await openIn(dataDir, 10_000);
    expect(latest()).toMatchObject([{ firstAtMs: 1, count: 10_000 }, { facts: { what: 'joined' } }]);
    expect([log.events.length, await readdir(dataDir)]).toEqual([2, ['events.jsonl']]);
    await close();
  });

  it('starts empty if the file is damaged', async () => {
    const dataDir = await folder();
    await writeFile(join(dataDir, 'events.json'), '{"version":1,"events":[{"id":1');
    const { latest, close } = await openIn(dataDir, 0);
    expect(latest()).toEqual([]);
    await close();
  });

  it('shows the events that it understands, and sets the file with the others aside', async () => {
    const dataDir = await folder();
    const known = { id: 1, atMs: 0, firstAtMs: 0, count: 1, facts: { what: 'quorumLost' } };
    const text = JSON.stringify({
      version: 1,
      events: [{ ...known, id: 2, facts: { what: 'later' } }, known],
    });
    await writeFile(join(dataDir, 'events.json'), text);
    const { notices, latest, close } = await openIn(dataDir, 0);
    expect(latest()).toEqual([known]);
    notices.add({ what: 'quorumLost' });
    await close();
    expect(await readFile(join(dataDir, 'events.json.unreadable'), 'utf8')).toBe(text);
  });
});
