// @module-tag ci

import { appendFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ActivityEntry, ActivityQuery } from '@vivarium/contract';
import { type IndexedOpName, type ReplicaReader, RowFlag, TxnIndex } from '@vivarium/observe';
import { DAY_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outageOf } from '../../../../../../packages/timeline/test/outage-records.ts';
import { ActivityReader } from '../../../../src/history/activity/format/feed/activity-reader.ts';
import { ClientRegistry } from '../../../../src/history/activity/store/client-registry.ts';
import { EventLog } from '../../../../src/history/activity/store/event-log.ts';
import { PersonActions } from '../../../../src/history/activity/store/person-actions.ts';
import { AuditLog } from '../../../../src/storage/audit/audit-log.ts';
import { SessionAliases } from '../../../../src/storage/session-aliases.ts';
import { endLine } from '../session-end-line.ts';

const OWN = 9n;

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'vivarium-activity-'));
});
afterEach(async () => {
  for (const store of stores.splice(0)) await store.close();
  await rm(directory, { recursive: true });
});
const stores: (EventLog | TxnIndex)[] = [];

/** Creates an `ActivityReader` for an ensemble in which `/secret` cannot be listed. */
async function opened({ hasTap = true, brokers = [] as readonly bigint[] } = {}) {
  const onFault = (cause: string) => expect.fail(cause);
  const wallMs = () => 3 * DAY_MS;
  const log = await EventLog.open(directory, wallMs);
  stores.push(log);
  const index = await TxnIndex.open({ directory: join(directory, 'index'), wallMs, onFault });
  stores.push(index);
  const aliases = await SessionAliases.open(join(directory, 'alias.key'));
  const isOwn = (id: bigint) => id === OWN;
  const clientOf = (alias: string) =>
    brokers.some((id) => aliases.of(id) === alias)
      ? ({ role: 'broker', name: '3', certainty: 'certain' } as const)
      : null;
  const clients = new ClientRegistry({
    log,
    aliases,
    applications: { clientOf, continueWith: () => {} },
    isOwn,
  });
  const maySee = (path: string) => !path.startsWith('/secret/');
  const reader = new ActivityReader({
    index,
    log,
    clients,
    aliases,
    actions: new PersonActions(
      (await AuditLog.open(join(directory, 'audit.jsonl'), wallMs)).of('here'),
      wallMs,
    ),
    nameOf: (member) => `zk-${member}`,
    newest: () => (hasTap ? null : { atMs: 95_000, zxid: 365 }),
    replica: () => (hasTap ? ({ maySee } as ReplicaReader) : null),
  });
  let zxid = 0;
  const write = (
    atMs: number,
    session: bigint,
    op: IndexedOpName,
    path: string | null,
    flags = 0,
    note = 0,
  ) => {
    zxid += 1;
    index.add(zxid, atMs, session, [{ op, path, flags, note }]);
  };
  const listed = async (query: Partial<ActivityQuery> = {}) => {
    const page = await reader.page({ from: '0', to: String(3 * DAY_MS), ...query });
    return { ...page, lines: page.entries.map(lineOf) };
  };
  return { log, aliases, clients, reader, write, listed };
}

function lineOf(entry: ActivityEntry): string {
  switch (entry.kind) {
    case 'znode':
    case 'gap':
    case 'sessionEnd':
    case 'expiries':
      return entry.kind;
    case 'fold':
      return `${entry.writes} writes of ${entry.clients}`;
    case 'write':
      return `${entry.write.op} ${entry.write.path} ${entry.reason}`;
    case 'event':
      return entry.facts.what;
    case 'alert':
      return entry.alert.rule;
    case 'application':
      return entry.text.en;
    case 'unseen':
      return `${entry.writes} unseen`;
  }
}

describe('the activity of a time range', () => {
  it.each([0, 70_000])(
    'names the first delete of a subtree, with %i writes of others in between',
    async (others) => {
      const { write, listed } = await opened();
      write(1_000, 1n, 'delete', '/unrelated');
      write(2_000, 1n, 'delete', '/app/old/a/1');
      for (let index = 0; index < others; index += 1) write(2_001, 2n, 'setData', '/busy');
      write(2_002, 2n, 'delete', '/busy');
      write(2_003, 1n, 'delete', '/app/old/lock', RowFlag.ephemeral);
      write(2_004, 1n, 'delete', '/app/old/a');
      write(2_005, 1n, 'delete', '/app/old');
      // The time range starts after the first delete.
      const { entries } = await listed({ from: '2005' });
      expect(entries).toMatchObject([
        { write: { path: '/app/old', removed: 2, first: { zxid: '0x2', atMs: 2_000 } } },
      ]);
    },
  );

  it('folds ordinary writes, and lists what matters between them', async () => {
    const { log, write, listed } = await opened();
    write(1_000, 1n, 'create', '/a');
    write(1_001, 2n, 'setData', '/a');
    write(20_000, 2n, 'setACL', '/a');
    log.add({ kind: 'notice', facts: { what: 'quorumLost' } }, 25_000);
    const alert = {
      rule: 'no-leader',
      about: null,
      value: null,
      level: 'now',
      text: { en: 'A', zh: 'A' },
      sinceMs: 25_000,
      endedMs: null,
    } as const;
    log.add({ kind: 'alert', alert }, 26_000);
    write(30_000, 1n, 'delete', '/a/b');
    write(30_001, 1n, 'delete', '/a');
    write(40_000, 3n, 'closeSession', null, RowFlag.unasked, 1);
    write(50_000, 1n, 'create', '/c');
    const { lines, counts } = await listed();
    expect(lines).toEqual([
      '2 writes of 2',
      'setACL /a serious',
      'quorumLost',
      'no-leader',
      'delete /a serious',
      'closeSession null serious',
      '1 writes of 1',
    ]);
    expect(counts).toEqual({ writes: 6, sessions: 1, members: 0, elections: 1, alerts: 1, applications: 0 });
  });

  it('counts frequent similar entries instead of listing each', async () => {
    const { write, listed } = await opened();
    for (let index = 0; index < 30; index += 1)
      write(index * 60_000, BigInt(index + 1), 'setACL', `/a/n${index}`);
    const { entries } = await listed();
    expect(entries).toMatchObject([{ kind: 'write', more: 29, lastAtMs: 29 * 60_000 }]);
  });

  it('lists the lost session of a broker beside those of many other clients', async () => {
    const { write, listed } = await opened({ brokers: [3n] });
    for (let id = 1; id <= 9; id++) write(id * 10_000, BigInt(id), 'closeSession', null, RowFlag.unasked, 1);
    const { entries } = await listed();
    expect(
      entries.map((entry) => entry.kind === 'write' && [entry.write.client.role?.role, entry.more]),
    ).toEqual([
      [undefined, 6],
      ['broker', 0],
    ]);
  });

  it('has one entry for an outage, and no extra one if a listed action caused it', async () => {
    const { log, write, listed } = await opened();
    const down = (...facts: Parameters<typeof outageOf>) =>
      log.add({ kind: 'outage', outage: outageOf(...facts) });
    const action = { kind: 'control', op: 'restart', members: [3], who: 'ada', from: '', ensemble: 'here' };
    const line = JSON.stringify({ ...action, seq: 1, at: new Date(300_000).toISOString() });
    await appendFile(join(directory, 'audit.jsonl'), `${line}\n`);
    down('zk-1', 10_000, 14_000);
    write(10_500, 1n, 'create', '/a');
    down('zk-2', 11_000, 200_000);
    write(12_000, 1n, 'create', '/b');
    down('zk-3', 300_050, 302_000, { reason: { code: 'restarted' } });
    const { entries, lines } = await listed();
    expect(lines).toEqual(['memberDown', 'memberDown', '2 writes of 1', 'controlled']);
    expect(entries[0]).toMatchObject({ facts: { name: 'zk-1', awayMs: 4_000 } });
    expect(entries[1]).toMatchObject({ facts: { awayMs: 189_000 }, steps: [{ atMs: 200_000 }] });
  });

  it('says who made a write in Vivarium, and not for the same write of others', async () => {
    const { write, listed } = await opened();
    const line = { seq: 1, at: new Date(5_000).toISOString(), kind: 'write', op: 'setData', path: '/a' };
    const text = JSON.stringify({ ...line, who: 'ada', from: '', ensemble: 'here' });
    await appendFile(join(directory, 'audit.jsonl'), `${text}\n`);
    write(4_000, 1n, 'create', '/a');
    write(5_010, OWN, 'setData', '/a');
    write(8_000, 2n, 'setData', '/a');
    const { entries } = await listed();
    expect(entries).toMatchObject([
      { kind: 'fold', writes: 1 },
      { kind: 'write', reason: 'person', write: { who: 'ada', path: '/a' } },
      { kind: 'fold', writes: 1 },
    ]);
    expect((await listed({ who: 'ada' })).lines).toEqual(['setData /a person']);
  });

  it('lists the first write of a client below a path in 24 hours, if the day before is recorded', async () => {
    const { clients, write, listed } = await opened();
    clients.note(1n, '10.0.0.1:1000');
    clients.note(2n, '10.0.0.1:2000');
    clients.note(3n, '10.0.0.3:3000');
    write(0, 1n, 'setData', '/a/x');
    write(DAY_MS, 2n, 'setData', '/a/x');
    write(DAY_MS + 60_000, 3n, 'setData', '/a/x');
    expect((await listed()).lines).toEqual(['2 writes of 2', 'setData /a/x first']);
  });

  it('expands the entries that match a path, a session or an address', async () => {
    const { aliases, clients, write, listed } = await opened();
    clients.note(1n, '10.0.0.1:1000');
    clients.note(2n, '10.0.0.12:1000');
    write(1_000, 1n, 'create', '/a');
    write(2_000, 2n, 'create', '/a/b');
    write(3_000, 2n, 'create', '/ab');
    expect((await listed({ path: '/a' })).lines).toEqual(['create /a filter', 'create /a/b filter']);
    expect((await listed({ session: aliases.of(2n) })).lines).toEqual([
      'create /a/b filter',
      'create /ab filter',
    ]);
    for (const client of ['10.0.0.1', '10.0.0.1:1000'])
      expect((await listed({ client })).lines).toEqual(['create /a filter']);
    expect((await listed({ client: '10.0.0.' })).lines).toHaveLength(3);
    write(4_000, 2n, 'delete', '/a/b');
    write(4_001, 2n, 'delete', '/a');
    expect((await listed({ path: '/a/b' })).lines.at(-1)).toBe('delete /a/b filter');
    expect((await listed({ session: aliases.of(2n) })).lines.slice(2)).toEqual(['delete /a serious']);
  });

  it('names no znode that the connection may not see', async () => {
    const { reader, write, listed } = await opened();
    write(1_000, 1n, 'setACL', '/secret/name');
    write(2_000, 1n, 'setACL', '/gone/name', RowFlag.hidden);
    expect((await listed()).lines).toEqual(['setACL null serious', 'setACL null serious']);
    expect((await listed({ path: '/secret/name' })).lines).toEqual([]);
    expect((await listed({ path: '/gone' })).lines).toEqual([]);
    expect((await reader.groups({ from: '0', to: '9' })).groups).toMatchObject([{ path: null, writes: 2 }]);
  });

  it('estimates writes by transaction ids if no transactions are observed', async () => {
    const { log, listed } = await opened({ hasTap: false });
    log.add({ kind: 'zxid', zxid: 100 }, 1_000);
    log.add({ kind: 'zxid', zxid: 350 }, 60_000);
    log.add({ kind: 'notice', facts: { what: 'quorumLost' } }, 70_000);
    log.add(endLine(['0x5'], 'unknown', 60_000, 71_000));
    log.add(endLine(['0x6'], 'expired', 60_000, 72_000));
    log.add({ kind: 'zxid', zxid: 360 }, 90_000);
    const { lines, writesBy } = await listed();
    expect(writesBy).toBe('count');
    expect(lines).toEqual(['250 writes of 0', 'quorumLost', 'closeSession null serious', '15 writes of 0']);
    expect((await listed({ kind: 'sessions' })).lines).toHaveLength(2);
  });
});

it('opens a fold into groups by path and operation, and a group into writes', async () => {
  const { reader, write } = await opened();
  for (let index = 0; index < 300; index += 1) write(index, BigInt(index % 3), 'create', `/locks/l${index}`);
  for (let index = 0; index < 20; index += 1) write(1_000 + index, 7n, 'setData', '/offsets');
  const rows = { from: '0', to: '999' };
  const { groups } = await reader.groups(rows);
  expect(groups).toMatchObject([
    { path: '/locks', op: 'create', writes: 300, clients: 3, client: null },
    { path: '/offsets', op: 'setData', writes: 20, clients: 1 },
  ]);
  const first = await reader.writes({ ...rows, path: '/locks', op: 'create' });
  expect([first.writes.length, first.more]).toEqual([200, true]);
  const rest = await reader.writes({ ...rows, from: '200', path: '/locks', op: 'create' });
  expect(rest.writes.map(({ path }) => path).at(-1)).toBe('/locks/l299');
});

it('keeps the address with the port if another source names only the host', async () => {
  const { clients } = await opened();
  clients.note(1n, '10.0.0.1');
  expect(clients.addressOf(1n)).toBe('10.0.0.1');
  clients.note(1n, '10.0.0.1:1000');
  clients.note(1n, '10.0.0.1');
  expect(clients.addressOf(1n)).toBe('10.0.0.1:1000');
  clients.note(1n, '10.0.0.2');
  expect(clients.addressOf(1n)).toBe('10.0.0.2');
});

describe('the log of events', () => {
  it('keeps important events when there are very many clients', async () => {
    const { log, clients } = await opened();
    log.add({ kind: 'notice', facts: { what: 'clockSetBack', byMs: 9_000 } }, 3 * DAY_MS);
    for (let id = 1; id <= 140_000; id++) clients.note(BigInt(id), `10.0.0.1:${id}`);
    await log.close();
    const again = await opened();
    expect(again.log.events.filter(({ kind }) => kind === 'notice')).toHaveLength(1);
    expect(again.clients.addressOf(140_000n)).toBe('10.0.0.1:140000');
    expect(again.clients.addressOf(1n)).toBeNull();
  });

  it('survives a restart, a damaged line and lines of a later version', async () => {
    const first = await opened();
    first.clients.note(5n, '10.0.0.5:1');
    first.log.add({ kind: 'notice', facts: { what: 'clockSetBack', byMs: 9_000 } }, DAY_MS);
    await first.log.close();
    await appendFile(
      join(directory, 'events.jsonl'),
      `{"v":4,"atMs":${DAY_MS},"kind":"notice"}\n{"v":1,"atMs":`,
    );
    const second = await opened();
    second.log.add({ kind: 'notice', facts: { what: 'clockSetBack', byMs: 9_000 } }, 2 * DAY_MS);
    await second.log.close();
    const third = await opened();
    expect(third.log.events.filter(({ kind }) => kind === 'notice')).toHaveLength(2);
    expect(third.clients.addressOf(5n)).toBe('10.0.0.5:1');
  });
});
