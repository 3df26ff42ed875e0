// @module-tag ci
// @module-tag fuzz
import { ZooKeeper } from '@vivarium/client';
import type { JobView, PlanRow, SetResult, UndoResult, UndoView, UploadResult } from '@vivarium/contract';
import { hex64, isWithin, parentOf } from '@vivarium/jute';
import { afterAll, expect, it } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import { until } from '../../../../../e2e/harness/until.ts';
import { type Asker, countOf } from '../../asker.ts';
import { PREVIEWS, type Preview } from '../plans/job-kinds.ts';
import { differences, entriesOf, readTree } from '../plans/trees.ts';
import { type SettingsScenario, settingsScenarioOf } from './settings-scenario.ts';
import { type StrictServer, startStrictServer } from './strict-server.ts';

const FIRST_SEED = Number(process.env.VIVARIUM_FAULT_SEED ?? 1);
const RUNS = Number(process.env.VIVARIUM_FAULT_RUNS ?? runs(12));

const servers = new Map<number, StrictServer>();
afterAll(() => Promise.all([...servers.values()].map((server) => server.close())));

async function serverWith(maxBuffer: number): Promise<StrictServer> {
  const server = servers.get(maxBuffer) ?? (await startStrictServer(maxBuffer));
  servers.set(maxBuffer, server);
  return server;
}

async function stage(zk: ZooKeeper, { before, reaped, queue }: SettingsScenario): Promise<void> {
  // In one transaction, no TTL node is ever without children.
  const multi = zk.multi();
  for (const [path, { acl }] of Object.entries(before)) {
    const mode = reaped.get(path) ?? 'persistent';
    multi.create(path, '', { acl: entriesOf(acl), mode, ...(mode === 'persistentWithTTL' && { ttlMs: 1 }) });
  }
  await multi.create(`${queue}/taken`).delete(`${queue}/taken`).commit();
  await Promise.all(Object.entries(before).map(([path, { data }]) => zk.setData(path, data)));
}

async function setQuota(zk: ZooKeeper, { root, before, quota }: SettingsScenario): Promise<void> {
  if (quota === null) return;
  const usage = Object.values(before).reduce(
    (sum, { data }) => sum + (quota.of === 'count' ? 1 : data.length),
    0,
  );
  const limits = `count=-1,bytes=-1=;${quota.of}HardLimit=${Math.ceil(usage * quota.share)}`;
  await zk.create(`/zookeeper/quota${root}/zookeeper_limits`, limits, { parents: true });
  await zk.create(`/zookeeper/quota${root}/zookeeper_stats`, 'count=0,bytes=0');
}

/** Creates the siblings in a second session, and returns the function that removes them. */
async function addSiblings(
  { member }: StrictServer,
  { kind, siblings }: SettingsScenario,
): Promise<() => Promise<void>> {
  if (siblings.length === 0) return async () => undefined;
  const second = new ZooKeeper(member.address);
  await second.connect();
  await second.addAuth('digest', 'super:secret');
  // A cleanup would delete persistent ones itself.
  const persistent = kind === 'cleanup' ? [] : siblings.slice(1);
  for (const path of siblings)
    await second.create(path, 'in use', persistent.includes(path) ? 'persistent' : 'ephemeral');
  return async () => {
    for (const path of persistent) await second.delete(path);
    await second.close();
  };
}

/**
 * Returns the parents that the server's settings keep from returning. A plan warns only about parents that it empties
 * itself, so the undo must name the others.
 */
async function rejectedParents(
  asker: Asker,
  undone: JobView | null,
  { before, reaped, siblings, isBenign }: SettingsScenario,
  missing: readonly string[],
): Promise<string[]> {
  if (isBenign) return [];
  const items = undone === null ? [] : await asker.items(undone.id);
  const rejected = items.filter(({ detail }) => /NOAUTH|QUOTAEXCEEDED|TOO_LARGE/.test(detail ?? ''));
  // Without the admin permission, the server hides the hash in an ACL.
  const hidden = missing.filter((path) => before[path]?.acl.endsWith(':cdrw'));
  return [...hidden, ...rejected.map(({ path }) => path)].filter(
    (path) => reaped.has(path) && siblings.some((each) => isWithin(each, path)),
  );
}

interface Written {
  readonly undoId: string | undefined;
  /** The rows that warn about their undo. */
  readonly named: readonly Pick<PlanRow, 'path' | 'op' | 'warnings' | 'movedTo'>[];
}

async function deleteOne({ asker, zk }: StrictServer, path: string): Promise<Written> {
  const { warning } = (await asker.get(`/api/undo/forecast?op=delete&path=${path}`)).json<{
    warning?: PlanRow['warnings'][number];
  }>();
  const { version, czxid } = (await zk.getData(path)).stat;
  const { undo } = (
    await asker.post('/api/tree/delete', { path, version, czxid: hex64(czxid) })
  ).json<SetResult>();
  return { undoId: undo?.id, named: warning ? [{ op: 'delete', path, warnings: [warning] }] : [] };
}

async function runJob({ asker, ensembleDir }: StrictServer, scenario: SettingsScenario): Promise<Written> {
  const selection: Preview = async ({ here }) => {
    const paths = Object.keys(scenario.before).filter((path) => parentOf(path) === here);
    const plan = await asker.run('/api/bulk/cleanup-plan', { path: here, paths, applicationsToo: true });
    return [plan, '/api/bulk/cleanup', { plan: plan.id, perSecond: 5_000 }];
  };
  const [plan, route, body] = await (PREVIEWS[scenario.kind] ?? selection)({
    ...scenario,
    asker,
    ensembleDir,
  });
  // Edits share one transaction, so their plan refuses all if the undo would not fit into one.
  if (scenario.kind === 'edit' && !scenario.isBenign && plan.fault?.code === 'TOO_LARGE')
    return { undoId: undefined, named: [] };
  expect(plan.fault).toBeNull();
  const rows = await asker.rows(plan.id);
  const named = rows.filter(({ warnings }) => warnings.some((each) => /undo/i.test(each)));
  expect(countOf(plan, 'undoable')).toBe(named.length === 0 ? 1 : 0);
  if (scenario.kind === 'move' && !scenario.isBenign && countOf(plan, 'failed') > 0) {
    expect((await asker.post(route, body)).json()).toMatchObject({ code: 'MOVE_INCOMPLETE' });
    // Nothing is named, so the tree must be unchanged.
    return { undoId: undefined, named: [] };
  }
  const job = await asker.run(route, body);
  const isWritable = Object.values(scenario.wanted).every(({ data }) => data.length < scenario.maxBuffer);
  if (scenario.isBenign && isWritable)
    expect(job.fault, JSON.stringify(await asker.items(job.id))).toBeNull();
  return { undoId: job.undo?.id, named };
}

async function undo(asker: Asker, id: string): Promise<JobView | null> {
  const { job } = (await asker.post('/api/undo', { id })).json<Partial<UndoResult>>();
  return job ? asker.until(job) : null;
}

/** Whether the plan has named a znode, or the one because of which it stays or is missing. */
function isNamed(path: string, { named }: Written, { before, reaped }: SettingsScenario): boolean {
  return named.some((row) => {
    if (row.path === path) return true;
    // A new znode stays for a child that stays, and a copy for an original that has not returned.
    if (!(path in before)) return isWithin(row.movedTo ?? row.path, path);
    return reaped.has(path) && row.op === 'delete' && isWithin(row.path, path);
  });
}

const seeds = Array.from({ length: RUNS }, (_, index) => FIRST_SEED + index);

const cases = [
  ...seeds.map((seed) => [settingsScenarioOf(seed).kind, seed, false] as const),
  ...seeds.map(
    (seed) =>
      [
        `${settingsScenarioOf(seed, true).kind}, after a second client removed siblings,`,
        seed,
        true,
      ] as const,
  ),
];

it.for(cases)(
  "the undo of %s is complete under the server's settings, or its plan has named the rest: seed %i",
  async ([, seed, hasSiblings]) => {
    const scenario = settingsScenarioOf(seed, hasSiblings);
    const { kind, root, before, reaped, queue, item } = scenario;
    const server = await serverWith(scenario.maxBuffer);
    const { zk, asker } = server;
    await stage(zk, scenario);
    const removeSiblings = await addSiblings(server, scenario);
    await setQuota(zk, scenario);
    const written = await (kind === 'single' ? deleteOne(server, item) : runJob(server, scenario));
    if (scenario.isBenign) expect(written.named).toEqual([]);
    await removeSiblings();
    if (scenario.waits)
      await until('the server has removed the emptied parents', async () => {
        const stats = await Promise.all([...reaped.keys()].map((path) => zk.exists(path)));
        return stats.every((stat) => stat?.numChildren !== 0);
      });
    const undone = written.undoId === undefined ? null : await undo(asker, written.undoId);
    // A record that is wholly undone is gone, and the answer is then a fault.
    const { missingParents = [] } = (await asker.get(`/api/undo?id=${written.undoId}`)).json<
      Partial<UndoView>
    >();
    const rejected = await rejectedParents(asker, undone, scenario, missingParents);
    // The copies of a move stay if their originals cannot return.
    const isExplained = (path: string): boolean =>
      rejected.some((parent) => isWithin(path, parent) || isWithin(parent, path) || !(path in before));
    const about = JSON.stringify([
      scenario.quota,
      written.named.map(({ path, warnings }) => [path, warnings]),
      undone && (await asker.items(undone.id)),
    ]);
    const end = await readTree(zk, root);
    expect(
      differences(before, end).filter((path) => !isNamed(path, written, scenario) && !isExplained(path)),
      about,
    ).toEqual([]);
    if (written.named.length + rejected.length === 0) {
      expect(undone?.fault ?? null, about).toBeNull();
      const { cversion, numChildren } = (await zk.getData(queue)).stat;
      expect((cversion + numChildren) / 2, 'the sequence counter').toBeGreaterThanOrEqual(2);
    }
    await Promise.allSettled(
      Object.keys(end)
        .reverse()
        .map((path) => zk.delete(path)),
    );
  },
);

it('refuses only the row that exceeds jute.maxbuffer, and disturbs no other read', async () => {
  const { asker, zk } = await serverWith(10_240);
  // So many small values would share multis of 16 KiB.
  const keys = Array.from({ length: 900 }, (_, index) => [
    `key${index}`,
    'x'.repeat(index === 100 ? 14_000 : 50),
  ]);
  const { upload } = (await asker.upload(JSON.stringify(Object.fromEntries(keys)))).json<UploadResult>();
  const plan = await asker.run('/api/transfer/import-plan', { upload, target: '/keys' });
  const { id } = await asker.start('/api/transfer/import', { plan: plan.id, overwrite: true });
  const statuses = new Set<number>();
  await until('the import has ended', async () => {
    statuses.add((await asker.get('/api/tree/node?path=/')).status);
    return (await asker.job(id)).endedAtMs !== null;
  });
  expect(await asker.items(id)).toMatchObject([{ path: '/keys/key100', detail: 'TOO_LARGE DATA_BYTES' }]);
  expect((await zk.exists('/keys'))?.numChildren).toBe(899);
  expect([...statuses]).toEqual([200]);
});

it('writes a value of 16 MiB, and brings it back after its delete', async () => {
  const server = await serverWith(20_000_000);
  const data = Buffer.alloc(16 * 1_048_576, 'large ');
  await server.asker.post('/api/tree/create', {
    path: '/large',
    kind: 'persistent',
    data: data.toString('base64'),
  });
  const { undoId = '', named } = await deleteOne(server, '/large');
  expect([named, await server.zk.exists('/large')]).toEqual([[], null]);
  await undo(server.asker, undoId);
  expect(data.equals((await server.zk.getData('/large')).data ?? Buffer.of())).toBe(true);
});

it('undoes the first of two deletes after the server has removed their container', async () => {
  const server = await serverWith(10_240);
  const { asker, zk } = server;
  await zk.create('/svc', 'registry', 'container');
  for (const path of ['/svc/a', '/svc/b']) await zk.create(path);
  const { '/svc/b': _, ...expected } = await readTree(zk, '/svc');
  const { undoId = '' } = await deleteOne(server, '/svc/a');
  await deleteOne(server, '/svc/b');
  await until('the server has removed the container', async () => (await zk.exists('/svc')) === null);
  await undo(asker, undoId);
  expect(await readTree(zk, '/svc')).toEqual(expected);
});

it('warns of a parent that cannot return only if the ticked rows empty it', async () => {
  const { asker, zk } = await serverWith(10_240);
  await zk.create('/shared', '', { acl: entriesOf('world:anyone:r') });
  const paths = ['/shared/ours/a', '/shared/ours/b'];
  for (const path of ['/shared/ours', ...paths]) await zk.create(path);
  const plan = await asker.run('/api/bulk/cleanup-plan', { path: '/shared/ours', paths });
  const ticks = { subtrees: [{ path: paths[0], isTicked: false }] };
  const checked = await asker.start('/api/jobs/ticked', { id: plan.id, ticks });
  const move = await asker.run('/api/bulk/copy-plan', {
    kind: 'move',
    path: '/shared/ours',
    paths,
    target: '/shared/ours/old',
  });
  expect(
    [plan, checked, move].map((each) => [countOf(each, 'undoNeedsParent'), countOf(each, 'undoable')]),
  ).toEqual([
    [2, 0],
    [0, 1],
    [0, 1],
  ]);
});

it('warns of an emptied parent that cannot return although its own delete is denied', async () => {
  const { asker, zk } = await serverWith(10_240);
  await zk.create('/locked', '', { acl: entriesOf('world:anyone:r') });
  await zk.create('/locked/svc', '', 'container');
  await zk.create('/locked/svc/a');
  const plan = await asker.run('/api/bulk/delete-plan', { path: '/locked/svc' });
  expect((await asker.rows(plan.id)).map(({ warnings }) => warnings)).toEqual([
    ['undoNeedsParent'],
    ['denied'],
  ]);
});

it('warns of an empty znode whose parent may exceed a byte quota when it returns', async () => {
  const { asker, zk } = await serverWith(10_240);
  await zk.create('/full/parent', 'x'.repeat(100), { parents: true });
  await zk.create('/full/parent/empty/leaf', '', { parents: true });
  await zk.create('/zookeeper/quota/full/zookeeper_limits', 'count=-1,bytes=-1=;byteHardLimit=50', {
    parents: true,
  });
  await zk.create('/zookeeper/quota/full/zookeeper_stats', 'count=0,bytes=0');
  const plan = await asker.run('/api/bulk/delete-plan', { path: '/full/parent' });
  const rows = await asker.rows(plan.id);
  expect(rows.map(({ warnings }) => warnings)).toEqual([
    ['undoNeedsParent'],
    ['undoNeedsParent'],
    ['undoOverQuota'],
  ]);
});

it('brings back a large value under a byte quota once the undo has shrunk another', async () => {
  const { asker, zk } = await serverWith(10_240);
  const target = '/swapped';
  const wanted = { a: 'x', b: 'y'.repeat(900) };
  await zk.create(`${target}/a`, 'x'.repeat(900), { parents: true });
  await zk.create(`${target}/b`, 'y');
  const before = await readTree(zk, target);
  const { upload } = (await asker.upload(JSON.stringify(wanted))).json<UploadResult>();
  const plan = await asker.run('/api/transfer/import-plan', { upload, target });
  const job = await asker.run('/api/transfer/import', { plan: plan.id, overwrite: true });
  await zk.create(`/zookeeper/quota${target}/zookeeper_limits`, 'count=-1,bytes=-1=;byteHardLimit=1000', {
    parents: true,
  });
  await zk.create(`/zookeeper/quota${target}/zookeeper_stats`, 'count=0,bytes=0');
  expect((await undo(asker, job.undo?.id ?? ''))?.fault).toBeNull();
  expect(await readTree(zk, target)).toEqual(before);
});
