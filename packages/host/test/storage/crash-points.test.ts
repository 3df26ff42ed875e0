// @module-tag ci
// @module-tag fuzz
import fs from 'node:fs';
import path from 'node:path';
import { DataTree, type DiskOrder, SnapshotWriter } from '@vivarium/engine';
import { makeZxid, type Zxid } from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import { storageFolders } from '../../src/storage/data-directory.ts';
import { LOCK_NAME } from '../../src/storage/directory-lock.ts';
import type { DiskResult } from '../../src/storage/log-store.ts';
import { purgeDirectory } from '../../src/storage/purge-directory.ts';
import { adoptRestored, storeRestored } from '../../src/storage/restored-tree.ts';
import { crashPoints } from './crash-points.ts';
import { dataFiles, folderOf, Session, temporaryDirectory } from './storage-fixture.ts';

const open = (directory: string) => Session.open(directory, { hasEpochs: true, preAllocBytes: 0 });

/** Stores the tree as a snapshot, using the same disk requests as a member. */
async function store(session: Session, tree: DataTree, zxid: Zxid, inPlaceOf?: Zxid): Promise<void> {
  const writer = new SnapshotWriter(tree, [], zxid);
  const { bytes } = writer.next(1 << 20);
  const chunk = { type: 'snapshotChunk', zxid, bytes, first: true, last: true } as const;
  const order: DiskOrder = inPlaceOf === undefined ? chunk : { ...chunk, inPlaceOf };
  session.storage.store.execute([order]);
  await session.reports.until((each) => each.type === 'snapshotStored' && each.zxid === zxid);
}

async function cut(session: Session, zxid: Zxid): Promise<void> {
  session.storage.store.execute([{ type: 'truncate', ticket: 1, zxid }]);
  await session.reports.until((each: DiskResult) => each.type === 'logTruncated');
}

async function snapshotNow(directory: string): Promise<void> {
  const session = await open(directory);
  await store(session, session.storage.recovered.tree, session.zxid as Zxid);
  await session.storage.close();
}

async function more(directory: string, from: Zxid, count: number): Promise<void> {
  const session = await open(directory);
  session.zxid = from;
  session.append(count).execute();
  await session.flushed();
  await session.storage.close();
}

/**
 * Creates a directory with transactions 1 to 4 of epoch 1 and 1 to 4 of epoch 3, in four files with snapshots in
 * between.
 */
async function ownHistory(): Promise<string> {
  const directory = temporaryDirectory();
  fs.mkdirSync(folderOf(directory));
  fs.writeFileSync(path.join(folderOf(directory), 'acceptedEpoch'), '5');
  await more(directory, makeZxid(1, 0), 2);
  await more(directory, makeZxid(1, 2), 2);
  await snapshotNow(directory);
  await more(directory, makeZxid(3, 0), 2);
  await snapshotNow(directory);
  await more(directory, makeZxid(3, 2), 2);
  return directory;
}

/** Opens the directory and returns the recovered zxid and nodes. */
async function found(directory: string): Promise<string> {
  const session = await open(directory);
  const { tree, lastZxid } = session.storage.recovered;
  await session.storage.close();
  const names = tree.children(tree.find('/')).filter((name) => name !== 'zookeeper');
  return `${lastZxid.toString(16)}: ${names.map((name) => name.replace(/^n/, '')).join(' ')}`;
}

const zxids = (...counters: [epoch: number, counter: number][]): string =>
  counters.map(([epoch, counter]) => makeZxid(epoch, counter)).join(' ');
const OWN_1 = [1, 2, 3, 4].map((counter): [number, number] => [1, counter]);
const OWN_3 = [1, 2, 3, 4].map((counter): [number, number] => [3, counter]);
const WHOLE = `300000004: ${zxids(...OWN_1, ...OWN_3)}`;

async function statesIn(copies: readonly string[]): Promise<string[]> {
  const states: string[] = [];
  for (const copy of copies) {
    const state = await found(copy);
    if (states.at(-1) !== state) states.push(state);
    // Recovery itself changes files, so check that a second recovery has the same result.
    expect(await found(copy)).toBe(state);
  }
  return states;
}

/**
 * Creates a leader's tree. The leader's history diverges from ours after zxid (epoch 1, counter 3) and ends at zxid
 * (epoch 2, counter 1).
 */
function sentTree(): DataTree {
  const tree = new DataTree();
  tree.create('/sent', null, [], 0n, 1, makeZxid(2, 1), 0);
  return tree;
}

describe('after a power failure at any moment', () => {
  test("a leader's tree that replaces a longer history is never mixed with it", async () => {
    const directory = await ownHistory();
    const session = await open(directory);
    const copies = await crashPoints(directory, async () => {
      await store(session, sentTree(), makeZxid(2, 1), makeZxid(3, 4));
      await cut(session, makeZxid(2, 1));
    });
    await session.storage.close();
    expect(await statesIn(copies)).toEqual([WHOLE, '200000001: sent']);
  });

  test('a start that completes such a replacement may be interrupted too', async () => {
    const directory = await ownHistory();
    const session = await open(directory);
    await store(session, sentTree(), makeZxid(2, 1), makeZxid(3, 4));
    const interrupted = temporaryDirectory();
    fs.cpSync(folderOf(directory), folderOf(interrupted), {
      recursive: true,
      filter: (file) => !file.includes(LOCK_NAME),
    });
    await session.storage.close();
    const copies = await crashPoints(interrupted, () => found(interrupted));
    expect(await statesIn(copies)).toEqual(['200000001: sent']);
    expect(dataFiles(interrupted)).toEqual([
      'log.100000001',
      'log.100000003',
      'snapshot.0',
      'snapshot.100000004',
      'snapshot.200000001',
    ]);
    // New transactions reuse the zxids of the deleted ones. Recovery must not delete them too.
    await more(interrupted, makeZxid(3, 0), 3);
    expect(await found(interrupted)).toBe(`300000003: sent ${zxids([3, 1], [3, 2], [3, 3])}`);
  });

  test('a restored tree has replaced the earlier one completely or not at all', async () => {
    const directory = await ownHistory();
    const folders = storageFolders(directory, directory);
    const zxid = makeZxid(3, 5);
    const copies = await crashPoints(directory, async () => {
      await storeRestored(folders, { tree: sentTree(), sessions: new Map(), lastZxid: makeZxid(2, 1) });
      await adoptRestored(folders, zxid);
      await found(directory);
    });
    expect(await statesIn(copies)).toEqual([WHOLE, '300000005: sent']);
    const files = ['log.100000001', 'log.100000003', 'log.300000001', 'log.300000003', 'snapshot.0'];
    const aside = path.join(folderOf(directory), 'before-restore-300000005');
    expect(fs.readdirSync(aside).sort()).toEqual([...files, 'snapshot.100000004', 'snapshot.300000002']);
    expect(dataFiles(directory)).toEqual(['snapshot.300000005']);
    await more(directory, zxid, 1);
    expect(await found(directory)).toBe(`300000006: sent ${zxids([3, 6])}`);
  });

  test('a log that is being truncated has its old entries or fewer, down to the cut', async () => {
    const directory = await ownHistory();
    const session = await open(directory);
    const copies = await crashPoints(directory, () => cut(session, makeZxid(1, 3)));
    await session.storage.close();
    expect(await statesIn(copies)).toEqual([
      WHOLE,
      `300000002: ${zxids(...OWN_1, [3, 1], [3, 2])}`,
      `100000004: ${zxids(...OWN_1)}`,
      `100000003: ${zxids([1, 1], [1, 2], [1, 3])}`,
    ]);
  });

  test('a purge has not changed the recovered state', async () => {
    const directory = await ownHistory();
    for (const counter of [4, 5, 6]) {
      await snapshotNow(directory);
      await more(directory, makeZxid(3, counter), 1);
    }
    const state = await found(directory);
    const folders = storageFolders(directory, directory);
    const copies = await crashPoints(directory, () => purgeDirectory(folders, 3));
    expect(await statesIn(copies)).toEqual([state]);
  });

  test('an interrupted first start can be repeated', async () => {
    const directory = temporaryDirectory();
    const copies = await crashPoints(directory, () => found(directory));
    expect(await statesIn(copies)).toEqual(['0: ']);
  });
});
