import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { AuditPage, Fault, JobResult, JobView, PlanRows, UndoResult } from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import type { Asker } from '../../asker.ts';
import { declared, line, signedIn, TestSettings } from '../../auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../auth/access/team-page.ts';

const settings = new TestSettings(
  [declared('here', { mask: ['/app/db', '/safe', '/vault'] }), declared('there', { mask: ['/keys/pin'] })],
  [
    line('admin', ['local:ada'], ['*']),
    line('editor', ['local:eve', 'local:vic', 'local:nob'], ['here']),
    line('editor', ['local:eve', 'local:tom'], ['there']),
    line('viewer', ['local:vic'], ['there']),
    line('viewer', ['local:tom'], ['here']),
  ],
);
const guard = { reviewed: true };
let dataDir: string;
let member: Awaited<ReturnType<typeof startServer>>;
let page: TeamPage;
let here: ZooKeeper;
let there: ZooKeeper;
const as = (name: string): Asker => page.as(signedIn(`local:${name}`));

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-source-'));
  member = await startServer(zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' }), {
    logger: lineLogger(() => undefined),
  });
  page = await startTeamPage(settings, { there: member.clientPort as number });
  [here, there] = [new ZooKeeper(page.member), new ZooKeeper(`127.0.0.1:${member.clientPort}`)];
  await Promise.all([here.connect(), there.connect()]);
  const nodes = { '/app': '', '/app/db': 'host=a', '/keys': '', '/keys/pin': 'sesame' };
  for (const [path, data] of Object.entries(nodes)) await there.create(path, data);
  await there.create('/app/live', '', { mode: 'ephemeral' });
});
afterAll(async () => {
  await Promise.all([here.close(), there.close()]);
  await page.close();
  await member.stop();
  await rm(dataDir, { recursive: true, force: true });
});

async function ended(asker: Asker, id: string): Promise<JobView> {
  const view = async () => (await asker.get(`/api/c/here/jobs/one?id=${id}`)).json<JobResult>().job;
  await until(`job ${id} has ended`, async () => (await view()).endedAtMs !== null);
  return view();
}

async function run(asker: Asker, route: string, body: object): Promise<JobView> {
  const sent = await asker.post(`/api/c/here/bulk/${route}`, body);
  expect(sent.status, sent.text).toBe(200);
  return ended(asker, sent.json<JobResult>().job.id);
}

const copyOf = (path: string, target = path) => ({ kind: 'copy', path, target, ensemble: 'there' });
const refusal = async (name: string, route: string, body: object): Promise<Fault> =>
  (await as(name).post(`/api/c/here/bulk/${route}`, body)).json<Fault>();
const textAt = async (zk: ZooKeeper, path: string) =>
  Buffer.from((await zk.getData(path)).data ?? []).toString();

describe('a copy from another ensemble', () => {
  it('writes what its preview showed to the same path, is audited here, and can be undone', async () => {
    const eve = as('eve');
    const plan = await run(eve, 'copy-plan', copyOf('/app'));
    expect(Object.fromEntries(plan.counts)).toMatchObject({ create: 2, skipped: 1, likelyContainers: 1 });
    expect(await here.exists('/app')).toBeNull();
    await there.setData('/app/db', 'host=b');
    const job = await run(eve, 'copy', { ...copyOf('/app'), plan: plan.id, guard });
    expect(job).toMatchObject({ state: 'done', fault: null, query: 'there' });
    expect(await textAt(here, '/app/db')).toBe('host=a');
    const { records } = (await as('ada').get('/api/c/here/audit')).json<AuditPage>();
    expect(records).toContainEqual(expect.objectContaining({ op: 'create', path: '/app/db', who: 'eve' }));
    const undo = await eve.post('/api/c/here/undo', { id: job.undo?.id, guard });
    await ended(eve, undo.json<{ job: string }>().job);
    expect(await here.exists('/app')).toBeNull();
    expect(await textAt(there, '/app/db')).toBe('host=b');
  });

  it.each([
    ['nob', 'view'],
    ['vic', 'export'],
    ['tom', 'edit'],
  ])(
    'is refused to %s, who lacks the right %s, also with the preview of another user',
    async (name, about) => {
      const body = copyOf('/app', '/refused');
      const { id } = await run(as('eve'), 'copy-plan', body);
      expect(await refusal(name, 'copy-plan', body)).toMatchObject({ code: 'NO_RIGHT', about });
      expect(await refusal(name, 'copy', { ...body, plan: id, guard })).toMatchObject({
        code: 'NO_RIGHT',
        about,
      });
    },
  );

  it('needs the right to reveal a value that is masked there, hides it in the plan, and audits that there', async () => {
    expect((await run(as('eve'), 'copy-plan', copyOf('/keys'))).fault?.about).toBe('reveal');
    const ada = as('ada');
    const { id } = await run(ada, 'copy-plan', copyOf('/keys'));
    const { rows } = (await ada.get(`/api/c/here/jobs/plan?id=${id}`)).json<PlanRows>();
    expect(rows.at(-1)).toMatchObject({ path: '/keys/pin', data: { after: { isMasked: true, text: null } } });
    expect(rows.map(({ warnings }) => warnings)).toEqual([[], ['unmasked']]);
    const refused = await refusal('ada', 'copy', { ...copyOf('/keys'), plan: id, guard });
    expect(refused).toMatchObject({ code: 'MASK_NEEDED', about: '/keys/pin' });
    await run(ada, 'copy', { ...copyOf('/keys', '/safe'), guard });
    expect(await textAt(here, '/safe/pin')).toBe('sesame');
    expect((await ada.get('/api/c/there/audit')).text).toContain('"use-masked"');
  });

  it('is stopped by a protected path here, by a move, and by the preview of another source', async () => {
    await as('ada').post('/api/c/here/guard', { action: 'protect', prefixes: ['/guarded'] });
    expect((await refusal('eve', 'copy', { ...copyOf('/app', '/guarded/a'), guard })).code).toBe('PROTECTED');
    expect((await refusal('eve', 'copy', { ...copyOf('/app'), kind: 'move', guard })).code).toBe(
      'BAD_REQUEST',
    );
    const { id } = await run(as('eve'), 'copy-plan', copyOf('/app', '/b'));
    const local = { kind: 'copy', path: '/app', target: '/b', plan: id, guard };
    expect((await refusal('eve', 'copy', local)).code).toBe('PLAN_NOT_READY');
  });
});

it('warns of containers and of quotas only in the plan of a move that has them', async () => {
  for (const path of ['/plain', '/plain/a', '/queue']) await here.create(path);
  await here.create('/queue/item-', 'x', { mode: 'persistentSequential' });
  const limits = { nodesSoft: 9, nodesHard: null, bytesSoft: null, bytesHard: null };
  await as('ada').post('/api/c/here/quota', { path: '/queue', limits, guard });
  const counts = async (path: string) =>
    Object.fromEntries((await run(as('eve'), 'copy-plan', { kind: 'move', path, target: '/moved' })).counts);
  expect(await counts('/queue')).toMatchObject({ likelyContainers: 1, quotasLeft: 1 });
  expect(Object.keys(await counts('/plain')).join()).not.toMatch(/likelyContainers|quotasLeft/);
});

it('copies a whole tree to the root, lists 2 before 10, and overwrites nothing', async () => {
  const paths = ['/top1', '/top2', '/top10'];
  for (const path of [...paths, '/taken']) await there.create(path, 'theirs');
  await there.setData('/', 'theirs');
  await here.create('/taken', 'ours');
  const plan = await run(as('ada'), 'copy-plan', copyOf('/'));
  const { rows } = (await as('ada').get(`/api/c/here/jobs/plan?id=${plan.id}`)).json<PlanRows>();
  expect(rows.map(({ path }) => path).filter((path) => /^\/(top|zookeeper|$)/.test(path))).toEqual(paths);
  const ticks = { subtrees: [{ path: '/keys/pin', isTicked: false }] };
  await run(as('ada'), 'copy', { ...copyOf('/'), plan: plan.id, ticks, guard });
  const texts = await Promise.all(['/', '/top10', '/taken'].map((path) => textAt(here, path)));
  expect(texts).toEqual(['', 'theirs', 'ours']);
});

describe('an undo after a move below a mask', () => {
  let ada: Asker;
  let eve: Asker;
  /** Undo ids of the move, and of the writes before it. */
  let ids: Record<'create' | 'set' | 'delete' | 'move', string>;

  async function write(line: string): Promise<string> {
    const sent = await eve.post('/api/c/here/shell', { session: null, line, guard });
    return sent.json<UndoResult>().undo?.id ?? '';
  }
  const move = async (path: string, target: string) =>
    (await run(ada, 'copy', { kind: 'move', path, target, guard })).id;
  const undo = async (asker: Asker, id: string) =>
    (await asker.post('/api/c/here/undo', { id, guard })).json<UndoResult & Partial<Fault>>();
  const newestRecords = async (count = 2) =>
    (await ada.get('/api/c/here/audit')).json<AuditPage>().records.slice(0, count);

  beforeAll(async () => {
    [ada, eve] = [as('ada'), as('eve')];
    for (const path of ['/vault', '/box', '/box/set', '/box/deleted']) await here.create(path, 'secret');
    ids = {
      create: await write('create /box/created secret'),
      set: await write('set /box/set other'),
      delete: await write('delete /box/deleted'),
      move: await move('/box', '/vault/box'),
    };
    await here.create('/box');
  });

  it.each(['set', 'delete', 'move'] as const)('needs the right reveal to undo the %s', async (kind) => {
    expect(await undo(eve, ids[kind])).toMatchObject({ code: 'NO_RIGHT', about: 'reveal' });
    expect(await here.exists('/box')).toMatchObject({ numChildren: 0 });
  });

  it('audits the unmasking before the single write that restores a moved value', async () => {
    expect(await undo(ada, ids.delete)).toMatchObject({ code: 'UNMASKS' });
    const confirmed = await ada.post('/api/c/here/undo', {
      id: ids.delete,
      guard: { ...guard, unmask: true },
    });
    expect(confirmed.json()).toMatchObject({ job: null });
    expect(await textAt(here, '/box/deleted')).toBe('secret');
    expect(await newestRecords(2)).toMatchObject([
      { op: 'create', path: '/box/deleted' },
      { op: 'unmask', path: '/box/deleted', who: 'ada', outcome: 'ok' },
    ]);
  });

  it('neither needs nor audits a reveal for a value that was written after the move', async () => {
    await here.create('/box/later', 'open');
    expect(await undo(eve, await write('delete /box/later'))).toMatchObject({ job: null });
    expect(await newestRecords()).toMatchObject([{ op: 'create' }, { op: 'delete' }]);
  });

  it('needs no right reveal if it writes no value, or only below a mask', async () => {
    expect(await undo(eve, ids.create)).toMatchObject({ code: 'NONODE' });
    const result = await undo(eve, await move('/vault/box', '/vault/other'));
    expect(result).toEqual({ job: expect.any(String) });
    expect(await ended(eve, result.job ?? '')).toMatchObject({ state: 'done', fault: null });
  });
});
