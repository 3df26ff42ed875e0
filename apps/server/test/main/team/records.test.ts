import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AccessPage, ActivityPage, AuditCheck, AuditPage } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { releasedLines } from '../../storage/audit/released-log.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const ACCESS = `access:
  - { role: admin, to: token:root, on: '*' }
  - { role: admin, to: token:stage, on: staging }
  - { role: admin, to: token:half, on: staging }
  - { role: viewer, to: token:half, on: prod }
`;
const declared = (prod: string, staging: string, shop: string): string => `ensembles:
  - { name: prod, title: ${prod}, tag: EU, connect: MEMBER }
  - { name: staging, title: ${staging}, tag: EU, connect: MEMBER }
  - { name: shop, title: ${shop}, tag: EU, connect: MEMBER }
${ACCESS}`;

/** Returns a record as earlier releases wrote it, without the ensemble's name. */
function old(connection: string, about: string, who = 'local:ada'): Record<string, unknown> {
  return { at: new Date().toISOString(), kind: 'guard', op: 'reveal', who, from: '', connection, about };
}

let served: ServedFile;
beforeAll(async () => {
  const { text } = releasedLines([
    old('Kafka · EU', '/old/shared'),
    old('Kafka · EU', '/old/own', 'token:stage'),
    old('Shop · EU', '/old/shop'),
    old('prod · EU', '/old/untitled'),
    old('Gone · EU', '/old/gone'),
  ]);
  served = await serveFile(declared('Kafka', 'Kafka', 'Shop'), ['root', 'stage', 'half'], {
    'audit.jsonl': text,
  });
  expect(await create(served.as('root'), 'prod', '/in-prod')).toBe('ok');
  expect(await create(served.as('root'), 'staging', '/in-staging')).toBe('ok');
  for (const name of ['prod', 'staging']) {
    const body = { action: 'protect', prefixes: [`/kept-in-${name}`] };
    expect((await served.as('root').post(`/api/c/${name}/guard`, body)).status).toBe(200);
  }
});
afterAll(() => served.close());

async function pathsIn(ensemble: string, token: string, query = ''): Promise<(string | null)[]> {
  const { records } = (await served.as(token).get(`/api/c/${ensemble}/audit${query}`)).json<AuditPage>();
  return records.map(({ path }) => path).reverse();
}

/** Returns the paths that the ensemble's Activity names for people's actions. */
async function activityIn(ensemble: string): Promise<string[]> {
  const range = `from=${Date.now() - 3_600_000}&to=${Date.now() + 1_000}`;
  const { entries } = (
    await served.as('root').get(`/api/c/${ensemble}/activity?${range}`)
  ).json<ActivityPage>();
  return [...new Set(JSON.stringify(entries).match(/\/(?:kept-in-|old\/)\w+/g))].sort();
}

const TOKENS = ['token:root', 'token:stage', 'token:half'];
const PROD = ['/old/shared', '/old/own', '/old/untitled', ...TOKENS, '/in-prod', '/kept-in-prod'];

it('keeps the audit records of two ensembles with one title apart', async () => {
  expect(await pathsIn('prod', 'root')).toEqual(PROD);
  expect(await pathsIn('staging', 'stage')).toEqual(['/in-staging', '/kept-in-staging']);
  expect(await pathsIn('prod', 'root', '?connection=prod')).toEqual(['/in-prod', '/kept-in-prod']);
});

it('shows an old record with a shared title only to those who may read it in both ensembles', async () => {
  expect(await pathsIn('staging', 'root', '?op=reveal')).toEqual(['/old/shared', '/old/own']);
  expect(await pathsIn('staging', 'half', '?op=reveal')).toEqual([]);
  expect((await served.as('stage').get('/api/server/access')).json<AccessPage>().actions).toEqual([]);
});

it('lists only its own actions in the Activity of an ensemble', async () => {
  expect(await activityIn('prod')).toEqual(['/kept-in-prod', '/old/untitled']);
  expect(await activityIn('staging')).toEqual(['/kept-in-staging']);
});

it('keeps records, old ones too, after a change of the title and a restart', async () => {
  await served.reload(declared('Payments', 'Shop', 'Store'));
  await served.restart();
  expect(await pathsIn('prod', 'root')).toEqual(PROD);
  expect(await pathsIn('shop', 'root')).toEqual(['/old/shop', ...TOKENS]);
  expect(await activityIn('shop')).toEqual(['/old/shop']);
  expect(await pathsIn('staging', 'stage')).toEqual(['/in-staging', '/kept-in-staging']);
  const check = (await served.as('root').get('/api/c/prod/audit/check')).json<AuditCheck>();
  expect(check.firstBrokenLine).toBeNull();
});

it('stores an important event only for the ensemble of the action', async () => {
  const events = await readFile(join(served.dataDir, 'ensembles/staging/events.jsonl'), 'utf8');
  // Both connections lead to one server, so the watch sees the other's znode too, but not as an action.
  const actions = events.split('\n').filter((line) => line.includes('"kind":"highlight"'));
  expect(['/in-staging', '/in-prod'].map((path) => actions.some((line) => line.includes(path)))).toEqual([
    true,
    false,
  ]);
});
