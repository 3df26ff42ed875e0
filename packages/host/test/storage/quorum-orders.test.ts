import fs from 'node:fs';
import path from 'node:path';
import { type QuorumDiskOrder, zxidOfEntry } from '@vivarium/engine';
import { makeZxid, type Zxid } from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import type { DiskResult } from '../../src/storage/log-store.ts';
import {
  dataFiles,
  entryOf,
  folderOf,
  range,
  Session,
  temporaryDirectory,
  zxidsIn,
} from './storage-fixture.ts';

type Report<T extends DiskResult['type']> = Extract<DiskResult, { readonly type: T }>;

const PLENTY = 1 << 24;
let tickets = 0;

async function carriedOut<T extends DiskResult['type']>(
  session: Session,
  type: T,
  order: QuorumDiskOrder,
): Promise<Report<T>> {
  session.outbox.diskOrders.push(order);
  session.execute();
  const isIt = (report: DiskResult) =>
    report.type === type && 'ticket' in report && report.ticket === order.ticket;
  return (await session.reports.until(isIt)) as Report<T>;
}

async function history(session: Session, zxid: number, bytesMax = PLENTY): Promise<number[]> {
  const order = { type: 'readLog', ticket: ++tickets, zxid: zxid as Zxid, bytesMax } as const;
  const { entries } = await carriedOut(session, 'logRead', order);
  for (const each of entries) expect(zxidOfEntry(each.entry)).toBe(each.zxid);
  return entries.map((each) => each.zxid);
}

function truncate(session: Session, zxid: number): Promise<Report<'logTruncated'>> {
  const order = { type: 'truncate', ticket: ++tickets, zxid: zxid as Zxid } as const;
  return carriedOut(session, 'logTruncated', order);
}

function store(session: Session, name: 'accepted' | 'current', epoch: number) {
  return carriedOut(session, 'epochStored', { type: 'storeEpoch', ticket: ++tickets, name, epoch });
}

const open = (directory: string) => Session.open(directory, { hasEpochs: true });

describe('storing an epoch', () => {
  test('is reported when it and everything ordered before are durable', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(5, 100_000);
    await store(session, 'accepted', 3);
    expect(session.reports.all.map((report) => report.type)).toEqual(['flushed', 'epochStored']);
    expect(fs.readFileSync(path.join(folderOf(directory), 'acceptedEpoch'), 'utf8')).toBe('3');
    await session.storage.close();
  });

  test('is announced in currentEpoch.tmp before the log contains the first transaction of the epoch', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(1).execute();
    await session.flushed();
    expect(fs.readdirSync(folderOf(directory))).not.toContain('currentEpoch.tmp');
    session.zxid = makeZxid(2, 0);
    session.append(1).execute();
    const voucher = path.join(folderOf(directory), 'currentEpoch.tmp');
    await session.flushed();
    expect(fs.readFileSync(voucher, 'utf8')).toBe('2');
    await store(session, 'accepted', 2);
    await store(session, 'current', 2);
    expect(fs.existsSync(voucher)).toBe(false);
    await session.storage.close();
    const again = await open(directory);
    expect(again.storage.epochs).toEqual({ accepted: 2, current: 2 });
    await again.storage.close();
  });
});

describe('truncating the log', () => {
  test('removes all later entries, files and snapshots, and continues in a new file', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    for (let i = 0; i < 4; i++) session.append(5).execute().roll();
    await session.flushed();
    fs.copyFileSync(
      path.join(folderOf(directory), 'snapshot.0'),
      path.join(folderOf(directory), 'snapshot.11'),
    );
    const { recovered } = await truncate(session, 8);
    expect(recovered.lastZxid).toBe(8);
    // A new tree has five nodes, and each of the eight transactions creates one more.
    expect(recovered.tree.nodeCount).toBe(5 + 8);
    expect(dataFiles(directory)).toEqual(['log.1', 'log.6', 'snapshot.0']);
    expect(zxidsIn(path.join(folderOf(directory), 'log.6'))).toEqual([6, 7, 8]);
    session.zxid = 8;
    session.append(2).execute();
    await session.flushed();
    await session.storage.close();
    expect(dataFiles(directory)).toEqual(['log.1', 'log.6', 'log.9', 'snapshot.0']);
    const again = await open(directory);
    expect(again.storage.recovered.lastZxid).toBe(10);
    await again.storage.close();
  });

  test('removes logs that begin later', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(3).execute();
    await session.flushed();
    expect((await truncate(session, 0)).recovered.lastZxid).toBe(0);
    expect(dataFiles(directory)).toEqual(['snapshot.0']);
    await session.storage.close();
  });

  test('to the beginning of an epoch, which no log contains, keeps everything before its first transaction', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(3).execute();
    session.zxid = makeZxid(2, 0);
    session.append(2).execute();
    await session.flushed();
    expect((await truncate(session, makeZxid(2, 0))).recovered.lastZxid).toBe(3);
    await session.storage.close();
  });

  /** Creates a member that logged three transactions, received a leader's snapshot at `zxid`, then logged two more. */
  async function sentATree(zxid: number): Promise<{ session: Session; directory: string }> {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(3).execute().roll();
    await session.flushed();
    const name = `snapshot.${zxid.toString(16)}`;
    fs.copyFileSync(path.join(folderOf(directory), 'snapshot.0'), path.join(folderOf(directory), name));
    session.zxid = zxid as Zxid;
    session.append(2).execute();
    await store(session, 'accepted', 2);
    await store(session, 'current', 2);
    return { session, directory };
  }

  test('is refused if no snapshot would remain, and changes no file', async () => {
    const { session, directory } = await sentATree(makeZxid(2, 9));
    fs.rmSync(path.join(folderOf(directory), 'snapshot.0'));
    fs.rmSync(path.join(folderOf(directory), 'log.1'));
    const before = dataFiles(directory);
    const { recovered } = await truncate(session, makeZxid(2, 7));
    expect(recovered.lastZxid).toBe(makeZxid(2, 11));
    expect(dataFiles(directory)).toEqual(before);
    session.append(1).execute();
    await session.flushed();
    await session.storage.close();
    const again = await open(directory);
    expect(again.storage.recovered.lastZxid).toBe(makeZxid(2, 12));
    await again.storage.close();
  });

  test('is refused if the remaining history would end before the cut', async () => {
    const { session, directory } = await sentATree(makeZxid(2, 9));
    const before = dataFiles(directory);
    expect((await truncate(session, makeZxid(2, 7))).recovered.lastZxid).toBe(makeZxid(2, 11));
    expect(dataFiles(directory)).toEqual(before);
    // This truncation succeeds: snapshot.0 and log.1 still contain everything up to zxid 2.
    expect((await truncate(session, 2)).recovered.lastZxid).toBe(2);
    await session.storage.close();
  });

  test('is refused if the only remaining snapshot is unreadable', async () => {
    const { session, directory } = await sentATree(makeZxid(2, 9));
    const remaining = path.join(folderOf(directory), 'snapshot.1');
    fs.renameSync(path.join(folderOf(directory), 'snapshot.0'), remaining);
    fs.truncateSync(remaining, 20);
    const before = dataFiles(directory);
    expect((await truncate(session, 2)).recovered.lastZxid).toBe(makeZxid(2, 11));
    expect(dataFiles(directory)).toEqual(before);
    await session.storage.close();
  });

  test('completes before later orders are written', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(6).execute();
    const cut = truncate(session, 4);
    session.zxid = 4;
    session.append(3).execute();
    await cut;
    await session.reports.until((report) => report.type === 'flushed' && report.zxid === 7);
    await session.storage.close();
    expect(zxidsIn(path.join(folderOf(directory), 'log.5'))).toEqual([5, 6, 7]);
  });
});

describe('reading the log', () => {
  test('begins with the last entry of the learner and continues across files', async () => {
    const session = await open(temporaryDirectory());
    for (let i = 0; i < 3; i++) session.append(4).execute().roll();
    expect(await history(session, 6)).toEqual(range(6, 12));
    expect(await history(session, 1)).toEqual(range(1, 12));
    expect(await history(session, 12)).toEqual([12]);
    await session.storage.close();
  });

  test('begins with the previous entry if the log does not contain the requested one', async () => {
    const session = await open(temporaryDirectory());
    session.append(3).execute();
    session.zxid = makeZxid(1, 0);
    session.append(2).execute();
    expect(await history(session, 9)).toEqual([3, makeZxid(1, 1), makeZxid(1, 2)]);
    await session.storage.close();
  });

  test('returns nothing if the log begins too late, is too large, or has nothing newer', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(3, 1000).execute().roll();
    session.append(3, 1000).execute();
    expect(await history(session, 0)).toEqual([]);
    expect(await history(session, 7)).toEqual([]);
    expect(await history(session, 4, 3 * entryOf(1, 1000).length)).toEqual([4, 5, 6]);
    expect(await history(session, 3, 3 * entryOf(1, 1000).length)).toEqual([]);
    fs.rmSync(path.join(folderOf(directory), 'log.1'));
    expect(await history(session, 2)).toEqual([]);
    await session.storage.close();
  });

  test('returns nothing across a point where a whole tree was received', async () => {
    const directory = temporaryDirectory();
    const session = await open(directory);
    session.append(3).execute().roll();
    session.zxid = makeZxid(1, 7);
    session.append(2).execute();
    expect(await history(session, 2)).toEqual([]);
    session.zxid = makeZxid(2, 0);
    session.append(2).execute();
    expect(await history(session, makeZxid(1, 8))).toHaveLength(4);
    // Simulate a snapshot received from a leader. Its zxid is in epoch 1, after the last logged entry of that epoch.
    const name = `snapshot.${makeZxid(1, 20).toString(16)}`;
    fs.copyFileSync(path.join(folderOf(directory), 'snapshot.0'), path.join(folderOf(directory), name));
    expect(await history(session, makeZxid(1, 8))).toEqual([]);
    await session.storage.close();
  });

  test('includes everything ordered before, while writing continues', async () => {
    const session = await open(temporaryDirectory());
    for (let i = 0; i < 30; i++) {
      session.append(3, 1000).execute();
      const from = session.zxid;
      const read = history(session, 1);
      session.append(1, 1000).execute();
      const found = await read;
      expect(found).toEqual(range(1, found.length));
      expect(found.length).toBeGreaterThanOrEqual(from);
    }
    await session.flushed();
    await session.storage.close();
  });
});
