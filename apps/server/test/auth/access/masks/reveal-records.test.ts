// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type { AuditPage, JobResult, NodeView, SetResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { until } from '../../../../../../e2e/harness/until.ts';
import type { Asker } from '../../../asker.ts';
import type { Sent } from '../../../send.ts';
import { declared, line, signedIn, TestSettings } from '../team.ts';
import { startTeamPage, type TeamPage } from '../team-page.ts';

const API = '/api/c/pay';
const VALUES = { '/app/keys/a': 'alpha-secret', '/app/keys/b': 'beta-secret' };
const guard = { reviewed: true };
let page: TeamPage;
let ada: Asker;
let undoId: string;

beforeAll(async () => {
  const masked = declared('pay', { mask: ['/app/keys', '/plain/none', '/copies'] });
  page = await startTeamPage(new TestSettings([masked], [line('admin', ['local:ada'], ['*'])]));
  ada = page.as(signedIn('local:ada'));
  const zk = new ZooKeeper(page.member);
  await zk.connect();
  for (const path of ['/app', '/app/keys', '/plain', '/copies']) await zk.create(path);
  for (const [path, value] of Object.entries(VALUES)) await zk.create(path, value);
  await zk.setData('/app/keys/a', 'old');
  await zk.close();
  const { czxid, version } = await until('the dashboard is connected', async () => {
    const read = await ada.get(`${API}/tree/node?path=/app/keys/a`);
    return read.status === 200 && read.json<NodeView>().stat;
  });
  const write = {
    path: '/app/keys/a',
    data: btoa(VALUES['/app/keys/a']),
    czxid,
    version,
    guard: { ...guard, overwriteMasked: true },
  };
  const saved = await ada.post(`${API}/tree/set`, write);
  expect(saved.status, saved.text).toBe(200);
  undoId = String(saved.json<SetResult>().undo?.id);
});
afterAll(() => page.close());

const reveals = async (): Promise<(string | null)[]> =>
  (await ada.get(`${API}/audit?op=reveal`)).json<AuditPage>().records.map(({ path }) => path);
const search = (query: string, where = 'data') => ({
  under: '/',
  query,
  in: [where],
  as: 'text',
  matchCase: true,
});
const matches = (body: object) => ada.post(`${API}/tree/matches`, { ...body, paths: Object.keys(VALUES) });
const shell = (text: string) => ada.post(`${API}/shell`, { session: null, line: text });

/** Runs a job to its end, and returns the response of a route about it. */
async function job(kind: string, body: object, route: string): Promise<Sent> {
  const { id } = await ada.start(`${API}/${kind}`, body);
  await until('the job ends', async () => {
    const { job: view } = (await ada.get(`${API}/jobs/one?id=${id}`)).json<JobResult>();
    return view.endedAtMs !== null && view.state === 'done';
  });
  return ada.get(`${API}/jobs/${route}?id=${id}`);
}

it.each<[string, () => Promise<Sent>, string[]]>([
  ['a read', () => ada.get(`${API}/tree/node?path=/app/keys/a&reveal=true`), ['/app/keys/a']],
  ['a read of a missing znode', () => ada.get(`${API}/tree/node?path=/app/keys/c&reveal=true`), []],
  ['a history without versions', () => ada.get(`${API}/history?path=/app/keys/c&reveal=true`), []],
  [
    'an old value',
    () => ada.get(`${API}/undo/values?id=${undoId}&path=/app/keys/a&reveal=true`),
    ['/app/keys/a'],
  ],
  [
    'a znode that was not written',
    () => ada.get(`${API}/undo/values?id=${undoId}&path=/app/keys/b&reveal=true`),
    [],
  ],
  ['a shell read', () => shell('get /app/keys/b'), ['/app/keys/b']],
  ['a shell read of a missing znode', () => shell('get /app/keys/c'), []],
  ['a live match', () => matches(search('alpha')), ['/app/keys/a']],
  ['a live search without a match', () => matches(search('gamma')), []],
  ['a search', () => job('bulk/search', search('beta'), 'items'), ['/app/keys/b']],
  ['a search whose results are not read', () => job('bulk/search', search('beta'), 'one'), []],
  ['a search without a match', () => job('bulk/search', search('gamma'), 'items'), []],
  ['a search for names', () => job('bulk/search', search('keys', 'name'), 'items'), []],
  ['an export', () => job('transfer/export', { path: '/app' }, 'file'), ['/app']],
  ['an export that is not downloaded', () => job('transfer/export', { path: '/app' }, 'items'), []],
  ['an export without masked values', () => job('transfer/export', { path: '/plain' }, 'file'), []],
  [
    'a copy',
    () => job('bulk/copy', { kind: 'copy', path: '/app/keys', target: '/copies/keys', guard }, 'items'),
    [],
  ],
  [
    'a comparison',
    () => job('transfer/compare', { path: '/app/keys/a', otherPath: '/app/keys/b' }, 'items'),
    [],
  ],
])('records a reveal for %s only if the response has the value', async (_, request, paths) => {
  const before = await reveals();
  const { text } = await request();
  const hasValue = Object.values(VALUES).some((value) => text.includes(value) || text.includes(btoa(value)));
  expect(hasValue, text).toBe(paths.length > 0);
  expect(await reveals()).toEqual([...paths, ...before]);
});
