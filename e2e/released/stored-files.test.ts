import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PeopleStore } from '../../apps/server/src/auth/access/people.ts';
import { Accounts } from '../../apps/server/src/auth/login/accounts.ts';
import { ApiTokens } from '../../apps/server/src/auth/login/api-tokens.ts';
import { AlertsFile } from '../../apps/server/src/health/alerts/stored-alerts.ts';
import { EventLog } from '../../apps/server/src/history/activity/store/event-log.ts';
import { FailoverLog } from '../../apps/server/src/source/ensemble/past/failover-log.ts';
import { onFileProblem } from '../../apps/server/src/storage/files/data-file.ts';
import { GuardFile } from '../../apps/server/src/storage/state/guard-file.ts';
import { ensembleFile } from '../../apps/server/src/storage/state/known-ensembles.ts';
import type { Job } from '../../apps/server/src/writes/jobs/job.ts';
import { readItems, readStoredJob, writeStoredJob } from '../../apps/server/src/writes/jobs/stored-job.ts';
import { UndoStore } from '../../apps/server/src/writes/undo/undo-store.ts';
import { unpack } from './archive.ts';

async function rewrite<T>(file: { read(): Promise<T | null>; write(content: T): Promise<void> }) {
  const content = await file.read();
  if (content !== null) await file.write(content);
}

/** For each name of a file or folder: loads it through its store, and writes it back if the store can. */
const STORES: Record<string, (dir: string) => Promise<unknown>> = {
  'accounts.json': (dir) => new Accounts(dir, () => 0).remove('nobody'),
  'api-tokens.json': (dir) => new ApiTokens(dir, () => 0).remove('nobody'),
  'people.json': async (dir) => (await PeopleStore.open(dir, () => 0)).close(),
  'alerts.json': async (dir) => {
    const file = new AlertsFile(dir);
    const stored = JSON.parse(readFileSync(file.path, 'utf8'), (key, value) =>
      key === 'cause' ? undefined : value,
    );
    await rewrite(file);
    expect(await file.read()).toMatchObject({ ...stored, version: 2 });
  },
  'guard.json': (dir) => rewrite(new GuardFile(join(dir, 'guard.json'))),
  'events.jsonl': (dir) => Promise.all([EventLog.open(dir, () => 0), rewrite(ensembleFile(dir))]),
  'elections.jsonl': (dir) => FailoverLog.open(dir, () => 0),
  'job.json': async (dir) =>
    writeStoredJob(dir, { ...(await readStoredJob(dir)), items: await readItems(dir), isOver: true } as Job),
  undo: async (dir) => {
    const store = await UndoStore.open(join(dir, 'undo'), () => 0);
    for (const name of readdirSync(join(dir, 'undo'))) {
      const id = basename(name, '.jsonl');
      await store.keep(id, (await store.read(id)).reverse());
    }
  },
};

it('reads the stored files of release 48787fe without a problem, and writes the same bytes but for the count of undo steps and the alerts', async () => {
  const { folder } = unpack('48787fe');
  onTestFinished(() => rmSync(dirname(folder), { recursive: true }));
  const problems: string[] = [];
  onTestFinished(onFileProblem(folder, ({ message }) => problems.push(message)));
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  const texts = () =>
    paths
      .filter((path) => /\.jsonl?$/.test(path) && basename(path) !== 'alerts.json')
      .map((path) => readFileSync(path, 'utf8'));
  const before = texts();
  expect(paths.map((path) => basename(path))).toEqual(expect.arrayContaining(Object.keys(STORES)));
  for (const path of paths) await STORES[basename(path)]?.(dirname(path));
  expect(problems).toEqual([]);
  const counted = (text: string): string =>
    text.replace(/^(\{"format":"vivarium-undo","version":2)/, `$1,"lines":${text.split('\n').length - 2}`);
  expect(texts()).toEqual(before.map(counted));
});
