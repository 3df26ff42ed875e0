import { ZooKeeper } from '@vivarium/client';
import type { Fault, ShellBody, ShellResult } from '@vivarium/contract';
import { joinPath, OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { seeds } from '../../../../e2e/harness/runs.ts';
import { WRITES_AT_ONCE } from '../../src/writes/execution/job-writes.ts';
import { Asker, countOf } from '../asker.ts';
import { enter, startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { SHELL_LINES } from '../http/routes/shell-lines.ts';
import { seeded } from '../seeded.ts';
import { beforeNth, type OnRequest } from '../slow-link.ts';

const LOGIN = 'ada:secret';
const SEEDS = seeds(4);
const LINES = 30;

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;
let onRequest: OnRequest = async () => undefined;

beforeAll(async () => {
  page = await startTestDashboard({ onRequest: (request) => onRequest(request) });
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
  await other.addAuth('digest', LOGIN);
});
afterAll(async () => {
  await other.close();
  await page.close();
});

/** Opens a shell. Its function returns the result of a line, or the refusal. */
function openShell(): (line: string, more?: Partial<ShellBody>) => Promise<ShellResult & Partial<Fault>> {
  let session: string | null = null;
  return async (line, more) => {
    const result = (await asker.post('/api/shell', { session, line, ...more })).json<ShellResult & Fault>();
    session = result.session ?? session;
    return result;
  };
}

async function undo(id: string): Promise<void> {
  const sent = await asker.post('/api/undo', { id });
  expect(sent.status, sent.text).toBe(200);
  const { job } = sent.json<{ job: string | null }>();
  if (job !== null) expect(await asker.until(job)).toMatchObject({ state: 'done', fault: null });
}

/** Describes every znode at and below a path. The usage of a quota is left out, because the server counts it. */
async function treeAt(path: string): Promise<string[]> {
  return (await other.exists(path)) === null ? [] : existingTreeAt(path);
}

async function existingTreeAt(path: string): Promise<string[]> {
  if (path.endsWith('/zookeeper_stats')) return [];
  const [{ data, stat }, { acl }] = await Promise.all([other.getData(path), other.getACL(path)]);
  const children = stat.numChildren === 0 ? [] : (await other.getChildren(path)).children;
  const below = await Promise.all(children.sort().map((name) => existingTreeAt(joinPath(path, name))));
  return [`${path} ${JSON.stringify([data && Buffer.from(data).toString('latin1'), acl])}`, ...below.flat()];
}

/** For each command that changes znodes: a generator of its lines. */
function generators(draw: (below: number) => number, paths: () => readonly string[], hasLogin: boolean) {
  const one = (...all: readonly string[]): string => all[draw(all.length)] ?? '';
  const path = (): string => one(...paths());
  const version = (): string => one('', '', '', '-v 0', '-v 1', '-v -1');
  const acl = (): string =>
    one('world:anyone:cdrwa', 'ip:127.0.0.1:cdrwa', hasLogin ? 'auth::cdrwa' : 'world:anyone:cdra');
  return {
    create: () =>
      `create ${one('', '', '-s', '-e', '-e -s', '-c', '-t 900000', '-s -t 900000')} ${path()}/n${draw(9)} ${one('', '""', 'é', `v ${acl()}`)}`,
    set: () => `set ${version()} ${path()} ${one('""', `v${draw(9)}`, '-b AP8=')}`,
    delete: () => `delete ${version()} ${path()}`,
    deleteall: () => `deleteall ${path()}`,
    setAcl: () => `setAcl ${one('', '-R')} ${version()} ${path()} ${acl()}`,
    setquota: () =>
      `setquota ${one('-n', '-b', '-N', '-B')} ${900 + draw(99)} ${one(path(), paths()[0] ?? '')}`,
    delquota: () => `delquota ${one('', '', '-n', '-B')} ${one(path(), paths()[0] ?? '')}`,
  };
}

describe('generated sequences of shell commands', () => {
  const undone = new Set<string>();

  it.each(SEEDS)('are undone in reverse order, back to the first tree: seed %i', async (seed) => {
    const root = `/seed${seed}`;
    const names = ['a', 'b', 'c'].flatMap((top) => [top, `${top}/x`, `${top}/x/y`, `${top}/z`]);
    await other.create(root);
    for (const [index, name] of names.entries())
      await other.create(`${root}/${name}`, [null, '', name][index % 3]);
    const state = async () => [...(await treeAt(root)), ...(await treeAt(`/zookeeper/quota${root}`))];
    const run = openShell();
    const hasLogin = seed % 2 === 0;
    if (hasLogin) await run(`addauth digest ${LOGIN}`);
    await run(`setquota -N 500 ${root}/a`);
    let now = await state();
    const paths = () =>
      now.map((line) => line.split(' ')[0] ?? '').filter((path) => path.startsWith(`${root}/`));
    const draw = seeded(seed);
    const makers = Object.entries(generators(draw, () => [`${root}/a`, ...paths()], hasLogin));
    const done: { line: string; id: string; before: string[] }[] = [];
    for (let count = 0; count < LINES; count += 1) {
      const [command, make] = makers[draw(makers.length)]!;
      const line = make();
      const before = now;
      if (command.startsWith('delete')) {
        // No undo brings back an ephemeral node.
        const ephemerals = (await run('getEphemerals')).lines.flatMap(({ parts }) => parts);
        if (JSON.stringify(ephemerals).includes(line.split(' ').at(-1) ?? '')) continue;
      }
      const result = await run(line);
      expect(result.exitCode, `${line}: ${result.code}`).toBeDefined();
      now = await state();
      if (result.undo === undefined) expect(now, `${line} has no undo`).toEqual(before);
      else {
        done.push({ line, id: result.undo.id, before });
        undone.add(line.includes(' -R ') ? 'setAcl -R' : command);
      }
    }
    for (const { line, id, before } of done.reverse()) {
      await undo(id).catch((cause: unknown) => Promise.reject(new Error(`undo of ${line}`, { cause })));
      expect(await state(), `undo of ${line}`).toEqual(before);
    }
  });

  it('contain every command that changes znodes', () => {
    const writing = Object.entries(SHELL_LINES).filter(
      ([, [right]]) => right === 'edit' || right === 'maintain',
    );
    expect([...undone].sort()).toEqual([...writing.map(([name]) => name), 'setAcl -R'].sort());
  });
});

describe('a script’s deleteall that ZooKeeper would refuse in part', () => {
  const FAILED = [{ stream: 'err', parts: ['Failed to delete some node(s) in the subtree!'] }];
  const guard = { reviewed: true, confirm: '/zookeeper' };

  it.each(['/', '/zookeeper', '/zookeeper/quota'])('deletes nothing of %s', async (path) => {
    const run = openShell();
    await run(`addauth digest ${LOGIN}`);
    const { path: limited } = await other.create('/limited', null, 'persistentSequential');
    await run(`setquota -n 5 ${limited}`);
    const before = await treeAt(path);
    expect((await run(`deleteall ${path}`, { guard })).lines).toEqual(FAILED);
    expect(await treeAt(path)).toEqual(before);
  });

  it.each([
    ['/inner', '/inner/top/shut', 'world:anyone:crwa'],
    ['/outer', '/outer', 'world:anyone:crwa'],
    ['/unread', '/unread', 'world:anyone:c'],
  ])('deletes nothing of %s/top if %s has the ACL %s', async (root, shut, acl) => {
    const run = openShell();
    for (const name of ['', '/top', '/top/open', '/top/shut', '/top/shut/a']) await other.create(root + name);
    await run(`setAcl ${shut} ${acl}`, { guard: { lockOut: true } });
    const before = await treeAt(`${root}/top`);
    expect((await run(`deleteall ${root}/top`)).lines).toEqual(FAILED);
    expect(await treeAt(`${root}/top`)).toEqual(before);
  });

  it('goes ahead below a parent that allows deletes but no reads', async () => {
    const run = openShell();
    for (const name of ['', '/top', '/top/a']) await other.create(`/unlit${name}`);
    await run('setAcl /unlit world:anyone:cd', { guard: { lockOut: true } });
    expect((await run('deleteall /unlit/top')).lines).toEqual([]);
    expect(await other.exists('/unlit/top')).toBeNull();
  });
});

describe('a shell that asks', () => {
  it('refuses to delete the root before it asks', async () => {
    const refused = await openShell()('deleteall /', { consent: {} });
    expect([refused.code, refused.question]).toEqual(['ROOT_UNDELETABLE', undefined]);
  });

  it('deletes a subtree only with its plan, the typed name and consent to its ephemeral nodes', async () => {
    await other.create('/big');
    await Promise.all(Array.from({ length: 21 }, (_, index) => other.create(`/big/${index}`)));
    await other.create('/big/live', null, 'ephemeral');
    const run = openShell();
    const plan = (await run('deleteall /big', { consent: {} })).question?.plan ?? '';
    expect((await asker.until(plan)).total).toBe(23);
    const confirm = (more: object, line = 'deleteall /big') => run(line, { consent: { plan, ...more } });
    expect((await confirm({})).code).toBe('WRONG_NAME');
    expect((await confirm({ typedName: 'big' })).code).toBe('EPHEMERALS_INSIDE');
    expect((await confirm({}, 'deleteall /big/1')).code).toBe('PLAN_NOT_READY');
    const { job = '' } = await confirm({ typedName: 'big', ephemeralsToo: true });
    expect(countOf(await asker.until(job), 'deleted')).toBe(23);
    expect((await run('history')).lines.at(-1)?.parts).toEqual(['1 - history']);
    await undo(job);
    expect((await other.getChildren('/big')).children).toHaveLength(21);
  });

  it('says beforehand what cannot be undone, and a script is not asked', async () => {
    await other.create('/blind', 'old', { acl: [{ scheme: 'world', id: 'anyone', perms: 2 }] });
    const run = openShell();
    await run('create -e /mine');
    for (const [line, final] of [
      ['set /blind new', 'unreadable'],
      ['delete /mine', 'ephemeral'],
      ['reconfig -remove 3', 'ensemble'],
      ['handover', 'ensemble'],
    ] as const)
      expect((await run(line, { consent: {} })).question?.final).toBe(final);
    expect(await other.exists('/mine')).not.toBeNull();
    expect(await run('delete /mine', { consent: {}, guard: { irreversible: true } })).toMatchObject({
      exitCode: 0,
    });
    const blind = await run('set -v 0 /blind new', { guard: { irreversible: true } });
    expect([blind.exitCode, blind.undo]).toEqual([0, undefined]);
  });
});

it('a shell’s login serves only its owner’s undo, and shows others no value', async () => {
  const run = openShell();
  await run(`addauth digest ${LOGIN}`);
  for (const path of ['/locked', '/locked/key']) await run(`create ${path} hunter2 auth::cdrwa`);
  const id = (await run('set /locked/key other')).undo?.id ?? '';
  const stranger = Asker.of(page.base, { cookie: await enter(page), origin: page.base });
  expect((await stranger.post('/api/undo', { id })).json<Fault>().code).toBe('NOAUTH');
  const values = await stranger.get(`/api/undo/values?id=${id}&path=/locked/key`);
  expect(values.json()).toMatchObject({ data: { withheld: 'acl' } });
  await undo(id);
  const deleted = await run('deleteall /locked');
  const { job } = (await asker.post('/api/undo', { id: deleted.undo?.id })).json<{ job: string }>();
  await asker.until(job);
  expect((await treeAt('/locked/key')).join()).toContain('hunter2');
  expect(JSON.stringify(await stranger.rows(job))).not.toMatch(/hunter2|aHVudGVyMg/);
});

it('History has the value that a shell’s set replaced', async () => {
  await other.create('/noted', 'old');
  const id = (await openShell()('set /noted new')).undo?.id;
  expect((await asker.get('/api/undo/history?path=/noted')).json()).toMatchObject({ changes: [{ id }] });
  const values = await asker.get(`/api/undo/values?id=${id}&path=/noted`);
  expect(values.json()).toMatchObject({ data: { before: btoa('old'), after: btoa('new') } });
});

// This test is the last, because it leaves the dashboard locked.
it('a lock stops a running deleteall', async () => {
  await other.create('/many');
  await Promise.all(Array.from({ length: WRITES_AT_ONCE + 1 }, (_, index) => other.create(`/many/${index}`)));
  const lock = () => asker.post('/api/guard', { action: 'mode', mode: 'locked' });
  onRequest = beforeNth(OpCode.delete, 1, lock);
  expect((await openShell()('deleteall /many', { typedName: 'many' })).code).toBe('LOCKED');
  expect((await other.getChildren('/many')).children.length).toBeGreaterThan(0);
});
