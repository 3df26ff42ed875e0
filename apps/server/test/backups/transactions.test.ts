import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  folderStorage,
  fromStore,
  ManagedStore,
  type RestoreMoment,
  type StoredBackup,
} from '@vivarium/backups';
import { parseBackupKeep } from '@vivarium/config';
import { DataTree } from '@vivarium/engine';
import { ZERO_ZXID } from '@vivarium/jute';
import { ReplicaReader, TreeHistory, TreeReplica } from '@vivarium/observe';
import { HOUR_MS } from '@vivarium/timeline';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Entries } from '../../../../packages/observe/test/entries.ts';
import { BackupService } from '../../src/backups/backup-service.ts';
import { NO_BACKUPS } from '../../src/backups/backup-settings.ts';
import { backUpAndPrune } from '../../src/backups/cycle.ts';
import { takeBackup } from '../../src/backups/make/take-backup.ts';
import { type TappedSource, tapSource } from '../../src/backups/make/tap-source.ts';
import { TransactionCopier } from '../../src/backups/make/transaction-copier.ts';
import { listBackups } from '../../src/backups/once/backup-list.ts';
import { NO_ENSEMBLE, RUN } from './no-ensemble.ts';

let dir: string;
let nowMs: number;
let encryptTo: string[];
let store: ManagedStore;
let history: TreeHistory;
let replica: TreeReplica;
let entries: Entries;
let copier: TransactionCopier;
let live: TappedSource;

const wallMs = () => nowMs;
const newEpoch = (epoch: number) => new Entries(epoch, () => ++nowMs);
const copy = () => copier.copy(() => store.list(), RUN.signal);
const piecesOf = ({ manifest: { id } }: StoredBackup) => join(dir, 'place', 'transactions', id);

/** Starts the dashboard's side anew from its folder. */
async function start(): Promise<void> {
  const directory = join(dir, 'history');
  history = await TreeHistory.open({
    directory,
    hashSeed: 1,
    wallMs,
    onFault: (reason) => expect.fail(JSON.stringify(reason)),
  });
  replica = new TreeReplica(history.recovered);
  const reader = new ReplicaReader(replica, () => []);
  live = {
    status: { dataSources: () => [{ name: 'observer-tap', state: 'on' }] },
    writer: { client: () => ({ sync: async () => {}, lastZxid: replica.zxid }) },
    get transactions() {
      return { epoch: 1, history, reader, tree: replica.tree, replica: () => reader };
    },
  } as unknown as TappedSource;
  copier = new TransactionCopier({ store, live, history: directory, encryptTo, wallMs, log: () => {} });
}

/** Creates a znode for each letter, and returns the position of the last transaction. */
function create(letters: string): { zxid: number; timeMs: number } {
  for (const letter of letters) {
    const { zxid, entry } = entries.create(`/${letter}`, 'secret');
    replica.apply(zxid, entry);
    history.append(zxid, entry, replica);
  }
  return { zxid: replica.zxid, timeMs: nowMs };
}

async function backUp(): Promise<StoredBackup> {
  const sources = [tapSource(live, '', join(dir, 'history'))];
  const made = await takeBackup(
    { ...NO_ENSEMBLE, storage: store.storage, encryptTo, wallMs },
    { ...RUN, sources },
  );
  copier.follow(made);
  return made;
}

/** Returns whether a restore from a backup lacks writes, and the letters in its tree. Default: the present. */
async function restored(
  { manifest: { id } }: StoredBackup,
  wanted: RestoreMoment = { timeMs: nowMs },
): Promise<string> {
  const { state, losses } = await fromStore(store, { id, wanted, acceptsLoss: true, signal: RUN.signal });
  const letters = [...'abcdefgh'].filter((letter) => state.tree.find(`/${letter}`) >= 0);
  const end = losses.length === 0 ? 'whole' : /a chunk/.test(losses.join()) ? 'damaged' : 'gap';
  return `${end} ${letters.join('')}`;
}

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-transactions-'));
  [nowMs, encryptTo] = [Date.now() - 100 * HOUR_MS, []];
  entries = newEpoch(1);
  store = new ManagedStore(folderStorage(join(dir, 'place')), null);
  await start();
  create('a');
});
afterEach(async () => {
  await history.close();
  await rm(dir, { recursive: true });
});

describe('transactions in the place of the backups', () => {
  it('need a backup first, and give any later moment from the place alone, encrypted too', async () => {
    const identity = await generateIdentity();
    encryptTo.push(await identityToRecipient(identity));
    expect([await copy(), copier.copiedAtMs]).toEqual([false, null]);
    const base = await backUp();
    const { zxid, timeMs } = create('b');
    create('c');
    await copy();
    entries = newEpoch(2);
    create('d');
    expect([await copy(), copier.copiedAtMs, copier.problem]).toEqual([true, nowMs, null]);
    for (const name of await readdir(piecesOf(base)))
      expect(await readFile(join(piecesOf(base), name), 'latin1')).toMatch(/^age-encryption(?!.*secret)/s);
    await rm(join(dir, 'history'), { recursive: true });
    await expect(restored(base)).rejects.toThrow(encryptTo[0]);
    store = new ManagedStore(store.storage, null, { identities: [identity] });
    expect(await restored(base, { zxid })).toBe('whole ab');
    expect(await restored(base, { timeMs })).toBe('whole ab');
    expect(await restored(base)).toBe('whole abcd');
    await expect(restored(base, { timeMs: 1 })).rejects.toThrow('no usable backup');
  });

  it('are copied at a clean stop', async () => {
    const base = await backUp();
    await copy();
    const audit = { beginControl: async () => 0, end: async () => {} };
    const service = new BackupService({
      ...NO_ENSEMBLE,
      store,
      copier,
      audit,
      wallMs,
      declared: NO_BACKUPS,
      sources: [],
      configuredBy: 'flags',
      connection: () => 'test',
      log: (text) => expect.fail(text),
    });
    create('bc');
    await service.close();
    expect(await restored(base)).toBe('whole abc');
  });

  it('are completed after an outage of the place and a restart, also past a later backup', async () => {
    const first = await backUp();
    await copy();
    create('b');
    const failing = vi.spyOn(store.storage, 'putPiece').mockRejectedValue(new Error('no answer'));
    expect([await copy(), copier.problem?.text.en]).toEqual([true, expect.stringContaining('no answer')]);
    failing.mockRestore();
    create('c');
    const second = await backUp();
    create('d');
    await history.close();
    await start();
    await copy();
    expect(await restored(first)).toBe('whole abcd');
    await store.remove(first.manifest.id);
    expect([await restored(second), await readdir(join(piecesOf(first), '..'))]).toEqual([
      'whole abcd',
      [second.manifest.id],
    ]);
  });

  it('keep the last ones of a lost tree, and never join those of the next tree with the same zxids', async () => {
    const old = await backUp();
    await copy();
    create('b');
    history.clear();
    replica.replace({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID });
    entries = newEpoch(1);
    create('ef');
    expect(await copy()).toBe(false);
    const next = await backUp();
    create('g');
    expect(await copy()).toBe(true);
    expect([await restored(old), await restored(next)]).toEqual(['gap ab', 'whole efg']);
  });

  it('do not bridge the transactions that a copy from the leader has replaced, and the list shows the gap', async () => {
    const old = await backUp();
    create('b');
    await copy();
    const missed = entries.create('/c');
    replica.apply(missed.zxid, missed.entry);
    history.replace({ tree: replica.tree, sessions: new Map(), lastZxid: missed.zxid }, false);
    await history.oldestState();
    entries = newEpoch(2);
    const { timeMs } = create('d');
    expect(await copy()).toBe(false);
    create('e');
    await backUp();
    expect(await restored(old, { timeMs })).toBe('gap ab');
    const { backups } = await listBackups({ backups: { to: join(dir, 'place') } });
    expect(backups[1]?.transactions).toMatchObject({ untilZxid: '0x100000002', hasGap: true });
  });

  it.each([
    ['changed', (file: string) => writeFile(file, 'other')],
    ['missing', (file: string) => rm(file)],
  ])('end before a piece that is %s, which a check finds', async (_, damage) => {
    const base = await backUp();
    for (const letter of 'bcd') {
      create(letter);
      await copy();
    }
    await damage(join(piecesOf(base), (await readdir(piecesOf(base))).sort()[1]!));
    expect(await restored(base)).toBe('damaged ab');
    const { faults } = await listBackups({ backups: { to: join(dir, 'place') }, verify: true });
    expect(faults).toEqual([expect.stringContaining('after zxid 0x100000002 cannot be restored')]);
  });

  it('are copied, but not called complete, while the tap is behind', async () => {
    const base = await backUp();
    create('b');
    nowMs += HOUR_MS;
    vi.spyOn(replica, 'reaches').mockResolvedValue(false);
    await copy();
    expect([await restored(base), copier.copiedAtMs]).toEqual(['gap ab', null]);
  });

  it('are not called complete while the tap follows a deposed leader', async () => {
    await backUp();
    vi.spyOn(live.writer, 'client').mockReturnValue({ sync: async () => {}, lastZxid: 0x200000000 } as never);
    await copy();
    expect(copier.copiedAtMs).toBeNull();
  });

  it('ask for another backup once theirs is deleted, although nothing is written', async () => {
    const base = await backUp();
    await copy();
    await store.remove(base.manifest.id);
    expect(await copy()).toBe(false);
  });

  it('are kept for every moment of the period in which all backups are kept', async () => {
    const made: string[] = [];
    for (const letter of 'bcde') {
      nowMs += 24 * HOUR_MS;
      const cycle = await backUpAndPrune({ store, keep: parseBackupKeep('36h,7d'), wallMs, make: backUp });
      made.push((cycle.made as StoredBackup).manifest.id);
      create(letter);
      await copy();
    }
    expect(await store.list()).toHaveLength(4);
    expect((await store.storage.pieces()).map(({ id }) => id).sort()).toEqual(made.slice(1));
  });
});
