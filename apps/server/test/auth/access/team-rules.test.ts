// @module-tag ci
import { once } from 'node:events';
import {
  type AuditPage,
  type Fault,
  type GuardView,
  type JobView,
  type NodeView,
  type ServerMessage,
  type ShellResult,
  UPLOAD_TYPE,
  type UploadResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { until } from '../../../../../e2e/harness/until.ts';
import type { Asker } from '../../asker.ts';
import { send } from '../../send.ts';
import { declared, line, signedIn, TestSettings } from './team.ts';
import { startTeamPage, type TeamPage } from './team-page.ts';

const WRITES = { mode: null, protect: [], isReasonRequired: false, approval: 'none' } as const;
const LINES = [
  line('admin', ['local:ada'], ['*']),
  line('operator', ['local:olga', 'local:otto'], ['*']),
  line('editor', ['local:eve'], ['*'], ['/eve']),
  line('editor', ['local:ed'], ['hidden'], ['/ed']),
  line('viewer', ['local:val'], ['hidden']),
];
const team = new TestSettings(
  [
    declared('pay', { tag: 'PROD' }),
    declared('strict', { writes: { ...WRITES, isReasonRequired: true, approval: 'subtree' } }),
    declared('hidden', { mask: ['/secrets'] }),
  ],
  LINES,
);
let page: TeamPage;
let ada: Asker;
let olga: Asker;
let otto: Asker;
let eve: Asker;

beforeAll(async () => {
  page = await startTeamPage(team);
  [ada, olga, otto, eve] = ['ada', 'olga', 'otto', 'eve'].map((name) =>
    page.as(signedIn(`local:${name}`)),
  ) as [Asker, Asker, Asker, Asker];
});
afterAll(() => page.close());

const create = (who: Asker, ensemble: string, path: string, guard: object = {}) =>
  who.post(`/api/c/${ensemble}/tree/create`, {
    path,
    data: Buffer.from('a secret').toString('base64'),
    kind: 'persistent',
    guard: { reviewed: true, ...guard },
  });
const codeOf = (sent: { text: string }) => (JSON.parse(sent.text) as Partial<Fault>).code ?? 'ok';
const WHY = { reason: 'Move the payout limit', ticket: 'OPS-1' };

it('an ensemble tagged PROD is locked, and unlocks for one person who says why', async () => {
  expect(codeOf(await create(olga, 'pay', '/limits'))).toBe('LOCKED');
  const unlock = (who: Asker, reason: string) =>
    who.post('/api/c/pay/guard', { action: 'unlock', name: 'pay', reason });
  expect(codeOf(await unlock(eve, WHY.reason))).toBe('NO_RIGHT');
  expect(codeOf(await unlock(olga, 'because'))).toBe('REASON_SHORT');
  const guard = (await unlock(olga, WHY.reason)).json<GuardView>();
  expect([guard.tag, guard.unlock?.reason, guard.unlockedUntilMs !== null]).toEqual([
    'PROD',
    WHY.reason,
    true,
  ]);
  expect(codeOf(await create(olga, 'pay', '/limits'))).toBe('ok');
  expect(codeOf(await create(otto, 'pay', '/others'))).toBe('LOCKED');
  await olga.post('/api/c/pay/guard', { action: 'lock' });
  expect(codeOf(await create(olga, 'pay', '/more'))).toBe('LOCKED');
  const { records } = (await ada.get('/api/c/pay/audit?op=unlock')).json<AuditPage>();
  expect(records.filter(({ outcome }) => outcome === 'ok').map(({ who, reason }) => [who, reason])).toEqual([
    ['olga', WHY.reason],
  ]);
});

it('writes stay below the paths of the line', async () => {
  expect(codeOf(await create(eve, 'hidden', '/eve'))).toBe('ok');
  expect(codeOf(await create(eve, 'hidden', '/eve/own'))).toBe('ok');
  expect(codeOf(await create(eve, 'hidden', '/evening'))).toBe('NO_RIGHT');
  const shell = { session: null, line: 'deleteall /', guard: { reviewed: true, confirm: '/zookeeper' } };
  const refused = (await eve.post('/api/c/hidden/shell', shell)).json<Fault>();
  expect(refused.code).toBe('NO_RIGHT');
  expect(refused.needs?.helpers).toContain('ada');
  expect(refused.needs?.helpers).not.toContain('eve');
});

it('names only helpers who may write where a request writes', async () => {
  const val = page.as(signedIn('local:val'));
  const acl = [{ scheme: 'world', id: 'anyone', perms: 31 }];
  const copy = { kind: 'copy', path: '/ed', target: '/elsewhere' };
  for (const sent of [
    await val.post('/api/c/hidden/bulk/acl', { path: '/elsewhere', acl }),
    await val.post('/api/c/hidden/bulk/copy', copy),
    await eve.post('/api/c/hidden/bulk/copy', copy),
    await eve.post('/api/c/hidden/bulk/copy', { kind: 'move', path: '/eve/own', target: '/ed/moved' }),
    await eve.post('/api/c/hidden/bulk/copy', { kind: 'move', path: '/elsewhere', target: '/eve/moved' }),
  ])
    expect(sent.json<Fault>().needs?.helpers.toSorted()).toEqual(['ada', 'olga', 'otto']);
});

it('says that a role alone does not give access to backups', async () => {
  const { about, next } = (await olga.get('/api/c/hidden/tree/node?path=/&at=backup:x')).json<Fault>();
  expect([about, next]).toEqual(['backup', expect.stringContaining('backups: true')]);
});

it('tells an editor of a locked ensemble who can write and which key lets editors write', async () => {
  const shell = { session: null, line: 'create /eve/a', guard: { reviewed: true } };
  for (const sent of [await create(eve, 'pay', '/eve/a'), await eve.post('/api/c/pay/shell', shell)]) {
    const { code, next, needs } = sent.json<Fault>();
    expect([sent.status, code, needs?.role]).toEqual([423, 'LOCKED', 'operator']);
    expect(needs?.helpers.toSorted()).toEqual(['ada', 'olga', 'otto']);
    expect(next).toContain('writes: { mode: review }');
    expect(next).not.toMatch(/unlock/i);
  }
  const { next, needs } = (await create(otto, 'pay', '/others')).json<Fault>();
  expect([next.startsWith('Type its name to unlock it'), needs]).toEqual([true, undefined]);

  const { ensembles } = team.current();
  const opened = declared('pay', { tag: 'PROD', writes: { ...WRITES, mode: 'review' } });
  team.change({ ensembles: [opened, ...ensembles.slice(1)] });
  const sent = await create(eve, 'pay', '/eve/a');
  team.change({ ensembles });
  expect(codeOf(sent)).toBe('ok');
});

it('each write needs a reason and a ticket where the file demands them', async () => {
  expect(codeOf(await create(olga, 'strict', '/apps', { reason: 'only a reason' }))).toBe('REASON_NEEDED');
  expect(codeOf(await create(olga, 'strict', '/apps', WHY))).toBe('ok');
  expect(codeOf(await create(olga, 'strict', '/apps/a', WHY))).toBe('ok');
});

async function planned(who: Asker): Promise<JobView> {
  const { id } = await who.start('/api/c/strict/bulk/delete-plan', { path: '/apps' });
  const plan = await untilJob(who, id, isOver);
  return who.start('/api/c/strict/bulk/delete', {
    plan: plan.id,
    digest: plan.digest,
    guard: { reviewed: true, ...WHY },
  });
}
const jobOf = (who: Asker, id: string) => who.get(`/api/c/strict/jobs/one?id=${id}`);
function untilJob(who: Asker, id: string, isSo: (job: JobView) => boolean): Promise<JobView> {
  return until(`job ${id} satisfies ${isSo}`, async () => {
    const { job } = (await jobOf(who, id)).json<{ job: JobView }>();
    return isSo(job) && job;
  });
}
const isWaiting = ({ fault }: JobView) => fault?.code === 'APPROVAL_NEEDED';
const isOver = ({ endedAtMs }: JobView) => endedAtMs !== null;

it('a write to a subtree waits for approval, which is void once the subtree changes', async () => {
  const approve = (who: Asker, id: string, more: object = {}) =>
    who.post('/api/c/strict/jobs/approve', { id, ...more });
  const { id } = await planned(olga);
  expect((await untilJob(olga, id, isWaiting)).state).toBe('waiting');
  for (const list of ['activity?', 'activity/latest?level=notable&']) {
    const entries = async () =>
      (await otto.get(`/api/c/strict/${list}from=0&to=${Date.now() + 60_000}`)).json<{ entries: object[] }>()
        .entries;
    await expect.poll(entries).not.toContainEqual(expect.objectContaining({ job: id }));
    expect(await entries()).not.toEqual([]);
  }
  expect(codeOf(await approve(olga, id))).toBe('OWN_PLAN');
  expect(codeOf(await approve(eve, id))).toBe('NO_RIGHT');
  expect(codeOf(await approve(olga, id, { alone: 'the site is down' }))).toBe('NO_RIGHT');
  expect(codeOf(await create(otto, 'strict', '/apps/b', WHY))).toBe('ok');
  expect(codeOf(await approve(otto, id))).toBe('ok');
  expect((await untilJob(olga, id, isOver)).fault?.code).toBe('SUBTREE_CHANGED');

  const alone = await planned(ada);
  await untilJob(ada, alone.id, isWaiting);
  expect(codeOf(await approve(ada, alone.id, { alone: 'the site is down' }))).toBe('ok');
  expect((await untilJob(ada, alone.id, isOver)).state).toBe('done');
  const { messages } = (await ada.get('/api/c/strict/alerts')).json<{
    messages: { alert: { rule: string; about: string } }[];
  }>();
  expect(messages[0]?.alert).toMatchObject({ rule: 'no-approval' });
  expect(messages[0]?.alert.about).toContain('the site is down');

  const shell = { session: null, line: 'deleteall /apps', guard: { reviewed: true, ...WHY } };
  expect(codeOf(await ada.post('/api/c/strict/shell', shell))).toBe('SUBTREE_BY_JOB');
  // The page's shell shows the plan, and its job waits like any other.
  await ada.post('/api/c/strict/shell', { ...shell, line: 'create /asked' });
  const ask = async (consent: object) =>
    (
      await ada.post('/api/c/strict/shell', { ...shell, line: 'deleteall /asked', consent })
    ).json<ShellResult>();
  const plan = (await ask({})).question?.plan ?? '';
  await untilJob(ada, plan, isOver);
  const { job = '' } = await ask({ plan });
  await untilJob(ada, job, isWaiting);
  expect(codeOf(await approve(olga, job))).toBe('ok');
  expect(await untilJob(ada, job, isOver)).toMatchObject({ state: 'done', fault: null });
});

it('edits that are saved together need the right on each znode, and wait for approval', async () => {
  const paths = ['/eve', '/not-eves'];
  const read = async (path: string) =>
    (await olga.get(`/api/c/strict/tree/node?path=${path}`)).json<NodeView>();
  const values = async () => (await Promise.all(paths.map(read))).map(({ data }) => data);
  for (const path of paths) await create(olga, 'strict', path, WHY);
  const edits = (await Promise.all(paths.map(read))).map(({ path, stat: { czxid, version } }) => ({
    path,
    data: '',
    czxid,
    version,
  }));
  const { id: plan } = await eve.start('/api/c/strict/bulk/edit-plan', { edits });
  await untilJob(eve, plan, isOver);
  const request = { plan, guard: { reviewed: true, ...WHY } };
  expect(codeOf(await eve.post('/api/c/strict/bulk/edit', request))).toBe('NO_RIGHT');
  const { id } = await olga.start('/api/c/strict/bulk/edit', request);
  await untilJob(olga, id, isWaiting);
  expect(await values()).not.toContain('');
  await otto.post('/api/c/strict/jobs/approve', { id });
  await untilJob(olga, id, isOver);
  expect(await values()).toEqual(['', '']);
});

describe('the plan of a job that waits for approval', () => {
  const guard = { reviewed: true, ...WHY };
  const start = async (route: string, body: object, isSo = isWaiting): Promise<JobView> =>
    untilJob(olga, (await olga.start(`/api/c/strict/${route}`, body)).id, isSo);
  /** Returns the plan as the second person gets it, and cancels the job. */
  async function planOf({ id }: Pick<JobView, 'id'>) {
    const { plan } = await untilJob(otto, id, isWaiting);
    await olga.post('/api/c/strict/jobs/cancel', { id });
    expect((await untilJob(otto, id, isOver)).plan).toBeUndefined();
    return { ...plan, counts: Object.fromEntries(plan?.counts ?? []) };
  }
  beforeAll(async () => {
    for (const path of ['/plan', '/plan/a', '/plan/b']) await create(olga, 'strict', path, WHY);
  });

  it('has the author, the reason, the ticket, the number of znodes and the ACL without secrets', async () => {
    const acl = [
      { scheme: 'world', id: 'anyone', perms: 31 },
      { scheme: 'digest', id: 'app:sesame', perms: 1 },
    ];
    expect(await planOf(await start('bulk/acl', { path: '/plan', acl, guard }))).toMatchObject({
      ...WHY,
      authorId: (await olga.get('/api/c/strict/guard')).json<GuardView>().access?.id ?? 'missing',
      paths: ['/plan'],
      nodes: 3,
      acl: [acl[0], { ...acl[1], id: 'app:x' }],
    });
  });

  it('shows that an ACL of the scheme auth fails without a login, and hides a password in it', async () => {
    const acl = [{ scheme: 'auth', id: 'app:sesame', perms: 31 }];
    const plan = await planOf(await start('bulk/acl', { path: '/plan', acl, guard }));
    expect(plan).toMatchObject({ nodes: 0, counts: { failed: 3 }, acl: [{ id: 'app:x' }] });
  });

  it('has only the ticked rows', async () => {
    const { id, digest } = await start('bulk/delete-plan', { path: '/plan' }, isOver);
    const ticks = { subtrees: [{ path: '/plan/a', isTicked: false }] };
    const job = await start('bulk/delete', { plan: id, digest, ticks, guard });
    expect((await otto.get(`/api/c/strict/jobs/plan?id=${job.id}`)).json()).toMatchObject({
      rows: [{ path: '/plan/b' }],
    });
    expect(await planOf(job)).toMatchObject({ nodes: 1, counts: { persistent: 1, unticked: 2 } });
  });

  it('has the counts of a delete', async () => {
    const { id, digest } = await start('bulk/delete-plan', { path: '/plan' }, isOver);
    const plan = await planOf(await start('bulk/delete', { plan: id, digest, guard }));
    expect(plan).toMatchObject({ nodes: 3, preview: id, counts: { persistent: 3, undoable: 1 } });
  });

  it.each([
    [true, 2, { create: 1, change: 1 }],
    [false, 1, { create: 1, kept: 1 }],
  ])('has the counts of an import with overwrite %s', async (overwrite, nodes, counts) => {
    const headers = { ...olga.headers, 'content-type': UPLOAD_TYPE };
    const file = { method: 'POST', headers, body: 'a: other\nc: new\n' };
    const { upload } = (await send(`${page.base}/api/c/strict/transfer/upload`, file)).json<UploadResult>();
    const { id } = await start('transfer/import-plan', { upload, target: '/plan' }, isOver);
    const plan = await planOf(await start('transfer/import', { plan: id, overwrite, guard }));
    expect(plan).toMatchObject({ paths: ['/plan'], overwrite, nodes, counts, preview: id });
  });

  it('has both subtrees of a move, and the writes of its undo', async () => {
    const move = await start('bulk/copy', { kind: 'move', path: '/plan', target: '/moved', guard });
    expect(move.plan).toMatchObject({ paths: ['/moved', '/plan'], nodes: 3 });
    await otto.post('/api/c/strict/jobs/approve', { id: move.id });
    const { undo } = await untilJob(olga, move.id, isOver);
    const { job } = (await olga.post('/api/c/strict/undo', { id: undo?.id, guard })).json<{ job: string }>();
    expect(await planOf({ id: job })).toMatchObject({ nodes: 6, counts: { create: 3, delete: 3 } });
  });
});

it('masked values are hidden, and each reveal is recorded', async () => {
  await create(ada, 'hidden', '/secrets');
  await create(ada, 'hidden', '/secrets/key');
  const at = '/api/c/hidden/tree/node?path=/secrets/key';
  for (const who of [olga, ada]) {
    const node = (await who.get(at)).json<NodeView>();
    expect([node.data, node.isMasked]).toEqual(['', true]);
  }
  expect(codeOf(await olga.get(`${at}&reveal=true`))).toBe('NO_RIGHT');
  const shown = (await ada.get(`${at}&reveal=true`)).json<NodeView>();
  expect(Buffer.from(shown.data, 'base64').toString()).toBe('a secret');
  const conflict = {
    path: '/secrets/key',
    data: '',
    version: 7,
    guard: { reviewed: true, overwriteMasked: true },
  };
  expect((await olga.post('/api/c/hidden/tree/set', conflict)).text).not.toContain(shown.data);

  const get = { session: null, line: 'get /secrets/key' };
  expect(codeOf(await olga.post('/api/c/hidden/shell', get))).toBe('NO_RIGHT');
  const printed = (await ada.post('/api/c/hidden/shell', get)).json<ShellResult>();
  expect(JSON.stringify(printed.lines)).toContain('a secret');

  const query = { under: '/', query: 'secret', in: ['data'], as: 'text', matchCase: true };
  const details = async (who: Asker, more: object) => {
    const sent = await who.post('/api/c/hidden/tree/matches', { ...query, paths: ['/secrets/key'], ...more });
    return sent.json<{ matches: { detail: string | null }[] }>().matches.map(({ detail }) => detail);
  };
  expect([await details(olga, {}), await details(ada, {})]).toEqual([[], ['a secret']]);
  expect(await details(ada, { query: 'key', in: ['name'] })).toEqual([null]);
  const found = async (who: Asker) => {
    const { job } = (await who.post('/api/c/hidden/bulk/search', query)).json<{ job: JobView }>();
    const ended = await until('the search ends', async () => {
      const now = (await who.get(`/api/c/hidden/jobs/one?id=${job.id}`)).json<{ job: JobView }>().job;
      return isOver(now) && now;
    });
    return ended.itemsFound;
  };
  const [forAda, forOlga] = [await found(ada), await found(olga)];
  expect(forAda - forOlga).toBe(2);
  const copy = { kind: 'copy', path: '/secrets', target: '/open', guard: { reviewed: true } };
  expect(codeOf(await olga.post('/api/c/hidden/bulk/copy', copy))).toBe('NO_RIGHT');

  const { records } = (await ada.get('/api/c/hidden/audit?op=reveal')).json<AuditPage>();
  expect(records.map(({ who, path }) => [who, path])).toEqual([
    ['ada', '/secrets/key'],
    ['ada', '/secrets/key'],
    ['ada', '/secrets/key'],
  ]);
});

it('everybody reads their own audit records, and only those of the ensemble', async () => {
  const { records } = (await olga.get('/api/c/hidden/audit')).json<AuditPage>();
  expect(records.length).toBeGreaterThan(0);
  expect(records.filter(({ who, connection }) => who !== 'olga' || connection !== 'hidden')).toEqual([]);
  expect(codeOf(await olga.get('/api/c/hidden/audit?who=ada'))).toBe('NO_RIGHT');
});

it('users can add a login to their own shell, but not to the shared connection', async () => {
  const body = { scheme: 'digest', auth: 'ada:secret' };
  expect(codeOf(await ada.post('/api/c/hidden/identity', body))).toBe('IDENTITY_SHARED');
  const shell = { session: null, line: 'addauth digest ada:secret' };
  expect(codeOf(await ada.post('/api/c/hidden/shell', shell))).toBe('ok');
});

it('a lost role closes open pages and stops running jobs', async () => {
  const socket = new WebSocket(`${page.base.replace('http', 'ws')}/api/c/strict/stream`, {
    headers: otto.headers,
  });
  const messages: ServerMessage[] = [];
  socket.on('message', (data) => messages.push(JSON.parse(String(data))));
  await once(socket, 'open');
  const { ticket } = (await otto.post('/api/ticket', {})).json<{ ticket: string }>();
  socket.send(JSON.stringify({ type: 'hello', ticket }));
  await create(ada, 'strict', '/many', WHY);
  await create(ada, 'strict', '/many/one', WHY);
  const copy = { kind: 'copy', path: '/many', target: '/copied', guard: { reviewed: true, ...WHY } };
  const job = await otto.start('/api/c/strict/bulk/copy', copy);
  await untilJob(otto, job.id, isWaiting);
  team.grant(LINES.slice(0, 1));
  await once(socket, 'close');
  expect(messages.at(-1)).toMatchObject({ type: 'refused', fault: { code: 'NO_RIGHT' } });
  expect(codeOf(await otto.get('/api/c/strict/guard'))).toBe('NO_RIGHT');
  await ada.post('/api/c/strict/jobs/approve', { id: job.id });
  expect((await untilJob(ada, job.id, isOver)).fault?.code).toBe('NO_RIGHT');
  team.grant(LINES);
});
