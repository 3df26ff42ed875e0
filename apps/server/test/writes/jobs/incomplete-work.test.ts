// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import { type Fault, JOB_ITEMS_MAX, type JobView, type UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const WHOLE = ['done', null];
const PARTLY = ['done', 'PARTLY_DONE'];

let page: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  asker = await Asker.enter(page);
  zk = new ZooKeeper(page.member);
  await zk.connect();
  for (const path of ['/part', '/part/open', '/part/open/leaf']) await zk.create(path, 'old');
  await zk.create('/part/secret', 'old', { acl: [{ scheme: 'world', id: 'anyone', perms: 2 }] });
});
afterAll(async () => {
  await zk.close();
  await page.close();
});

const endOf = ({ state, fault }: JobView) => [state, fault?.code ?? null];
const textAt = async (path: string) => Buffer.from((await zk.getData(path)).data ?? []).toString();
const searchBody = (under: string, query = 'old') => ({
  under,
  query,
  in: ['data'],
  as: 'text',
  matchCase: true,
});
const search = async (under: string, query?: string) =>
  (await asker.run('/api/bulk/search', searchBody(under, query))).id;

async function replace(request: object): Promise<JobView> {
  const { id } = await asker.run('/api/bulk/replace-plan', { replacement: 'new', ...request });
  return asker.run('/api/bulk/replace', { plan: id });
}

async function refusalOf(route: string, body: object): Promise<[number, string]> {
  const sent = await asker.post(route, body);
  return [sent.status, sent.json<Fault>().code];
}

async function exportedLines(path: string): Promise<string[]> {
  const { id } = await asker.run('/api/transfer/export', { path });
  return (await asker.get(`/api/jobs/file?id=${id}`)).text.trimEnd().split('\n');
}

const upload = async (lines: readonly string[]) =>
  (await asker.upload(`${lines.join('\n')}\n`)).json<UploadResult>().upload;

describe('job that meets an unreadable znode', () => {
  it.each<[string, string, (path: string) => object]>([
    ['export', '/api/transfer/export', (path) => ({ path })],
    ['ZIP export', '/api/transfer/export', (path) => ({ path, format: 'zip' })],
    ['search', '/api/bulk/search', (path) => searchBody(path)],
    ['size report', '/api/bulk/sizes', (under) => ({ under })],
    ['comparison', '/api/transfer/compare', (path) => ({ path, otherPath: path })],
  ])('ends as partly done: %s', async (_, route, bodyOf) => {
    expect(endOf(await asker.run(route, bodyOf('/part')))).toEqual(PARTLY);
    expect(endOf(await asker.run(route, bodyOf('/part/open')))).toEqual(WHOLE);
  });

  it('ends a replace as partly done, unless its selection cannot include that znode', async () => {
    const id = await search('/part');
    expect(endOf(await replace({ search: id, paths: ['/part/open/leaf'] }))).toEqual(WHOLE);
    const job = await replace({ search: await search('/part') });
    expect([endOf(job), countOf(job, 'changed')]).toEqual([PARTLY, 2]);
    expect(await asker.items(job.id)).toMatchObject([{ path: '/part', detail: 'NOT_SEARCHED' }]);
  });
});

describe('import', () => {
  it('refuses an export that was cut between any two lines', async () => {
    const lines = await exportedLines('/part/open');
    const asArray = (count: number): string[] => [`[${lines.slice(0, count).join(',\n')}]`];
    const cuts = [2, 3].flatMap((count) => [lines.slice(0, count), asArray(count)]);
    for (const cut of [...cuts, [...lines, ...lines.slice(0, 1)]]) {
      const request = { upload: await upload(cut), target: '/cut' };
      expect(await refusalOf('/api/transfer/import-plan', request)).toEqual([400, 'EXPORT_TRUNCATED']);
    }
    const request = { upload: await upload(asArray(lines.length)), target: '/cut' };
    expect(countOf(await asker.run('/api/transfer/import-plan', request), 'create')).toBe(2);
  }, 120_000);

  it('is partly done if it should overwrite a znode of another type', async () => {
    await zk.create('/taken');
    await zk.create('/taken/leaf', 'theirs', { mode: 'ephemeral' });
    const request = { upload: await upload(await exportedLines('/part/open')), target: '/taken' };
    const { id: plan } = await asker.run('/api/transfer/import-plan', request);
    expect(endOf(await asker.run('/api/transfer/import', { plan, overwrite: false }))).toEqual(WHOLE);
    expect(endOf(await asker.run('/api/transfer/import', { plan, overwrite: true }))).toEqual(PARTLY);
  });
});

describe('replace', () => {
  it('refuses a truncated search, except for listed results without children', async () => {
    await zk.create('/many', 'old');
    for (let from = 0; from < JOB_ITEMS_MAX; from += 1_000) {
      const multi = zk.multi();
      for (let index = from; index < from + 1_000; index += 1) multi.create(`/many/n${index}`, 'old');
      await multi.commit();
    }
    const id = await search('/many');
    for (const selection of [{}, { paths: ['/many'] }, { marks: [{ path: '/', isTicked: true }] }]) {
      const request = { search: id, replacement: 'new', ...selection };
      expect(await refusalOf('/api/bulk/replace-plan', request)).toEqual([409, 'SEARCH_TRUNCATED']);
    }
    const job = await replace({ search: id, marks: [{ path: '/many/n0', isTicked: true }] });
    expect([endOf(job), await textAt('/many/n0')]).toEqual([WHOLE, 'new']);
  }, 120_000);

  it.each([
    [undefined, ['failed', 'INSIDE_WORD'], '10.0.0.1,10.0.0.12'],
    [true, WHOLE, '10.0.0.9,10.0.0.12'],
    [false, WHOLE, '10.0.0.9,10.0.0.92'],
  ])('handles a match inside a word if wholeWords is %s', async (wholeWords, end, after) => {
    const path = `/hosts-${wholeWords}`;
    await zk.create(path, '10.0.0.1,10.0.0.12');
    const request = { search: await search(path, '10.0.0.1'), replacement: '10.0.0.9', wholeWords };
    const plan = await asker.run('/api/bulk/replace-plan', request);
    const { job } = (await asker.post('/api/bulk/replace', { plan: plan.id })).json<{ job?: JobView }>();
    if (job !== undefined) await asker.until(job.id);
    expect([endOf(plan), await textAt(path)]).toEqual([end, after]);
  });
});
