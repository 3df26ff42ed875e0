import { mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { moveFirstHistory, moveFirstLayout } from '../../../src/storage/state/first-layout.ts';
import { GuardFile } from '../../../src/storage/state/guard-file.ts';
import { KnownEnsembles } from '../../../src/storage/state/known-ensembles.ts';

const EMBEDDED = 'local · 3+1 embedded';
const SERVERS = 'zk1:2181,zk2:2181';

let dataDir: string;
let lines: string[];

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-first-'));
  lines = [];
});
afterEach(() => rm(dataDir, { recursive: true }));

async function write(path: string, content: unknown): Promise<void> {
  await mkdir(dirname(join(dataDir, path)), { recursive: true });
  await writeFile(join(dataDir, path), typeof content === 'string' ? content : JSON.stringify(content));
}

async function move(): Promise<KnownEnsembles> {
  const known = await KnownEnsembles.open(dataDir, () => 1_000);
  await moveFirstLayout(dataDir, known, (line) => lines.push(line));
  return known;
}

const namesIn = async (path: string) => (await readdir(join(dataDir, path))).sort();

/**
 * Writes a data folder in layout version 1, with records of an embedded ensemble and of an external one whose servers
 * were listed in two different orders.
 */
async function writeFirstLayout(): Promise<void> {
  const records = [
    { seq: 1, kind: 'write', connection: EMBEDDED },
    { seq: 3, kind: 'write', connection: SERVERS },
    { seq: 5, kind: 'job', job: 'plan', connection: SERVERS },
    { seq: 7, kind: 'job', job: 'import', connection: 'zk2:2181,zk1:2181,zk3:2181' },
  ];
  await write('audit.jsonl', `${records.map((record) => JSON.stringify(record)).join('\n')}\n{"seq":9,"ki`);
  for (const id of ['w1', 'w3', 'import', 'w99']) await write(`undo/${id}.jsonl`, `inverse of ${id}`);
  await write('jobs/plan/job.json', { view: {}, spec: { body: { upload: 'file' } } });
  await write('jobs/import/job.json', { view: {}, spec: { body: { plan: 'plan' } } });
  await write('uploads/file.jsonl', 'uploaded');
  await write('guard.json', [
    { connection: EMBEDDED, mode: 'open', prefixes: ['/zookeeper'] },
    { connection: SERVERS, mode: 'review', prefixes: ['/zookeeper', '/a'] },
    { connection: 'zk2:2181,zk1:2181', mode: 'locked', prefixes: ['/zookeeper', '/b'] },
  ]);
}

describe('data folder of version 1', () => {
  it('moves each record to the ensemble that the audit log names', async () => {
    await writeFirstLayout();
    await move();
    expect(await namesIn('ensembles')).toEqual(['ensemble-1', 'local']);
    expect(await namesIn('ensembles/local/undo')).toEqual(['w1.jsonl']);
    expect(await namesIn('ensembles/ensemble-1/undo')).toEqual(['import.jsonl', 'w3.jsonl']);
    expect(await namesIn('ensembles/ensemble-1/jobs')).toEqual(['import', 'plan']);
    expect(await namesIn('ensembles/ensemble-1/uploads')).toEqual(['file.jsonl']);
    expect(await readFile(join(dataDir, 'ensembles/ensemble-1/undo/w3.jsonl'), 'utf8')).toBe('inverse of w3');
  });

  it('keeps records that the audit log does not assign, and reports where they are', async () => {
    await writeFirstLayout();
    await move();
    expect(await namesIn('unassigned/undo')).toEqual(['w99.jsonl']);
    expect(lines).toEqual([expect.stringContaining(join(dataDir, 'unassigned'))]);
  });

  it('protects an ensemble with the strictest of the choices for its servers, in any order', async () => {
    await writeFirstLayout();
    await move();
    expect(await new GuardFile(join(dataDir, 'ensembles/local/guard.json')).read()).toMatchObject({
      mode: 'open',
    });
    expect(await new GuardFile(join(dataDir, 'ensembles/ensemble-1/guard.json')).read()).toEqual({
      mode: 'locked',
      prefixes: ['/zookeeper', '/a', '/b'],
    });
  });

  it('locks every ensemble if the stored choices are unreadable', async () => {
    await write('guard.json', '[{"connection":');
    const known = await move();
    const { state } = await known.recognise({ hosts: ['zk9:2181'], root: '/', tree: null });
    expect(await new GuardFile(join(state.dir, 'guard.json')).read()).toMatchObject({ mode: 'locked' });
  });

  it('is moved completely by the next start after an interruption', async () => {
    await writeFirstLayout();
    await move();
    await mkdir(join(dataDir, 'undo'));
    await rename(join(dataDir, 'ensembles/ensemble-1/undo/w3.jsonl'), join(dataDir, 'undo/w3.jsonl'));
    await move();
    expect(await namesIn('ensembles/ensemble-1/undo')).toEqual(['import.jsonl', 'w3.jsonl']);
    expect(await readdir(dataDir)).not.toContain('undo');
  });

  it('keeps the history that was stored under a hash of its hosts', async () => {
    // The folder name is the first 16 hex digits of the SHA-256 of "zk1:2181,zk2:2181".
    await write('history/3e2cda78ccab4c7e/sid', '1099511627777');
    const known = await move();
    const { state } = await known.recognise({ hosts: ['zk2:2181', 'zk1:2181'], root: '/', tree: null });
    await moveFirstHistory(dataDir, state, SERVERS);
    expect(await readFile(join(state.dir, 'history/sid'), 'utf8')).toBe('1099511627777');
  });
});
