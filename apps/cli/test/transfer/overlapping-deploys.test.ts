import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { isReadOnlyJob, JOBS_KEPT, type JobView } from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import type { Services } from '@vivarium/server';
import { convertUpload, RIGHTS } from '@vivarium/server';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { seeds } from '../../../../e2e/harness/runs.ts';
import { until } from '../../../../e2e/harness/until.ts';
import type { Asker } from '../../../server/test/asker.ts';
import { declared, line, signedIn, TestSettings } from '../../../server/test/auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../../server/test/auth/access/team-page.ts';
import { seeded } from '../../../server/test/seeded.ts';
import { readTree } from '../../../server/test/writes/plans/trees.ts';
import { type ImportOptions, type ImportReport, importTree } from '../../src/commands/import/import-tree.ts';

type Values = Record<string, string>;
type Ensemble = 'prod' | 'approved' | 'shop';

const ROOTS: Readonly<Record<Ensemble, string>> = { prod: '/', approved: '/', shop: '/shop' };
const UNSETTLED = 'another job is changing this target or is waiting to change it';
const OVERTAKEN = 'another job has changed its target since the preview';
const GUARD = { reviewed: true };
const settings = new TestSettings(
  [
    declared('prod', { tag: 'PROD', mask: ['/shop/*/secret'] }),
    declared('approved', {
      tag: 'PROD',
      writes: { mode: null, protect: [], isReasonRequired: false, approval: 'subtree' },
    }),
    declared('shop', { tag: 'PROD', chroot: ROOTS.shop }),
  ],
  [line('operator', ['token:ci', 'token:other', 'local:ada'], ['*'])],
);
const scratch = mkdtempSync(join(tmpdir(), 'vivarium-deploys-'));
const tokens = new Map<string, string>();
let page: TeamPage;
let zk: ZooKeeper;
let ada: Asker;

beforeAll(async () => {
  page = await startTeamPage(settings);
  zk = new ZooKeeper(page.member);
  await zk.create('/shop', '');
  for (const { deps } of page.server.ensembles) deps.uploads.convert = convertUpload;
  for (const name of ['ci', 'other'])
    tokens.set(name, (await page.server.shared.login?.tokens.add(name, 3_600_000)) ?? '');
  ada = page.as(signedIn('local:ada'));
  for (const name of Object.keys(ROOTS))
    await ada.post(`/api/c/${name}/guard`, { action: 'unlock', name, reason: 'Works beside the deploys' });
});
afterEach(() => void vi.restoreAllMocks());
afterAll(async () => {
  await zk.close();
  await page.close();
  rmSync(scratch, { recursive: true });
});

function servicesOf(ensemble: Ensemble): Services {
  return page.server.ensembles.find(({ name }) => name === ensemble)?.deps as Services;
}

interface Deploy extends Partial<ImportOptions> {
  readonly ensemble?: Ensemble;
  readonly token?: string;
}

/** Runs `vivarium import --prune --unlock` for a directory. `path` includes the chroot. */
async function deploy(
  path: string,
  files: Values,
  { ensemble = 'prod', token = 'ci', ...more }: Deploy = {},
): Promise<ImportReport & { readonly output: string }> {
  const source = mkdtempSync(join(scratch, 'source-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(source, file)), { recursive: true });
    writeFileSync(join(source, file), text);
  }
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const report = await importTree({
    via: { url: new URL(page.base), ensemble, token: tokens.get(token) ?? '' },
    print,
    notify: print,
    showProgress() {},
    signal: new AbortController().signal,
    source,
    target: movedPath(path, ROOTS[ensemble], '/'),
    reading: {},
    mode: 'write',
    prunes: true,
    showsValues: false,
    flags: [],
    unlockReason: 'Deploy a commit',
    guard: {},
    confirm: async () => true,
    ...more,
  });
  return { ...report, output: lines.join('\n') };
}

/** Returns the leaves of a subtree by their relative paths. */
async function filesAt(top: string): Promise<Values> {
  const tree = Object.entries(await readTree(zk, top));
  const leaves = tree.filter(([path]) => !tree.some(([other]) => other.startsWith(`${path}/`)));
  return Object.fromEntries(leaves.map(([path, { data }]) => [path.slice(top.length + 1), data]));
}

function waitingJobs(ensemble: Ensemble, code: string, number: number): Promise<JobView[]> {
  return until(`${number} jobs of ${ensemble} wait with ${code}`, () => {
    const waiting = servicesOf(ensemble)
      .jobs.list()
      .filter(({ fault }) => fault?.code === code);
    return waiting.length === number && waiting;
  });
}

async function approve({ id }: JobView): Promise<void> {
  expect((await ada.post('/api/c/approved/jobs/approve', { id })).status).toBe(200);
}

/** Stops the next job of an ensemble before its first batch of writes. Resolves with the function that lets it continue. */
function holdBatch(ensemble: Ensemble): Promise<() => void> {
  const { writes } = servicesOf(ensemble);
  const batch = writes.batch.bind(writes);
  let calls = 0;
  return new Promise((onHeld) => {
    vi.spyOn(writes, 'batch').mockImplementation(async (planned, author) => {
      if (calls++ === 0) await new Promise<void>((proceed) => onHeld(proceed));
      return batch(planned, author);
    });
  });
}

it.each(seeds(20))(
  'leaves the target of each successful deploy equal to its source, with seed %i',
  async (seed) => {
    const draw = seeded(seed);
    const pick = <T>(choices: readonly T[]): T => choices[draw(choices.length)] as T;
    const top = `/shop/seed${seed}`;
    const filesOf = (value: string): Values =>
      Object.fromEntries(
        ['k', 'a/k', 'b/k', 'a/x/k', 'x', 'a/y', 'b/y', 'b/z/k']
          .filter((_, index) => index < 3 || draw(2) === 0)
          .map((file, index) => [file, index === 0 ? value : pick(['same', value])]),
      );
    await deploy(top, filesOf('first'));
    const deploys = Array.from({ length: 2 + draw(3) }, (_, index) => ({
      path: top + pick(['', '/a', '/a', '/b']),
      files: filesOf(`commit ${index}`),
      ensemble: pick<Ensemble>(['prod', 'approved', 'approved', 'shop']),
      token: pick(['ci', 'ci', 'other']),
    }));
    // Read each target when its job has ended, and before the next job can write to it.
    const atEnd = new Map<string, Promise<Values>>();
    for (const ensemble of Object.keys(ROOTS) as Ensemble[]) {
      const { writes, jobs } = servicesOf(ensemble);
      const batch = writes.batch.bind(writes);
      const readEnded = (): Promise<unknown> => {
        for (const each of Object.keys(ROOTS) as Ensemble[])
          for (const { id, kind, path, state } of servicesOf(each).jobs.list()) {
            const target = movedPath(path, '/', ROOTS[each]);
            if (kind === 'import' && state === 'done' && isWithin(target, top) && !atEnd.has(id))
              atEnd.set(id, filesAt(target));
          }
        return Promise.all(atEnd.values());
      };
      vi.spyOn(writes, 'batch').mockImplementation((...args) => readEnded().then(() => batch(...args)));
      vi.spyOn(jobs, 'view').mockImplementation((id) => {
        void readEnded();
        return jobs.list().find((each) => each.id === id) as JobView;
      });
    }
    const ended = new Set<object>();
    const reports = Promise.all(
      deploys.map((each) => {
        const { path, files, ...via } = each;
        return deploy(path, files, via).finally(() => ended.add(each));
      }),
    );
    const held = await until('the deploys wait for approval', () => {
      const waiting = servicesOf('approved')
        .jobs.list()
        .filter(({ plan }) => plan !== undefined);
      const open = deploys.filter((each) => each.ensemble === 'approved' && !ended.has(each));
      return waiting.length === open.length && waiting;
    });
    while (held.length > 0) {
      const [next] = held.splice(draw(held.length), 1) as [JobView];
      await approve(next);
      if (draw(2) === 0) await servicesOf('approved').jobs.ended(next.id);
    }

    const results = await reports;
    for (const [index, { outcome, output, job }] of results.entries()) {
      const { path, files } = deploys[index] as (typeof deploys)[number];
      if (outcome === 'done') expect(await atEnd.get(job?.id ?? '')).toEqual(files);
      else {
        expect(output).toContain(OVERTAKEN);
        expect(output).toContain('Created 0, changed 0 and deleted 0.');
        const rivals = deploys.filter(
          (each, other) =>
            results[other]?.outcome === 'done' && (isWithin(each.path, path) || isWithin(path, each.path)),
        );
        expect(rivals).not.toEqual([]);
      }
    }
    for (const ensemble of Object.keys(ROOTS) as Ensemble[])
      for (const token of tokens.keys())
        expect(
          servicesOf(ensemble).writes.safeMode.viewFor(signedIn(`token:${token}`)).unlockedUntilMs,
        ).toBeNull();
  },
);

it('keeps a deploy unlocked when another deploy with its token ends', async () => {
  const held = holdBatch('prod');
  const first = deploy('/shop/slow', { a: '1' });
  const proceed = await held;
  expect((await deploy('/shop/fast', { a: '1' })).outcome).toBe('done');
  proceed();
  expect((await first).outcome).toBe('done');
});

it('ends all unlocks of a user who locks without naming any, and never those of another user', async () => {
  const ci = page.as(signedIn('token:ci'));
  const unlock = async () =>
    (await ci.post('/api/c/prod/guard', { action: 'unlock', name: 'prod', reason: 'Deploy a commit' })).json<{
      unlockId: string;
    }>().unlockId;
  const unlockIds = [await unlock(), await unlock()];
  await ada.post('/api/c/prod/guard', { action: 'lock', unlockIds });
  expect((await ci.get('/api/c/prod/guard')).json()).toMatchObject({ unlockedUntilMs: expect.any(Number) });
  expect((await ci.post('/api/c/prod/guard', { action: 'lock' })).json()).toMatchObject({
    unlockedUntilMs: null,
  });
});

describe('a job whose target overlaps with that of a running job', () => {
  it('waits although its kind and chroot differ, and can be canceled meanwhile', async () => {
    await deploy('/shop/queue', { 'a/k': '1', 'b/k': '1' });
    const held = holdBatch('prod');
    const running = deploy('/shop/queue', { 'a/k': '2', 'b/k': '1' });
    const proceed = await held;
    const copy = (target: string) =>
      ada.start('/api/c/shop/bulk/copy', { kind: 'copy', path: '/queue/a', target, guard: GUARD });
    const [canceled, queued, elsewhere] = [
      await copy('/queue/c'),
      await copy('/queue/d'),
      await copy('/queue2'),
    ];
    const { jobs } = servicesOf('shop');
    await jobs.ended(elsewhere.id);
    await waitingJobs('shop', 'TARGET_BUSY', 2);
    jobs.cancel(canceled.id);
    await jobs.ended(canceled.id);
    expect(jobs.view(queued.id).state).toBe('waiting');
    proceed();
    expect((await running).outcome).toBe('done');
    await jobs.ended(queued.id);
    expect(await filesAt('/shop/queue')).toEqual({ 'a/k': '2', 'b/k': '1', 'd/k': '2' });
  });

  it('cannot be resumed after a cancel if the other job has changed its target, even without pruning', async () => {
    await deploy('/shop/canceled', { k: '1' });
    const held = holdBatch('prod');
    const running = deploy('/shop/canceled', { k: '2' });
    const proceed = await held;
    const queued = deploy('/shop/canceled', { k: '3', more: '3' }, { prunes: false });
    await waitingJobs('prod', 'TARGET_BUSY', 1);
    const { jobs } = servicesOf('prod');
    const { id } = jobs.cancel(jobs.list().find(({ state }) => state === 'waiting')?.id ?? '');
    await queued;
    proceed();
    await running;
    expect((await ada.post('/api/c/prod/jobs/resume', { id, guard: GUARD })).json()).toMatchObject({
      code: 'TARGET_CHANGED',
    });
    expect(await filesAt('/shop/canceled')).toEqual({ k: '2' });
  });

  it('runs after the wait if the other job wrote nothing in its target', async () => {
    await deploy('/shop/beside', { 'a/k': '1', 'b/k': '1' });
    const held = holdBatch('prod');
    const outer = deploy('/shop/beside', { 'a/k': '2', 'b/k': '1' });
    const proceed = await held;
    const inner = deploy('/shop/beside/b', { k: '3' }, { ensemble: 'shop' });
    const [{ id }] = (await waitingJobs('shop', 'TARGET_BUSY', 1)) as [JobView];
    expect((await ada.get(`/api/c/shop/jobs/plan?id=${id}`)).json()).toMatchObject({
      rows: [{ path: '/beside/b/k' }],
    });
    proceed();
    expect([(await outer).outcome, (await inner).outcome]).toEqual(['done', 'done']);
  });

  it('does not report a match that the running job is about to end', async () => {
    await deploy('/shop/noop', { k: '1' });
    const held = holdBatch('prod');
    const running = deploy('/shop/noop', { k: '2' });
    const proceed = await held;
    const same = await deploy('/shop/noop', { k: '1' });
    proceed();
    await running;
    expect(same).toMatchObject({ outcome: 'rejected', output: expect.stringContaining(UNSETTLED) });
  });

  it('does not report a match while a job that would end it waits for approval', async () => {
    await deploy('/shop/revert', { k: '1' });
    const reverted = deploy('/shop/revert', { k: '2' }, { ensemble: 'approved' });
    const [{ id }] = (await waitingJobs('approved', 'APPROVAL_NEEDED', 1)) as [JobView];
    expect(await deploy('/shop/revert', { k: '1' })).toMatchObject({
      outcome: 'rejected',
      output: expect.stringContaining(UNSETTLED),
    });
    servicesOf('approved').jobs.cancel(id);
    await reverted;
    expect((await deploy('/shop/revert', { k: '1' })).outcome).toBe('done');
  });
});

describe('an import whose target another job has changed', () => {
  it('is rejected after its approval, however many jobs have run since', async () => {
    await deploy('/shop/stale', { k: '1' });
    const stale = deploy('/shop/stale', { k: '1', old: '1' }, { ensemble: 'approved', prunes: false });
    const [job] = (await waitingJobs('approved', 'APPROVAL_NEEDED', 1)) as [JobView];
    await deploy('/shop/stale', { k: '1', new: '1' });
    const { jobs } = servicesOf('prod');
    const author = { who: 'terminal:ada', rights: RIGHTS, from: 'terminal' };
    for (let number = 0; number <= JOBS_KEPT; number += 1) {
      const path = '/shop/stale';
      const { id } = await jobs.start({
        kind: 'sizes',
        path,
        target: null,
        query: null,
        body: { under: path },
        author,
      });
      await jobs.ended(id);
    }
    await approve(job);
    expect(await stale).toMatchObject({ outcome: 'incomplete', output: expect.stringContaining(OVERTAKEN) });
    expect(await filesAt('/shop/stale')).toEqual({ k: '1', new: '1' });
  }, 30_000);

  it('names the writes that a cancel has dropped, and cannot be resumed', async () => {
    const names = Array.from({ length: 100 }, (_, index) => `k${index}`);
    const files = Object.fromEntries(names.map((name) => [name, 'old']));
    await deploy('/shop/resumed', { first: '1' });
    const held = holdBatch('prod');
    const stopped = deploy('/shop/resumed', files);
    const proceed = await held;
    const { jobs } = servicesOf('prod');
    const { id } = jobs.cancel(jobs.list().findLast(({ kind }) => !isReadOnlyJob(kind))?.id ?? '');
    proceed();
    const { outcome, job } = await stopped;
    const written = await filesAt('/shop/resumed');
    const missing = [...names.filter((name) => !(name in written)), 'first'];
    expect([outcome, job?.failed.map(({ path }) => path).sort()]).toEqual([
      'incomplete',
      missing.map((name) => `/shop/resumed/${name}`).sort(),
    ]);

    await deploy('/shop/resumed', { next: '1' });
    await ada.start('/api/c/prod/jobs/resume', { id, guard: GUARD });
    await jobs.ended(id);
    expect(jobs.view(id)).toMatchObject({ fault: { code: 'TARGET_CHANGED' }, canResume: false });
    expect(await filesAt('/shop/resumed')).toEqual({ next: '1' });
  });
});

describe('a pruning import after whose preview a client writes', () => {
  const meanwhile = (write: () => Promise<unknown>): Deploy => ({ confirm: () => write().then(() => true) });

  it('names every delete that it drops', async () => {
    await deploy('/shop/dropped', { k: '1', 'old/k1': '1', 'old/k2': '1' });
    const { outcome, job } = await deploy(
      '/shop/dropped',
      { k: '2' },
      meanwhile(() => zk.setData('/shop/dropped/old/k1', '2')),
    );
    expect([outcome, job?.counts.kept, job?.failed.map(({ path }) => path).sort()]).toEqual([
      'incomplete',
      0,
      ['/shop/dropped/old', '/shop/dropped/old/k1', '/shop/dropped/old/k2'],
    ]);
  });

  it('keeps and lists the new znodes, and a parent whose ephemeral child is gone', async () => {
    await deploy('/shop/grown', { k: '1', 'dir/leaf': '1', locks: '' });
    await zk.create('/shop/grown/locks/holder', '', { mode: 'ephemeral' });
    const added = ['/dir/leaf/child', '/late', '/late/child', '/new/child'].map(
      (path) => `/shop/grown${path}`,
    );
    const { outcome, job, output } = await deploy(
      '/shop/grown',
      { k: '2', 'dir/leaf': '1', new: '' },
      meanwhile(async () => {
        await zk.delete('/shop/grown/locks/holder');
        for (const path of ['/shop/grown/new', ...added]) await zk.create(path, '');
      }),
    );
    const listed = job?.failed.map(({ path }) => path).sort();
    expect([outcome, listed]).toEqual(['incomplete', [...added, '/shop/grown/locks'].sort()]);
    expect(output).toContain(
      'keep    /shop/grown/late  (not in the source, but it appeared after the preview)',
    );
    for (const path of added) expect(await zk.exists(path)).not.toBeNull();
  });

  it('succeeds if pruning would keep the new znodes anyway', async () => {
    await deploy('/shop/allowed', { k: '1' });
    const { outcome } = await deploy(
      '/shop/allowed',
      { k: '2' },
      meanwhile(async () => {
        for (const name of ['secret', '.hidden', 'locks']) await zk.create(`/shop/allowed/${name}`, 'x');
        await zk.create('/shop/allowed/locks/holder', '', { mode: 'ephemeral' });
        await zk.create('/shop/allowed/closed', '', { acl: [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }] });
      }),
    );
    expect(outcome).toBe('done');
  });
});
