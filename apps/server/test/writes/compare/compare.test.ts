import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import type { Fault, JobItems, JobResult, JobView, UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Asker } from '../../asker.ts';
import { declared, line, signedIn, TestSettings } from '../../auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../auth/access/team-page.ts';

// Both ensembles show the same member, each with its own rights and masks.
const settings = new TestSettings(
  [declared('here'), declared('there', { mask: ['/b/secret'] })],
  [
    line('admin', ['local:ada'], ['*']),
    line('editor', ['local:eve', 'local:vic', 'local:nob'], ['here']),
    line('editor', ['local:eve'], ['there']),
    line('viewer', ['local:vic'], ['there']),
  ],
);
const READ_AND_ADMIN = [{ scheme: 'world', id: 'anyone', perms: 17 }];
const SIDES = { path: '/a', otherPath: '/b', ensemble: 'there' };
let page: TeamPage;
let zk: ZooKeeper;
const as = (name: string): Asker => page.as(signedIn(`local:${name}`));

beforeAll(async () => {
  page = await startTeamPage(settings);
  zk = new ZooKeeper(page.member);
  await zk.connect();
  const both = { '': '', '/same': 'x', '/acl': '', '/queue': '', '/secret': 'pin1', '/closed': '' };
  const a = { ...both, '/data': 'old', '/extra': '', '/extra/1': '' };
  const b = { ...both, '/data': 'new', '/secret': 'pin2', '/new': '\0', '/new/1': 'one', '/new/1/2': '' };
  for (const [root, nodes] of Object.entries({ '/a': a, '/b': b }))
    for (const [path, data] of Object.entries(nodes)) await zk.create(root + path, data);
  await zk.setACL('/b/acl', READ_AND_ADMIN);
  await zk.create('/a/closed/child');
  await zk.setACL('/b/closed', [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }]);
  await zk.create('/b/session', '', { mode: 'ephemeral' });
  for (const path of ['/a/queue/x', '/b/queue/x', '/b/queue/x', '/b/queue/x'])
    await zk.multi().create(path).delete(path).commit();
});
afterAll(async () => {
  await zk.close();
  await page.close();
});

async function ended(asker: Asker, route: string, body: object): Promise<JobView> {
  const sent = await asker.post(`/api/c/here/${route}`, body);
  expect(sent.status, sent.text).toBe(200);
  const { id } = sent.json<JobResult>().job;
  const view = async (): Promise<JobView> =>
    (await asker.get(`/api/c/here/jobs/one?id=${id}`)).json<JobResult>().job;
  await expect.poll(async () => (await view()).endedAtMs).not.toBeNull();
  return view();
}

const compare = (asker: Asker, sides: object = SIDES): Promise<JobView> =>
  ended(asker, 'transfer/compare', sides);

async function listed(asker: Asker, { id }: JobView): Promise<string[]> {
  const { items } = (await asker.get(`/api/c/here/jobs/items?id=${id}`)).json<JobItems>();
  return items.map(({ path, what, detail, nodes }) => `${path} ${what} ${detail ?? nodes}`).sort();
}

const choose = (asker: Asker, { id }: JobView, paths: string[], withAcls = true) =>
  asker.post('/api/c/here/transfer/choose-differences', { id, paths, withAcls });

async function apply(asker: Asker, job: JobView, paths: string[], withAcls = true): Promise<JobView> {
  const sent = await choose(asker, job, paths, withAcls);
  expect(sent.status, sent.text).toBe(200);
  const { upload, root } = sent.json<UploadResult>();
  const plan = await ended(asker, 'transfer/import-plan', { upload, target: root });
  const applied = await ended(asker, 'transfer/import', {
    plan: plan.id,
    overwrite: true,
    guard: { reviewed: true },
  });
  expect(applied.query).toMatch(/^comparison:(there: )?\//);
  return applied;
}

describe('a comparison', () => {
  it('lists the counter of a parent only if its children are numbered', async () => {
    const paths = ['', '/flags', '/flags/on', '/jobs', '/jobs/job-0000000000'];
    for (const root of ['/c', '/d']) for (const path of paths) await zk.create(root + path, '');
    for (const path of ['/c/flags/x', '/c/jobs/x']) await zk.multi().create(path).delete(path).commit();
    const job = await compare(as('eve'), { path: '/c', otherPath: '/d' });
    expect(await listed(as('eve'), job)).toEqual(['/c/jobs differs counter']);
  });

  it('lists data, ACLs, counters and missing subtrees, and says what it could not compare', async () => {
    const job = await compare(as('eve'));
    expect(await listed(as('eve'), job)).toEqual([
      '/a/acl differs acl',
      '/a/closed uncompared NOAUTH',
      '/a/data differs data',
      '/a/extra onlyHere 2',
      '/a/new onlyOther 3',
      '/a/queue differs counter',
      '/a/secret uncompared MASKED',
    ]);
    expect(Object.fromEntries(job.counts)).toEqual({
      differs: 3,
      onlyHere: 2,
      onlyOther: 3,
      uncompared: 2,
      equal: 2,
      skipped: 1,
    });
  });

  it('compares masked values for those who may reveal them, and withholds that result from others', async () => {
    const job = await compare(as('ada'));
    expect(await listed(as('ada'), job)).toContain('/a/secret differs data');
    expect((await as('ada').get('/api/c/there/audit')).text).toContain('"use-masked"');
    expect((await as('eve').get(`/api/c/here/jobs/items?id=${job.id}`)).status).toBe(403);
    expect((await choose(as('eve'), job, ['/a/secret'])).json<Fault>().about).toBe('reveal');
  });

  it('needs the right to view the other ensemble, also for its results', async () => {
    for (const ensemble of ['there', 'unknown'])
      expect((await as('nob').post('/api/c/here/transfer/compare', { ...SIDES, ensemble })).status).toBe(403);
    const { id } = await compare(as('eve'), { ...SIDES, path: '/a/new', otherPath: '/b/new' });
    expect((await as('nob').get(`/api/c/here/jobs/items?id=${id}`)).status).toBe(403);
  });

  it('fails if neither side exists', async () => {
    expect((await compare(as('eve'), { path: '/no', otherPath: '/none' })).fault?.code).toBe('NONODE');
  });
});

describe('applying differences', () => {
  it('needs the right to export from the other ensemble', async () => {
    const refused = await choose(as('vic'), await compare(as('vic')), ['/a/data']);
    expect(refused.json<Fault>()).toMatchObject({ code: 'NO_RIGHT', about: 'export' });
  });

  it.each(['/a/data', '/b/data'])('is refused if %s was written after the comparison', async (path) => {
    const job = await compare(as('eve'));
    await zk.setData(path, (await zk.getData(path)).data);
    expect((await choose(as('eve'), job, ['/a/data'])).json<Fault>().code).toBe('SUBTREE_CHANGED');
  });

  it('writes only what was chosen, and keeps ACLs on request', async () => {
    const eve = as('eve');
    await apply(eve, await compare(eve), ['/a/data', '/a/acl'], false);
    expect((await zk.getACL('/a/acl')).acl).toEqual(OPEN_ACL);
    expect(await zk.exists('/a/new')).toBeNull();
    expect(Buffer.from((await zk.getData('/a/data')).data ?? []).toString()).toBe('new');
  });

  it('removes all differences that can be applied, and offers an undo', async () => {
    const eve = as('eve');
    const job = await apply(eve, await compare(eve), ['/a/acl', '/a/new', '/a/queue']);
    expect([job.state, job.undo === null]).toEqual(['done', false]);
    expect(await listed(eve, await compare(eve))).toEqual([
      '/a/closed uncompared NOAUTH',
      '/a/extra onlyHere 2',
      '/a/secret uncompared MASKED',
    ]);
  });
});

it('says if a value is null on one side and empty on the other', async () => {
  await zk.create('/null', null);
  await zk.create('/empty', '');
  const job = await compare(as('ada'), { path: '/null', otherPath: '/empty' });
  expect(await listed(as('ada'), job)).toEqual(['/null differs data null']);
});
