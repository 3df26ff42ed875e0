import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensembleFolder } from '@vivarium/platform';
import { expect, it, onTestFinished } from 'vitest';
import {
  type EnsembleObservation,
  ensembleFile,
  KnownEnsembles,
} from '../../../src/storage/state/known-ensembles.ts';

const hosts = ['zk1:2181'];

async function dataFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-scope-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

async function scopeIn(dataDir: string, sighting: Partial<EnsembleObservation> = {}): Promise<string> {
  const known = await KnownEnsembles.open(dataDir, Date.now);
  return (await known.recognise({ hosts, root: '/', tree: null, ...sighting })).state.browserScope;
}

it.each([
  { name: 'ensemble-1', given: {}, isOld: false },
  { name: 'ensemble-1', given: {}, isOld: true },
  { name: 'prod', given: { name: 'prod' }, isOld: false },
  { name: 'prod', given: { name: 'prod' }, isOld: true },
])(
  'gives $name its own lasting drafts in each data folder and chroot (earlier release: $isOld)',
  async ({ name, given, isOld }) => {
    const [one, other] = [await dataFolder(), await dataFolder()];
    for (const dataDir of isOld ? [one, other] : []) {
      await scopeIn(dataDir, given);
      await ensembleFile(ensembleFolder(dataDir, name)).write({ name, hosts, seenAtMs: 0, trees: [] });
    }
    const scopes = [
      await scopeIn(one, given),
      await scopeIn(other, given),
      await scopeIn(one, { ...given, root: '/app' }),
    ];
    expect(new Set(scopes).size).toBe(3);
    expect(await scopeIn(one, given)).toBe(scopes[0]);
    for (const scope of scopes) expect(scope.startsWith(`${name}~`)).toBe(isOld);
  },
);
