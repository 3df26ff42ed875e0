import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ensembleFolder } from '../../../src/storage/state/ensemble-state.ts';
import { ensembleFile, KnownEnsembles, type Sighting } from '../../../src/storage/state/known-ensembles.ts';

const hosts = ['zk1:2181'];

async function dataFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-scope-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

async function scopeIn(dataDir: string, sighting: Partial<Sighting> = {}): Promise<string> {
  const known = await KnownEnsembles.open(dataDir, Date.now);
  return (await known.recognise({ hosts, root: '/', tree: null, ...sighting })).state.browserScope;
}

it('gives the ensemble-1 of each data folder and chroot its own lasting drafts and bookmarks', async () => {
  const [one, other] = [await dataFolder(), await dataFolder()];
  const scopes = [await scopeIn(one), await scopeIn(other), await scopeIn(one, { root: '/app' })];
  expect(new Set(scopes).size).toBe(3);
  expect(await scopeIn(one)).toBe(scopes[0]);
});

it('keeps the bookmarks of a named ensemble, and of one that an earlier release numbered', async () => {
  const dataDir = await dataFolder();
  const name = 'ensemble-1';
  await scopeIn(dataDir);
  await ensembleFile(ensembleFolder(dataDir, name)).write({ name, hosts, seenAtMs: 0, trees: [] });
  expect(await scopeIn(dataDir, { root: '/app' })).toBe(name);
  expect(await scopeIn(dataDir, { root: '/app', name: 'prod' })).toBe('prod');
});
