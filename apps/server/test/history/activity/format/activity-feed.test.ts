import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  ACTIVITY_PAGE,
  type ActivityEntry,
  type ActivityQuery,
  activityPage,
  type ChangeGroup,
  type ZnodeEntry,
} from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { type IndexedOpName, RowFlag, TxnIndex } from '@vivarium/observe';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runs } from '../../../../../../e2e/harness/runs.ts';
import { matchesSchema } from '../../../../src/base/matches-schema.ts';
import { ActivityReader } from '../../../../src/history/activity/format/feed/activity-reader.ts';
import { EphemeralOwnerLookup } from '../../../../src/history/activity/record/ephemeral-owners.ts';
import { SeenChanges, WINDOW_MS } from '../../../../src/history/activity/record/seen-changes.ts';
import { ClientRegistry } from '../../../../src/history/activity/store/client-registry.ts';
import { EventLog, type LoggedFacts } from '../../../../src/history/activity/store/event-log.ts';
import { PersonActions } from '../../../../src/history/activity/store/person-actions.ts';
import { AuditLog } from '../../../../src/storage/audit/audit-log.ts';
import { SessionAliases } from '../../../../src/storage/session-aliases.ts';
import { storedFolder } from '../../../storage/files/stored-folder.ts';
import { endLine } from '../session-end-line.ts';

type Op = 'create' | 'setData' | 'delete';
const START_MS = 10 * WINDOW_MS;
const SOURCES = ['watch', 'tap'] as const;

/** Records changes as the watch or the tap would. Times are in seconds since `START_MS`, and must not decrease. */
async function recording(source: (typeof SOURCES)[number]) {
  const { dir } = await storedFolder();
  let nowMs = START_MS;
  const wallMs = () => nowMs;
  const log = await EventLog.open(dir, wallMs);
  const index = await TxnIndex.open({ directory: join(dir, 'index'), wallMs, onFault: expect.fail });
  onTestFinished(async () => void (await Promise.all([log.close(), index.close()])));
  const aliases = await SessionAliases.open(join(dir, 'alias.key'));
  const applications = { clientOf: () => null, continueWith: () => {} };
  const clients = new ClientRegistry({ log, aliases, applications, isOwn: () => false });
  const seen = new SeenChanges(log, () => false);
  const reader = new ActivityReader({
    ...{ index, log, clients, aliases, wallMs, nameOf: String },
    actions: new PersonActions((await AuditLog.open(join(dir, 'audit.jsonl'), wallMs)).of('here'), wallMs),
    newest: () => null,
    replica: () => (source === 'tap' ? { maySee: (path) => !path.startsWith('/private/') } : null),
    watchesAll: () => true,
    unlogged: () => seen.open,
    unloggedRevision: () => seen.revision,
  });
  log.add({ kind: 'watching', pausedMs: null }, 0);
  let zxid = 0;
  const at = (seconds: number): void => {
    const next = START_MS + Math.round(seconds * 1_000);
    if (Math.floor(next / WINDOW_MS) > Math.floor(nowMs / WINDOW_MS)) seen.flush();
    nowMs = next;
  };
  const txn = (session: bigint, ...rows: [IndexedOpName, string | null, number?, number?][]): void => {
    zxid += 1;
    index.add(
      zxid,
      nowMs,
      session,
      rows.map(([op, path, flags = 0, note = 0]) => ({ op, path, flags, note })),
    );
  };
  return {
    ...{ dir, log, clients, aliases, reader, at, txn, seen },
    change(seconds: number, op: Op, path: string): void {
      at(seconds);
      if (source === 'tap') txn(1n, [op, path]);
      else seen.add(op, path, nowMs);
    },
    /** The watch sees only the deletes. */
    expire(seconds: number, session: bigint, paths: readonly string[]): void {
      at(seconds);
      const flags = RowFlag.unasked | RowFlag.continues | RowFlag.ephemeral;
      const deletes = paths.map((path): [IndexedOpName, string, number] => ['delete', path, flags]);
      if (source === 'tap') txn(session, ['closeSession', null, RowFlag.unasked, paths.length], ...deletes);
      else for (const path of paths) seen.add('delete', path, nowMs, `0x${session.toString(16)}`);
    },
    async feed(query: Partial<ActivityQuery> = {}) {
      const page = await reader.page({ from: '0', to: String(1e12), grouped: 'true', ...query });
      expect(matchesSchema(activityPage, JSON.parse(JSON.stringify(page)))).toBe(true);
      return page;
    },
  };
}

function changesIn(entry: ActivityEntry): number {
  if (entry.kind === 'sessionEnd') return entry.removed;
  return entry.kind === 'znode' ? entry.count : Number(entry.kind === 'write');
}

const sum = (entries: readonly ActivityEntry[]): number =>
  entries.reduce((all, each) => all + changesIn(each), 0);
const pathOf = (entry: ActivityEntry) =>
  entry.kind === 'write' ? entry.write.path : 'path' in entry && entry.path;

function left(
  session: string | null,
  what: 'left' | 'unitsDown' | 'noLeader' = 'left',
  more = 0,
): LoggedFacts {
  const [name, text] = [
    { en: 'Solr', zh: 'Solr' },
    { en: what, zh: what },
  ];
  const zookeeper = { state: 'led', failover: null, member: null, forMs: 1, beforeMs: 0 } as const;
  return {
    kind: 'application',
    application: 'solr',
    root: '/solr',
    name,
    what,
    text,
    session,
    how: null,
    more,
    zookeeper,
  };
}

describe.each(SOURCES)('the feed from the %s', (source) => {
  it('lists a steady stream as one row with its rate, and a rare change beside it', async () => {
    const { change, feed, at } = await recording(source);
    for (let n = 0; n < 1_620; n += 1) {
      change(n / 9, 'create', `/tenants/tenant-${n}`);
      if (n % 9 === 0) change(n / 9, 'setData', '/offsets/0');
      if (n === 1_050) change(n / 9, 'setData', '/app/timeout');
    }
    const { entries, counts, accuracy } = await feed();
    expect([counts.writes, accuracy?.writes]).toEqual([1_801, 'exact']);
    expect(entries.map(pathOf)).toEqual(['/app/timeout', '/offsets/0', '/tenants']);
    expect(entries.slice(1)).toMatchObject([
      { count: 180, group: { isPartial: false, perSecond: { all: expect.closeTo(1, 1) } } },
      { count: 1_620, group: { isPartial: false, perSecond: { created: expect.closeTo(9, 1), deleted: 0 } } },
    ]);
    at(240);
    expect((await feed()).entries.at(-1)).toMatchObject({ count: 1_620, group: { perSecond: null } });
  });

  it('accounts for every change, and has an exact total or a lower bound for any path', async () => {
    const shapes = [
      (n: number) => `/a/n${n}`,
      (n: number) => `/a/b/n${n}/value`,
      (n: number) => `/a/queue/item-${String(n).padStart(10, '0')}`,
      (n: number) => `/top${n}/x`,
      (n: number) => `/a/hot${n % 7}`,
    ];
    const burst = fc.record({
      op: fc.constantFrom<Op>('create', 'setData'),
      path: fc.constantFrom(...shapes),
      times: fc.constantFrom(1, 2, 15, 250, 2_000),
      pause: fc.constantFrom(0, 30, 400),
    });
    const filter = fc.constantFrom('/a', '/a/b', '/a/n1', '/a/n240', '/a/queue', '/top230');
    const property = fc.property(fc.array(burst, { maxLength: 4 }), filter, async (bursts, wanted) => {
      const { change, feed } = await recording(source);
      const paths: string[] = [];
      let seconds = 0;
      for (const { op, path, times, pause } of bursts) {
        seconds += pause;
        for (let n = 0; n < times; n += 1, seconds += 0.02)
          change(seconds, op, paths[paths.push(path(n)) - 1] as string);
      }
      const all = await feed();
      expect([all.counts.writes, all.accuracy?.writes]).toEqual([paths.length, 'exact']);
      if (!all.more) expect(sum(all.entries)).toBe(paths.length);
      const { counts, accuracy, entries, unnamed = 0 } = await feed({ path: wanted });
      const matching = paths.filter((path) => `${path}/`.startsWith(`${wanted}/`)).length;
      expect(sum(entries)).toBe(counts.writes);
      expect(accuracy?.writes).toBe(unnamed > 0 ? 'atLeast' : 'exact');
      expect(matching).toBeGreaterThanOrEqual(counts.writes);
      expect(matching).toBeLessThanOrEqual(counts.writes + unnamed);
    });
    await fc.assert(property, { seed: 1, numRuns: runs(15) });
  });

  it('counts ten pages of rows, and lists the newest page', async () => {
    const { change, feed } = await recording(source);
    for (let n = 0; n < 10 * ACTIVITY_PAGE; n += 1) change(n * 30, 'setData', `/config/key${n}`);
    const { entries, counts, more } = await feed();
    expect([entries.length, counts.writes, more]).toEqual([ACTIVITY_PAGE, 10 * ACTIVITY_PAGE, true]);
    expect(pathOf(entries.at(-1) as ActivityEntry)).toBe('/config/key1999');
    expect((await feed({ text: 'KEY1000' })).entries.map(pathOf)).toEqual(['/config/key1000']);
  });

  it('makes one row of an expiry, its znodes and its effects, dated at the removal', async () => {
    const { log, clients, aliases, expire, feed } = await recording(source);
    clients.note(0x52n, '10.2.0.82:4100');
    expire(10, 0x52n, ['/solr/live_nodes/n2', '/locks/settle/lock-0000000041']);
    log.add(left('0x52'), START_MS + 11_000);
    log.add(left('0x52', 'noLeader'), START_MS + 11_000);
    if (source === 'watch') {
      log.add(endLine(['0x52'], 'unknown', START_MS, START_MS + 58_000));
      log.add(endLine(['0x52'], 'expired', START_MS, START_MS + 58_000));
    }
    const row = { kind: 'sessionEnd', atMs: START_MS + 10_000, how: 'expired', removed: 2 };
    const effects = [{ what: 'left' }, { what: 'noLeader' }];
    const filters = [
      { path: '/locks' },
      { client: '10.2.0.82' },
      { session: aliases.of(0x52n) },
      { text: 'n2' },
    ];
    for (const query of [{}, { kind: 'sessions' }, { kind: 'applications' }, ...filters] as const)
      expect((await feed(query)).entries).toMatchObject([{ ...row, effects }]);
    expect((await feed()).counts).toMatchObject({ writes: 2, sessions: 1, applications: 2 });
    expect((await feed({ client: '10.2.0.8' })).entries).toEqual([]);
  });

  it.each([3, 4, 6, 9])('joins each of %i departures in a burst with its session', async (length) => {
    const { log, expire, feed } = await recording(source);
    for (let n = 1; n <= length; n += 1) {
      expire(n * 15, BigInt(n), [`/solr/live_nodes/n${n}`]);
      log.add(left(`0x${n}`));
    }
    const row = { kind: 'sessionEnd', effects: [{ what: 'left', more: 0 }] };
    expect(await feed()).toMatchObject({
      counts: { applications: length },
      entries: Array(length).fill(row),
    });
  });

  it('has one row for each group of sessions that ended together, with their effects', async () => {
    const sizes = fc.array(fc.integer({ min: 1, max: 14 }), { minLength: 1, maxLength: 4 });
    const property = fc.property(sizes, async (groups) => {
      const { log, clients, expire, feed } = await recording(source);
      for (const [group, size] of groups.entries())
        for (let n = 0; n < size; n += 1) {
          const id = BigInt(100 * group + n + 1);
          const session = `0x${id.toString(16)}`;
          clients.note(id, `10.2.0.${group}:${4100 + n}`);
          expire(60 * group + n / 2, id, [`/services/s${n % 2}/${session}`]);
          log.add(left(session));
          if (source === 'watch')
            log.add(endLine([session], n % 3 === 0 ? 'expired' : 'unknown', START_MS, START_MS + 300_000));
        }
      const rows = groups.map((size, group) => ({
        how: source === 'tap' || size === 1 ? 'expired' : 'unknown',
        removed: size,
        effects: { length: size },
        ...(size > 1 && {
          count: size,
          host: `10.2.0.${group}`,
          expired: source === 'tap' ? size : Math.ceil(size / 3),
        }),
      }));
      expect((await feed()).entries).toMatchObject(rows);
    });
    await fc.assert(property, { seed: 1, numRuns: runs(10) });
  });

  it('does not take the deletes of a folder for all if sessions have removed others', async () => {
    const { change, expire, feed } = await recording(source);
    for (let n = 0; n < 30; n += 1) change(1, 'create', `/workers/w${n}`);
    expire(2, 7n, ['/workers/w0', '/workers/w1']);
    for (let n = 2; n < 30; n += 1) change(3, 'delete', `/workers/w${n}`);
    expect((await feed()).entries.at(-1)).toMatchObject({
      group: { total: { deleted: 28 }, isPartial: true },
    });
  });

  it.each([30, 50, 70, 80, 110])(
    'gives a rate that is true of its stated time, %i s after a burst',
    async (seconds) => {
      const { change, feed } = await recording(source);
      const times = [
        ...Array<number>(3_000).fill(0),
        ...Array.from({ length: 8 * seconds }, (_, n) => (n + 1) / 8),
      ];
      for (const [n, time] of times.entries())
        change(time, 'create', `/queue/item-${String(n).padStart(10, '0')}`);
      const { perSecond, rateOverMs = 0 } = ((await feed()).entries[0] as ZnodeEntry).group as ChangeGroup;
      const within = times.filter((time) => time >= seconds - rateOverMs / 1_000);
      expect(perSecond?.all).toBeCloseTo((within.length * 1_000) / rateOverMs);
      if (seconds >= 80) expect(perSecond?.all).toBeCloseTo(8, 0);
    },
  );

  it('counts each departure once when there are too many for a row each', async () => {
    const { log, expire, feed } = await recording(source);
    for (let n = 10; n < 40; n += 1) {
      expire(n, BigInt(`0x${n}`), [`/solr/live_nodes/n${n}`]);
      log.add(left(`0x${n}`));
    }
    expect((await feed()).counts.applications).toBe(30);
  });

  it('counts all znodes of a session that owned ten times as many as are named or recorded', async () => {
    const { expire, feed } = await recording(source);
    expire(
      1,
      7n,
      Array.from({ length: 2_000 }, (_, n) => `/workers/w${n}`),
    );
    const { entries, counts } = await feed();
    expect([sum(entries), counts.writes]).toEqual([2_000, 2_000]);
    expect(entries).toMatchObject([{ kind: 'sessionEnd', removed: 2_000 }]);
    expect(entries.find(({ kind }) => kind === 'sessionEnd')).toHaveProperty('paths.length', 20);
  });
});

it('joins simultaneous removals without a known end only within one top-level znode', async () => {
  const { expire, feed } = await recording('watch');
  expire(1, 99n, ['/locks/a/lock-0000000001']);
  for (let n = 1; n <= 12; n += 1) expire(2 + n / 4, BigInt(n), [`/services/s${n % 4}/n${n}`]);
  expect((await feed()).entries).toMatchObject([
    { how: null, removed: 1 },
    { how: null, count: 12 },
  ]);
});

it('lists a delete once if both the tap and the watch have seen it', async () => {
  const { change, expire, feed, seen } = await recording('tap');
  change(0, 'setData', '/config');
  change(10, 'delete', '/locks/a/lock-0000000001');
  seen.add('delete', '/locks/a/lock-0000000001', START_MS + 10_002, '0x1');
  expire(30, 5n, ['/workers/a']);
  seen.add('delete', '/workers/a', START_MS + 30_002, '0x5');
  expect((await feed()).entries.map(({ kind }) => kind)).toEqual(['write', 'write', 'sessionEnd']);
});

it.each([7, 45, 70])('counts no change twice if the tap begins %i s after the watch', async (tapSeconds) => {
  const { at, txn, seen, feed } = await recording('tap');
  for (let n = 0; n < 400; n += 1) {
    at(n / 5);
    seen.add('setData', '/tick', START_MS + n * 200);
    if (n / 5 >= tapSeconds) txn(1n, ['setData', '/tick']);
  }
  // The first minute is one line of the watch. Of a line that the tap continues, only the first change is certain.
  const count = (tapSeconds > 60 ? 300 : 0) + 1 + (400 - 5 * tapSeconds);
  const { entries, counts, accuracy } = await feed();
  expect(entries).toMatchObject([{ count, firstAtMs: START_MS, group: { isPartial: true } }]);
  expect((entries[0] as ZnodeEntry).group?.perSecond?.all).toBeLessThan(5.1);
  expect([counts.writes, accuracy?.writes]).toEqual([count, 'atLeast']);
});

it('lists the expiry of a session whose znodes are hidden, but not under a path filter', async () => {
  const { aliases, expire, feed } = await recording('tap');
  expire(1, 5n, ['/private/a', '/private/b']);
  for (const query of [{}, { kind: 'sessions' }, { session: aliases.of(5n) }] as const)
    expect((await feed(query)).entries).toMatchObject([
      { kind: 'sessionEnd', how: 'expired', removed: 2, paths: [] },
    ]);
  expect((await feed({ path: '/private' })).entries).toEqual([]);
});

it('does not count unnamed changes of a parent as matches of a path', async () => {
  const { change, feed, reader } = await recording('watch');
  change(0, 'create', '/registry/pay');
  change(0, 'delete', '/registry/pay');
  for (let n = 0; n < 2_000; n += 1) change(1, 'create', `/registry/n${n}`);
  const query = { from: '0', to: String(1e12), path: '/registry/pay' };
  expect(await feed(query)).toMatchObject({ counts: { writes: 2 }, accuracy: { writes: 'atLeast' } });
  expect((await reader.page({ ...query, seen: 'true' })).counts.writes).toBe(2);
});

it('marks the total as an estimate if the range cuts a line, and as a lower bound after a gap', async () => {
  const { change, feed, log } = await recording('watch');
  for (let n = 0; n <= 50; n += 1) change(n, 'setData', '/busy');
  expect(await feed({ from: String(START_MS + 25_000) })).toMatchObject({ accuracy: { writes: 'about' } });
  log.add({ kind: 'watching', pausedMs: START_MS + 10_000 }, START_MS + 12_000);
  expect(await feed()).toMatchObject({
    accuracy: { writes: 'atLeast' },
    entries: [{ kind: 'gap' }, { group: { isPartial: true, isRatePartial: true } }],
  });
});

it.each([
  [null, null],
  ['unknown', 'unknown'],
] as const)('claims no cause for a removal if the session is logged as %s', async (logged, how) => {
  const { expire, feed, log } = await recording('watch');
  expire(1, 5n, ['/registry/a']);
  if (logged !== null) log.add(endLine(['0x5'], logged, START_MS, START_MS + 9_000));
  expect((await feed()).entries).toMatchObject([{ kind: 'sessionEnd', how, client: { session: '0x5' } }]);
});

it.each([
  [0, 'expired'],
  [10, 'expired'],
  [15, null],
  [200, null],
] as const)('gives a removal at 10 s of a session last seen at %i s the cause %s', async (seen, how) => {
  const { expire, feed, log } = await recording('watch');
  expire(10, 5n, ['/registry/a']);
  log.add(endLine(['0x5'], 'expired', START_MS + seen * 1_000, START_MS + 240_000));
  const { entries } = await feed();
  expect(entries[0]).toMatchObject({ kind: 'sessionEnd', how });
  expect(entries).toHaveLength(how === null ? 2 : 1);
});

it('attributes no new leader or moved unit to a session by timing', async () => {
  const { expire, feed, log } = await recording('watch');
  expire(1, 1n, ['/election/z-0000000001']);
  log.add(left('0x1'));
  log.add(left(null, 'unitsDown'));
  log.add({ kind: 'highlight', facts: { what: 'roleTaken', path: '/election', name: 'b', how: null } });
  const { entries } = await feed();
  expect(entries.filter(({ kind }) => kind === 'sessionEnd')).toMatchObject([
    { effects: [{ what: 'left' }] },
  ]);
  expect(entries).toHaveLength(3);
});

it('counts all sessions of a mass end in one row, beside the count of the leader', async () => {
  const { expire, feed, log, clients } = await recording('watch');
  const ids = Array.from({ length: 2_000 }, (_, n) => BigInt(n + 1));
  for (const id of ids) {
    clients.note(id, `10.2.0.9:${id}`);
    expire(10, id, [`/workers/w${id}`]);
  }
  const sessions = ids.map((id) => `0x${id.toString(16)}`);
  log.add(endLine(sessions, 'unknown', START_MS, START_MS + 15_000));
  log.add({ kind: 'expiries', id: 'a', fromMs: START_MS, atMs: START_MS + 24_000, count: 2_000 });
  // Until the next poll, the count may be about sessions that ended later.
  expect((await feed()).entries.map(({ kind }) => kind)).toContain('expiries');
  log.add({ kind: 'coverage', sinceMs: START_MS, atMs: START_MS + 30_000, longestTimeoutMs: null });
  const { entries, counts } = await feed();
  expect(entries.filter(({ kind }) => kind === 'sessionEnd')).toMatchObject([
    { how: 'unknown', count: 2_000, leaderCount: 2_000, host: '10.2.0.9', atMs: START_MS + 10_000 },
  ]);
  expect([sum(entries), counts.writes, counts.sessions]).toEqual([2_000, 2_000, 2_000]);
});

it.each([
  ['another row may have it', 3, {}, 3, []],
  ['it exceeds the row', 0, {}, 8, [START_MS + 30_000]],
  ['the other row was gone before its deadline', 3, { evidence: ['dump'] }, 3, [START_MS + 30_000]],
] as const)("gives the leader's count to at most one row if %s", async (_, others, facts, count, rows) => {
  const { feed, log } = await recording('watch');
  const ended = (ids: number[], seconds: number, more: object) => {
    const sessions = ids.map((id) => `0x${id}`);
    const clients = [{ host: null, timeoutMs: 10_000, ephemerals: 0, sessions }];
    const line = endLine(sessions, 'unknown', START_MS, START_MS + 1_000 * seconds);
    log.add({ ...line, clients, evidence: ['dump', 'deadline'], ...more } as LoggedFacts);
  };
  if (others > 0) ended([4, 5, 6], 5, facts);
  ended([1, 2, 3], 30, {});
  log.add({ kind: 'expiries', id: 'a', fromMs: START_MS, atMs: START_MS + 24_000, count });
  const ends = (await feed({ kind: 'sessions' })).entries.filter((each) => each.kind === 'sessionEnd');
  expect(ends).toHaveLength(others > 0 ? 2 : 1);
  expect(ends.filter(({ leaderCount }) => leaderCount).map(({ atMs }) => atMs)).toEqual(rows);
});

describe('waves of session ends without the tap', () => {
  const idsOf = (wave: number, size: number): bigint[] =>
    Array.from({ length: size }, (_, n) => BigInt(wave * 100_000 + n + 1));
  const polled = (ids: readonly bigint[], fromSeconds: number, seconds: number): LoggedFacts =>
    endLine(
      ids.map((id) => `0x${id.toString(16)}`),
      'unknown',
      START_MS + 1_000 * fromSeconds,
      START_MS + 1_000 * seconds,
    );
  const counted = (fromSeconds: number, seconds: number, count: number): LoggedFacts => ({
    ...{ kind: 'expiries', id: `c${seconds}`, count },
    ...{ fromMs: START_MS + 1_000 * fromSeconds, atMs: START_MS + 1_000 * seconds },
  });
  const readUntil = (seconds: number): LoggedFacts => ({
    ...{ kind: 'coverage', sinceMs: 0, longestTimeoutMs: null },
    atMs: START_MS + 1_000 * seconds,
  });

  it('dates each wave by its removals, however late one poll finds them all', async () => {
    const size = fc.integer({ min: 10, max: 700 });
    const property = fc.property(size, size, fc.integer({ min: 8, max: 70 }), async (a, b, pause) => {
      const { expire, feed, log } = await recording('watch');
      const waves = [idsOf(0, a), idsOf(1, b)];
      for (const [wave, ids] of waves.entries())
        for (const id of ids) expire(5 + wave * pause, id, [`/workers/w${id}`]);
      log.add(polled(waves.flat(), 0, 200));
      log.add(counted(4 + pause, 9 + pause, b));
      log.add(readUntil(200));
      const { entries, counts } = await feed();
      expect(entries).toMatchObject([
        { atMs: START_MS + 5_000, count: a, removed: a },
        { atMs: START_MS + 1_000 * (5 + pause), count: b, removed: b, leaderCount: b },
      ]);
      expect(entries.filter((each) => 'isAtLeast' in each || 'endedAfterMs' in each)).toEqual([]);
      expect([counts.sessions, counts.writes]).toEqual([a + b, a + b]);
    });
    await fc.assert(property, { seed: 1, numRuns: runs(10) });
  });

  it('marks a count as a lower bound until polling has shown the whole wave', async () => {
    const { expire, feed, log } = await recording('watch');
    const ids = idsOf(0, 1_000);
    const rows = async () => (await feed({ kind: 'sessions' })).entries;
    for (const id of ids.slice(0, 200)) expire(10, id, [`/workers/w${id}`]);
    log.add(polled(ids.slice(0, 200), 0, 11));
    log.add(readUntil(11));
    expect(await rows()).toMatchObject([{ count: 200, isAtLeast: true }]);
    for (const id of ids.slice(200)) expire(12, id, [`/workers/w${id}`]);
    expect(await rows()).toMatchObject([{ count: 200, removed: 1_000, isAtLeast: true }]);
    log.add(polled(ids.slice(200), 11, 70));
    log.add(readUntil(70));
    expect(await rows()).toMatchObject([{ count: 1_000 }]);
    expect((await rows())[0]).not.toHaveProperty('isAtLeast');
  });

  it.each(['the leader counted more', 'more znodes were deleted'])('marks a count if %s', async (sign) => {
    const { expire, change, feed, log } = await recording('watch');
    const ids = idsOf(0, 16);
    for (const id of ids) expire(10, id, [`/workers/w${id}`]);
    if (sign === 'the leader counted more') log.add(counted(5, 15, 300));
    else for (let n = 0; n < 284; n += 1) change(10, 'delete', `/workers/unread${n}`);
    log.add(polled(ids, 0, 60));
    expect((await feed({ kind: 'sessions' })).entries).toMatchObject([{ count: 16, isAtLeast: true }]);
  });

  it("lists the leader's count if no session is known, unless the session was Vivarium's own", async () => {
    const { feed, log } = await recording('watch');
    log.add(counted(5, 15, 1));
    expect((await feed()).entries).toMatchObject([{ kind: 'expiries', count: 1 }]);
    log.add({ ...polled([], 20, 20), isOwn: true, lostId: null, count: 1, clients: [] } as LoggedFacts);
    expect((await feed()).entries).toMatchObject([{ kind: 'expiries', count: 1 }]);
    log.add({ ...polled([], 3, 3), isOwn: true, lostId: null, count: 1, clients: [] } as LoggedFacts);
    expect((await feed()).entries).toEqual([]);
  });

  it('keeps apart the waves that different polls last saw', async () => {
    const { feed, log } = await recording('watch');
    log.add(polled(idsOf(0, 300), 0, 200));
    log.add(polled(idsOf(1, 300), 60, 200));
    expect((await feed()).entries).toMatchObject([
      { count: 300, endedAfterMs: START_MS },
      { count: 300, endedAfterMs: START_MS + 60_000 },
    ]);
  });
});

it('keeps an unexplained removal out of the row of a mass removal in another folder', async () => {
  const { expire, feed } = await recording('watch');
  expire(1, 99n, ['/svc/a/n0']);
  for (let id = 1n; id <= 20n; id += 1n) expire(8, id, [`/svc/b/n${id}`]);
  const rows = (await feed()).entries.filter((entry) => entry.kind === 'sessionEnd');
  expect(rows.map(({ removed }) => removed)).toEqual([1, 20]);
});

it.each([
  [20, /\(and 19 similar\)/],
  [3 * ACTIVITY_PAGE, /\(and at least [\d,]+ similar\)/],
])('marks a burst of %i among the latest events only if its start is cut off', async (changes, text) => {
  const { log, reader } = await recording('watch');
  for (let n = 0; n < changes; n += 1) log.add(left(null));
  const { entries } = await reader.latest({ level: 'important' });
  expect(entries).toMatchObject([{ text: { en: expect.stringMatching(text) } }]);
});

it('lists two sessions of different hosts separately, however close their ends', async () => {
  const { expire, feed, clients } = await recording('tap');
  for (const id of [1n, 2n]) {
    clients.note(id, `10.2.0.${id}:4000`);
    expire(Number(id), id, [`/workers/w${id}`]);
  }
  expect((await feed()).entries).toHaveLength(2);
});

it.each(SOURCES)('joins the handover of a lock with the expiry of its holder (%s)', async (source) => {
  const { expire, feed, log } = await recording(source);
  const formerPath = '/locks/a/lock-0000000001';
  expire(1, 1n, [formerPath]);
  expire(14, 3n, ['/locks/a/lock-0000000003']);
  const facts = { what: 'lockTaken', path: '/locks/a', name: 'w82', formerPath } as const;
  log.add({ kind: 'highlight', facts });
  const rows = (await feed()).entries.filter((entry) => entry.kind === 'sessionEnd');
  expect(rows).toMatchObject([{ effects: [{ facts }] }, { effects: [] }]);
});

it('counts every write of the tap when ten times as many lines as it keeps are in range', async () => {
  const { change, feed } = await recording('tap');
  const writes = 500_000;
  // Each znode is written at most nine times in a window, so every write has its own line.
  for (let n = 0; n < writes; n += 1) change(n / 20, 'setData', `/app/n${n % 150}`);
  expect(await feed()).toMatchObject({ counts: { writes }, more: true });
});

it('lists the releases of a busy lock as changes, not as lost sessions', async () => {
  const { expire, feed } = await recording('watch');
  for (let n = 1; n <= 100; n += 1)
    expire(n * 5, BigInt(n), [`/locks/a/lock-${String(n).padStart(10, '0')}`]);
  expect(await feed()).toMatchObject({
    counts: { sessions: 0 },
    entries: [{ path: '/locks/a', count: 100 }],
  });
});

it('counts the changes of applications that have no entry of their own', async () => {
  const { feed, log } = await recording('watch');
  for (let n = 0; n < 50; n += 1) log.add(left(null, 'left', n === 49 ? 450 : 0));
  expect(await feed()).toMatchObject({ counts: { applications: 500 }, entries: [{ more: 499 }] });
});

it('counts the writes of a job, and marks the total if there are more than are kept', {
  timeout: 120_000,
}, async () => {
  const { dir, feed } = await recording('watch');
  const write = {
    at: new Date(START_MS).toISOString(),
    kind: 'write',
    op: 'delete',
    path: '/a',
    job: 'j',
    ensemble: 'here',
  };
  const append = (from: number, length: number) =>
    appendFile(
      join(dir, 'audit.jsonl'),
      Array.from({ length }, (_, n) => `${JSON.stringify({ ...write, seq: from + n })}\n`).join(''),
    );
  await append(1, 1_204);
  expect(await feed()).toMatchObject({ counts: { writes: 1_204 }, accuracy: { writes: 'exact' } });
  await append(1_205, 200_000);
  expect(await feed()).toMatchObject({ counts: { writes: 20_000 }, accuracy: { writes: 'atLeast' } });
});

it('counts ten times as many serious writes and clients as the tap lists', { timeout: 30_000 }, async () => {
  const { txn, at, feed, reader } = await recording('tap');
  for (let n = 0; n < 40_000; n += 1) {
    at(n);
    txn(BigInt((n % 10_000) + 1), ['setACL', '/a']);
  }
  expect(await feed()).toMatchObject({ counts: { writes: 40_000 }, more: true });
  expect((await reader.groups({ from: '0', to: '99999' })).groups).toMatchObject([
    { writes: 40_000, clients: 10_000 },
  ]);
});

describe('the owner of a deleted znode', () => {
  const lookup = (readAtMs = 10) => {
    const stat = { ephemeralOwner: 5n, ctime: 0 } as Stat;
    return new EphemeralOwnerLookup({
      lastStat: (path) => (path === '/read' ? { stat, readAtMs } : undefined),
    });
  };

  it('comes from a stat only once, and only if no change can have been missed since', () => {
    const owners = lookup();
    expect([owners.deleted('/read', 0, 20), owners.deleted('/read', 0, 30)]).toEqual(['0x5', undefined]);
    expect(lookup().deleted('/read', 15, 20)).toBeUndefined();
  });

  it('comes from dump, unless the znode was created again since', () => {
    const owners = lookup();
    owners.noteDumps([{ atMs: 10, list: { ephemerals: new Map([[6n, ['/a', '/b']]]) } }]);
    owners.created('/b');
    expect([owners.deleted('/a', 0, 20), owners.deleted('/b', 0, 20)]).toEqual(['0x6', undefined]);
  });
});

describe('the latest events', () => {
  /** Fills the log, and returns a function that counts how often a call reads the time of an event. */
  async function filled(events: number) {
    // The log's timer writes the events to its file, which would count as reading them.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const { log, reader } = await recording('watch');
    for (let n = 0; n < events; n += 3) {
      log.add(left(null), n * 1_000);
      log.add(
        { kind: 'highlight', facts: { what: 'left', path: `/group${n % 5}`, name: `n${n}` } },
        n * 1_000,
      );
      const times = { firstAtMs: n * 1_000, atMs: n * 1_000 };
      log.add({
        kind: 'znode',
        op: 'setData',
        path: `/n${n}`,
        isBelow: false,
        count: 1,
        level: 'important',
        ...times,
      });
    }
    let reads = 0;
    for (const event of log.events) {
      const { atMs } = event;
      const get = () => {
        reads += 1;
        return atMs;
      };
      Object.defineProperty(event, 'atMs', { get });
    }
    const latest = async () => {
      reads = 0;
      const result = await reader.latest({ level: 'important' });
      return { result, reads };
    };
    await latest();
    return { log, latest };
  }

  it('reads no more events from a full log than from a tenth of it', { timeout: 30_000 }, async () => {
    const work: number[] = [];
    for (const events of [3_000, 30_000]) {
      const { log, latest } = await filled(events);
      log.add({ kind: 'notice', facts: { what: 'quorumLost' } }, 1e9);
      const { result, reads } = await latest();
      expect(result).toMatchObject({ more: true, entries: { 0: { facts: { what: 'quorumLost' } } } });
      work.push(reads);
    }
    expect(work[0]).toBeGreaterThan(0);
    expect(work[1]).toBeLessThanOrEqual(1.1 * (work[0] as number));
  });

  it('shares the result between viewers until something changes', async () => {
    const { latest } = await filled(3_000);
    const [first, second] = [await latest(), await latest()];
    expect(second.result).toBe(first.result);
    expect(second.reads).toBe(0);
  });

  it('keeps an old outage in view during a flood of other events', async () => {
    const { log, reader } = await recording('watch');
    log.add({ kind: 'notice', facts: { what: 'quorumLost' } }, 1);
    for (let n = 0; n < 4_000; n += 1) log.add(left(null, 'unitsDown'), 2 + n);
    const { entries, more } = await reader.latest({ level: 'important' });
    expect([entries.map(({ kind }) => kind), more]).toEqual([['application', 'event'], true]);
  });
});
