import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AuditPage } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePort } from '../../../../../e2e/harness/free-port.ts';
import { AuditLog } from '../../../src/storage/audit/audit-log.ts';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { Asker } from '../../asker.ts';
import { enter } from '../../dashboard.ts';
import { type Serving, serve } from '../../serve.ts';

/** Each pair of a name and a label. Early releases wrote only the label. */
const RECORDS = ['ours', 'theirs', undefined].flatMap((ensemble) =>
  ['Ours', 'Theirs', 'Unknown'].map((connection) => ({
    ensemble,
    connection,
    path: `/${ensemble ?? 'unnamed'}/${connection}`,
  })),
);

let dataDir: string;
let serving: Serving;
let asker: Asker;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-audit-'));
  const log = await AuditLog.open(join(dataDir, 'audit.jsonl'), Date.now);
  await log.labels.add([{ name: 'theirs', label: 'Theirs' }]);
  for (const { path, ...origin } of RECORDS) {
    const write = { op: 'create', path, expectsVersion: null, oldSha256: null, newSha256: null } as const;
    await log.begin([write], { who: 'page-1', from: '127.0.0.1', ...origin });
  }
  await log.close();

  const members = [{ id: 1, host: '127.0.0.1', port: await freePort(), name: 'zk-1' }];
  const watched = { members, label: 'Ours', embedded: true, canary: false, pollIntervalMs: 500 };
  serving = await serve({ port: 0, dataDir, state: stateOf(dataDir, 'ours'), watched, log: console.error });
  const base = `http://127.0.0.1:${serving.port}`;
  asker = Asker.of(base, { cookie: await enter({ serving, base }) });
});
afterAll(async () => {
  await serving.close();
  await rm(dataDir, { recursive: true, force: true });
});

async function pathsOf(query: string): Promise<(string | null)[]> {
  const { records } = (await asker.get(`/api/audit?${query}`)).json<AuditPage>();
  return records.map(({ path }) => path).reverse();
}

describe('the audit log of several ensembles without a team', () => {
  it('is listed whole by default', async () => {
    expect(await pathsOf('kind=write')).toEqual(RECORDS.map(({ path }) => path));
  });

  it('leaves out only what is known to be of another ensemble with "here"', async () => {
    expect(await pathsOf('kind=write&here=true')).toEqual([
      '/ours/Ours',
      '/ours/Theirs',
      '/ours/Unknown',
      '/unnamed/Ours',
      '/unnamed/Unknown',
    ]);
  });
});
