import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startDashboard } from '../../../src/main/start-dashboard.ts';
import { readStoredJob } from '../../../src/writes/jobs/stored-job.ts';
import { UploadStore } from '../../../src/writes/jobs/uploads.ts';
import { UndoStore } from '../../../src/writes/undo/undo-store.ts';

let dataDir: string;

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-newer-'));
});
afterEach(() => rm(dataDir, { recursive: true }));

async function write(name: string, text: string): Promise<string> {
  const file = join(dataDir, name);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
  return file;
}

const job = (version: number, more: object = {}) =>
  JSON.stringify({
    version,
    added: 'by a later release',
    view: { id: 'j1', kind: 'import', path: '/a', state: 'running', startedAtMs: 1, added: true, ...more },
    spec: { kind: 'import', path: '/a', target: null, query: null, body: {}, author: {} },
  });

describe('data folder of a newer release', () => {
  it.each([
    ['audit.jsonl', `${JSON.stringify({ v: 99, seq: 1, hash: 'x' })}\n`],
    ['audit-2026-12.jsonl', `${JSON.stringify({ v: 99, seq: 1, hash: 'x' })}\n`],
    ['ensembles/prod/guard.json', '{"version":99,"mode":"open","prefixes":[]}'],
    ['ensembles/prod/ensemble.json', '{"version":99}'],
  ])('is refused because of %s, which stays unchanged', async (name, text) => {
    const file = await write(name, text);
    for (const connect of [{}, { connect: '127.0.0.1:1' }])
      await expect(startDashboard({ port: 0, dataDir, ...connect })).rejects.toThrow(
        `${file} was written by a newer version of Vivarium`,
      );
    expect(await readFile(file, 'utf8')).toBe(text);
  });
});

describe('stored job', () => {
  it('is listed even if a later release added fields', async () => {
    await write('j1/job.json', job(2));
    const kept = await readStoredJob(join(dataDir, 'j1'));
    expect(kept?.view).toMatchObject({ id: 'j1', kind: 'import', fault: null });
    expect(kept?.spec).not.toBeNull();
  });

  it('of a newer format is listed with an error and cannot be resumed', async () => {
    await write('j1/job.json', job(99));
    const kept = await readStoredJob(join(dataDir, 'j1'));
    expect([kept?.view.fault?.code, kept?.view.canResume, kept?.spec]).toEqual(['NEWER_FORMAT', false, null]);
  });
});

it('refuses an undo record of a newer format and keeps its file', async () => {
  const text = '{"format":"vivarium-undo","version":99}\n{"op":"later"}\n';
  const file = await write('undo/w1.jsonl', text);
  const store = await UndoStore.open(join(dataDir, 'undo'), () => 0);
  await expect(store.read('w1')).rejects.toThrow('NEWER_FORMAT');
  expect(await store.offerOf('w1')).toBeNull();
  await expect(store.begin('w1')).rejects.toThrow('NEWER_FORMAT');
  expect(await store.keep('w1', [])).toBeNull();
  expect(await readFile(file, 'utf8')).toBe(text);
});

it.each([
  ['NEWER_FORMAT', '{"format":"vivarium-upload","version":99}\n{"path":"/a"}\n'],
  ['FILE_DAMAGED', '{"format":"vivarium-upload","vers\n{"path":"/a"}\n'],
])('refuses an upload with %s if its header is newer or damaged, and keeps its file', async (code, text) => {
  const file = await write('uploads/u1.jsonl', text);
  const uploads = await UploadStore.open(join(dataDir, 'uploads'), () => 0);
  await expect(uploads.head('u1')).rejects.toThrow(code);
  expect(await readFile(file, 'utf8')).toBe(text);
});
