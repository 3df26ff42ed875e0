import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Inverse } from '../../../src/writes/guard/inverse.ts';
import { UNDO_FILE_BYTES_MAX, UndoStore } from '../../../src/writes/guard/undo-store.ts';

let dir: string;

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-undo-'));
});
afterEach(() => rm(dir, { recursive: true }));

const open = () => UndoStore.open(dir, () => 1_000);
const taken = (path: string): Inverse => ({ op: 'delete', path, version: 0, czxid: '0x10' });
const unheard = (path: string): Inverse => ({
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

  it('are read without a line that a crash cut off in an interrupted job', async () => {
    const store = await open();
    await store.keep('job', [taken('/a')]);
    await appendFile(join(dir, 'job.jsonl'), '{"op":"del');
    const after = await open();
    expect(await after.offerOf('job')).toMatchObject({ writes: 1 });
    expect(await paths(after, 'job')).toEqual(['/a']);
  });

  it.each([
    ['inside a line', (text: string) => text.slice(0, -9)],
    ['between two lines', (text: string) => text.replace(/[^\n]*\n$/, '')],
    ['to nothing', () => ''],
    ['and has no count, as released', (text: string) => text.replace(',"lines":3', '').slice(0, -9)],
  ])('are refused if the file of an ended job was cut %s, also after the job is resumed', async (_, cut) => {
    await (await open()).keep('job', [taken('/a'), taken('/b'), taken('/c')]);
    const file = join(dir, 'job.jsonl');
    await writeFile(file, cut(await readFile(file, 'utf8')));
    const store = await open();
    await expect(store.read('job')).rejects.toThrow('FILE_DAMAGED');
    const ledger = await store.begin('job');
    await ledger.plan([taken('/d')]);
    ledger.did(taken('/d'));
    expect(await ledger.close()).toBeNull();
    await expect(store.read('job')).rejects.toThrow('FILE_DAMAGED');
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

  it('are refused as a whole if a line in the middle is damaged, also after the job is resumed', async () => {
    await (await open()).keep('job', [taken('/a')]);
    await appendFile(join(dir, 'job.jsonl'), `{"op":"del\n${JSON.stringify(taken('/c'))}\n`);
    const store = await open();
    expect(await store.offerOf('job')).toBeNull();
    const ledger = await store.begin('job');
    await ledger.plan([taken('/d')]);
    ledger.did(taken('/d'));
    expect(await ledger.close()).toBeNull();
    await expect(store.read('job')).rejects.toThrow('FILE_DAMAGED');
  });

  it('are deleted if no write happened, or if they are too large', async () => {
    const store = await open();
    const ledger = await store.begin('job');
    await ledger.plan([unheard('/a')]);
    expect([await ledger.close(), store.has('job')]).toEqual([null, false]);
    const large = await store.begin('large');
    const data = Buffer.alloc(UNDO_FILE_BYTES_MAX / 4).toString('base64');
    for (const path of ['/a', '/b', '/c', '/d']) {
      const inverse: Inverse = { op: 'create', path, data, acl: [], kind: 'persistent', ttlMs: null };
      await large.plan([inverse]);
      large.did(inverse);
    }
    expect([await large.close(), store.has('large')]).toEqual([null, false]);
    await expect(store.read('large')).rejects.toThrow(
      expect.objectContaining({ message: expect.anything() }),
    );
  });
});
