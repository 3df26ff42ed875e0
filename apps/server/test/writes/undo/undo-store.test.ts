import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ownHistory } from '../../../src/writes/own-changes/own-history.ts';
import { UNDO_FILE_BYTES_MAX } from '../../../src/writes/undo/undo-file.ts';
import { UndoFull } from '../../../src/writes/undo/undo-ledger.ts';
import type { UndoStep } from '../../../src/writes/undo/undo-step.ts';
import { UndoStore } from '../../../src/writes/undo/undo-store.ts';

let dir: string;

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-undo-'));
});
afterEach(() => rm(dir, { recursive: true }));

const open = () => UndoStore.open(dir, () => 1_000);
const taken = (path: string): UndoStep => ({ op: 'delete', path, version: 0, czxid: '0x10' });
const unheard = (path: string): UndoStep => ({
  op: 'delete',
  path,
  version: 0,
  czxid: null,
  madeAfter: '0x9',
  dataSha256: 'x',
});
const paths = async (store: UndoStore, id: string) => (await store.read(id)).map(({ path }) => path);

describe('stored inverses of a job', () => {
  it('are on disk before its writes are sent, and readable after a crash', async () => {
    const ledger = await (await open()).begin('job');
    await ledger.plan([unheard('/a'), unheard('/b')]);
    ledger.did(taken('/a'));
    const after = await open();
    expect(await paths(after, 'job')).toEqual(['/b', '/a']);
    expect(await after.offerOf('job')).toMatchObject({ id: 'job', writes: 2 });
  });

  it('are confirmed only by a known outcome, whatever their paths contain', async () => {
    const store = await open();
    const ledger = await store.begin('job', true, { who: 'ada', from: '::1', rights: [] });
    const [done, doubtful] = [taken('/a,"isUnconfirmed":true'), taken('/b')];
    await ledger.plan([done, doubtful]);
    ledger.did(done);
    ledger.mayHaveDone(doubtful);
    await ledger.close();
    const write = { who: 'ada', atMs: 1_000 };
    expect(await store.read('job')).toEqual([
      { ...doubtful, write: { ...write, isUnconfirmed: true } },
      { ...done, write },
    ]);
  });

  it('are read again if a large record has changed or was damaged', async () => {
    const store = await open();
    const steps = Array.from({ length: 100 }, (_, index) => taken(`/${index}`.padEnd(1_000, 'x')));
    await store.keep('job', steps);
    expect(await store.read('job')).toEqual(steps.toReversed());
    await store.markUndone('job', steps.slice(1));
    expect(await store.read('job')).toEqual(steps.slice(1).reverse());
    const file = join(dir, 'job.jsonl');
    await writeFile(file, (await readFile(file)).subarray(0, -10));
    expect([(await store.readRecord('job')).lost, (await store.readRecord('job')).lost]).toEqual([1, 1]);
  });

  it('contain only the writes that happened once the job has ended, last write first', async () => {
    const store = await open();
    const ledger = await store.begin('job');
    await ledger.plan([unheard('/a'), unheard('/b'), unheard('/c')]);
    ledger.did(taken('/a'));
    ledger.did(taken('/b'));
    expect(await ledger.close()).toMatchObject({ id: 'job', writes: 2 });
    expect(await store.read('job')).toEqual([taken('/b'), taken('/a')]);
  });

  it('are kept when the job is resumed, each once', async () => {
    const first = await (await open()).begin('job');
    await first.plan([taken('/a'), taken('/b')]);
    const store = await open();
    const second = await store.begin('job');
    await second.plan([taken('/b'), taken('/c')]);
    second.did(taken('/b'));
    second.did(taken('/c'));
    await second.close();
    expect(await paths(store, 'job')).toEqual(['/c', '/b', '/a']);
  });

  it('tell a resumed job which znodes it has created and deleted', async () => {
    const store = await open();
    const deleted: UndoStep = {
      op: 'create',
      path: '/c',
      data: '',
      acl: [],
      kind: 'persistent',
      ttlMs: null,
    };
    await store.keep('job', [taken('/a'), unheard('/b'), deleted]);
    const ledger = await store.begin('job');
    expect(['/a', '/b', '/c'].map((path) => ledger.createdEarlier(path))).toEqual([true, false, false]);
    expect(ledger.mayHaveDeleted).toBe(true);
  });

  it('are read without a line that a crash cut off in an interrupted job', async () => {
    const store = await open();
    await store.keep('job', [taken('/a')]);
    await appendFile(join(dir, 'job.jsonl'), '{"op":"del');
    const after = await open();
    expect(await after.offerOf('job')).toMatchObject({ writes: 1 });
    expect(await after.readRecord('job')).toEqual({ steps: [taken('/a')], lost: 0 });
  });

  it.each([
    ['inside a line', (text: string) => text.slice(0, -9)],
    ['between two lines', (text: string) => text.replace(/[^\n]*\n$/, '')],
    ['and has no count, as released', (text: string) => text.replace(',"lines":3', '').slice(0, -9)],
  ])('are partial if the file of an ended job was cut %s, also after the job is resumed', async (_, cut) => {
    await (await open()).keep('job', [taken('/a'), taken('/b'), taken('/c')]);
    const file = join(dir, 'job.jsonl');
    await writeFile(file, cut(await readFile(file, 'utf8')));
    const store = await open();
    expect(await store.readRecord('job')).toEqual({ steps: ['/b', '/a'].map(taken), lost: 1 });
    const ledger = await store.begin('job');
    await ledger.plan([taken('/d')]);
    ledger.did(taken('/d'));
    expect(await ledger.close()).toMatchObject({ writes: 3 });
    expect(await store.readRecord('job')).toEqual({ steps: ['/d', '/b', '/a'].map(taken), lost: 1 });
  });

  it('keep every complete line and count the lost ones, wherever the file of a killed job is cut', async () => {
    const ledger = await (await open()).begin('job');
    const steps = ['/a', '/b', '/c'].map(taken);
    for (const step of steps) await ledger.plan([step]);
    const file = join(dir, 'job.jsonl');
    const text = await readFile(file, 'utf8');
    const store = await open();
    for (let end = 0; end <= text.length; end += 1) {
      const part = text.slice(0, end);
      await writeFile(file, part);
      const whole = steps.filter((step) => part.includes(JSON.stringify(step))).reverse();
      if (whole.length === 0) await expect(store.readRecord('job')).rejects.toThrow('FILE_DAMAGED');
      else expect(await store.readRecord('job')).toEqual({ steps: whole, lost: 3 - whole.length });
    }
  });

  it.each(['', '{"format":"vivarium-un', '{"format":"vivarium-undo","version":2}\n{"op":"del'])(
    'are empty in a file that a crash left as %j, and the next run can add to them',
    async (torn) => {
      await writeFile(join(dir, 'job.jsonl'), torn);
      const store = await open();
      expect(await store.offerOf('job')).toBeNull();
      const ledger = await store.begin('job');
      await ledger.plan([taken('/a')]);
      expect(await paths(await open(), 'job')).toEqual(['/a']);
    },
  );

  it('are partial if a line in the middle is damaged, also after the job is resumed', async () => {
    await (await open()).keep('job', [taken('/a')]);
    await appendFile(join(dir, 'job.jsonl'), `{"op":"del\n${JSON.stringify(taken('/c'))}\n`);
    const store = await open();
    expect(await store.offerOf('job')).toMatchObject({ writes: 2 });
    const ledger = await store.begin('job');
    await ledger.plan([taken('/d')]);
    ledger.did(taken('/d'));
    await ledger.close();
    expect(await store.readRecord('job')).toEqual({ steps: ['/d', '/c', '/a'].map(taken), lost: 1 });
  });

  it('are deleted if no write happened', async () => {
    const store = await open();
    const ledger = await store.begin('job');
    await ledger.plan([unheard('/a')]);
    expect([await ledger.close(), store.has('job')]).toEqual([null, false]);
  });

  it('stay if further ones do not fit', async () => {
    const store = await open();
    const ledger = await store.begin('job');
    await ledger.plan([taken('/a')]);
    ledger.did(taken('/a'));
    const data = 'A'.repeat(UNDO_FILE_BYTES_MAX);
    const large: UndoStep = { op: 'create', path: '/b', data, acl: [], kind: 'persistent', ttlMs: null };
    await expect(ledger.plan([large])).rejects.toThrow(UndoFull);
    expect(await ledger.close()).toMatchObject({ writes: 1 });
    expect(await store.readRecord('job')).toEqual({ steps: [taken('/a')], lost: 0 });
  });
});

describe('the history in the undo records', () => {
  it('keeps undone steps over a restart, and never offers them again', async () => {
    const store = await open();
    await store.keep('job', [taken('/a'), taken('/b')]);
    await store.markUndone('job', [taken('/b')]);
    expect([await paths(store, 'job'), store.isUndone('job')]).toEqual([['/b'], false]);
    await store.markUndone('job');
    const after = await open();
    await expect(after.readRecord('job')).rejects.toThrow('NOT_UNDOABLE');
    expect(after.bytes).toBe(store.bytes);
    for (const path of ['/a', '/b'])
      expect((await ownHistory(after, path, undefined)).changes).toMatchObject([
        { id: 'job', isUndone: true, who: null, atMs: 1_000 },
      ]);
  });

  it.each(['/配置', '/a"b\\', '/"path":"x"'])('finds the steps of %s and of no other znode', async (path) => {
    const store = await open();
    await store.keep('w1', [taken(`${path}/below`)]);
    await store.keep('w2', [taken(path)]);
    expect((await ownHistory(store, path, undefined)).changes).toMatchObject([{ id: 'w2' }]);
  });

  it.each([
    [
      { czxid: '0x10', version: 2, aversion: 1 },
      { znode: null, data: 2, acl: 1 },
    ],
    [
      { czxid: '0x11', version: 0, aversion: 0 },
      { znode: 'recreated', data: 0, acl: 0 },
    ],
  ])('reports what other clients have done to a znode that is now %j', async (now, othersSince) => {
    const store = await open();
    await store.keep('w1', [taken('/a')]);
    expect(await ownHistory(store, '/a', now)).toMatchObject({ othersSince });
  });

  it('blames no other client if an unconfirmed create never happened', async () => {
    const store = await open();
    await store.keep('w1', [unheard('/a')]);
    expect(await ownHistory(store, '/a', null)).toMatchObject({
      changes: [{ isUnconfirmed: true }],
      othersSince: null,
    });
  });
});
