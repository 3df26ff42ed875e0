// @module-tag ci
// @module-tag fuzz
import { ZooKeeper } from '@vivarium/client';
import {
  type AuditPage,
  isReadOnlyJob,
  type JobView,
  type UndoResult,
  type UndoView,
} from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import { subject } from '../../../../../e2e/interop/subject.ts';
import { countOf } from '../../asker.ts';
import type { Sent } from '../../send.ts';
import { PREVIEWS } from '../plans/job-kinds.ts';
import { Rival } from '../plans/rival.ts';
import { differences, plant, readTree, type Tree } from '../plans/trees.ts';
import { DisturbedDashboard } from './disturbed-dashboard.ts';
import { FaultyLink } from './faulty-link.ts';
import { type Scenario, scenarioOf } from './scenario.ts';

const FIRST_SEED = Number(process.env.VIVARIUM_FAULT_SEED ?? 1);
const RUNS = Number(process.env.VIVARIUM_FAULT_RUNS ?? runs(11));
const DELETING = ['delete', 'deleteall', 'cleanup', 'move', 'single'];
const WRITE_COUNTS = ['created', 'changed', 'copied', 'deleted', 'set', 'undone'];

let link: FaultyLink;
let dashboard: DisturbedDashboard;
let zk: ZooKeeper;

beforeAll(async () => {
  link = await FaultyLink.start(subject);
  zk = new ZooKeeper(link.leaderAddress, { requestDeadlineMs: 300_000 });
  await zk.connect();
  // The dashboard takes a tree whose top-level znodes are all gone for that of another ensemble.
  await zk.create('/lasting');
  dashboard = await DisturbedDashboard.start(link);
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
  await link.close();
});

/** Reads a subtree after a write, which commits only after all that are still on their way. */
async function settledTree(root: string): Promise<Tree> {
  await zk.setData('/', '');
  return readTree(zk, root);
}

/** Returns the newest job that writes below `root`, once it has ended. */
async function lastJob(root: string): Promise<JobView | undefined> {
  const { jobs } = (await dashboard.asker.get('/api/jobs')).json<{ jobs: JobView[] }>();
  const job = jobs.findLast(
    ({ kind, path, target }) => !isReadOnlyJob(kind) && isWithin(target ?? path, root),
  );
  return job && dashboard.asker.until(job.id);
}

/** Makes the preview. Returns the request that writes, and about how many writes it makes. */
async function prepare(scenario: Scenario): Promise<{ route: string; body: object; writes: number }> {
  const { kind, line, before } = scenario;
  const { asker } = dashboard;
  const preview = PREVIEWS[kind];
  if (preview === undefined) {
    const writes = kind === 'single' ? 1 : Object.keys(before).length - 1;
    return { route: '/api/shell', body: { session: null, line, typedName: 'here' }, writes };
  }
  const [plan, route, body] = await preview({
    ...scenario,
    asker,
    ensembleDir: await dashboard.ensembleDir(),
  });
  return { route, body, writes: (await asker.rows(plan.id)).length };
}

/** Checks that a job has counted the znodes that differ, apart from those in doubt and those of the rival. */
function expectTrueCounts(job: JobView, changed: readonly string[], rival: Rival): void {
  const counted = WRITE_COUNTS.reduce((sum, name) => sum + countOf(job, name), 0);
  const surely = changed.filter((path) => !rival.touched.includes(path)).length;
  // If the rival creates a znode again, deleteall deletes it twice.
  const atMost = surely + rival.writes * (job.kind === 'delete' ? 2 : 1);
  const about = JSON.stringify(job);
  expect(counted + countOf(job, 'inDoubt'), about).toBeGreaterThanOrEqual(surely);
  if (job.state === 'interrupted') {
    if (counted > atMost) expect(job.isAtMost, about).toBe(true);
    return;
  }
  // The undo of an ACL that was set in two writes has two steps.
  if (job.kind !== 'undo') expect(counted, about).toBeLessThanOrEqual(atMost);
  expect(countOf(job, 'gone'), about).toBeLessThanOrEqual(rival.writes);
  if (rival.writes === 0)
    expect([job.state, job.fault, countOf(job, 'inDoubt')], about).toEqual(['done', null, 0]);
}

/** Whether the rival's writes explain that a znode is not as before. */
function isExcused(path: string, { before, kind, here, there }: Scenario, end: Tree, rival: Rival): boolean {
  if (rival.touched.includes(path)) return true;
  const isBelowDeleted = (each: string): boolean => [...rival.deleted].some((gone) => isWithin(each, gone));
  if (path in before) return !(path in end) && isBelowDeleted(path);
  const holdsRivals = (each: string): boolean => rival.touched.some((touched) => isWithin(touched, each));
  // A copy stays if its original, or one below it, could not return.
  const original = kind === 'move' && isWithin(path, there) ? movedPath(path, there, here) : null;
  return holdsRivals(path) || (original !== null && (holdsRivals(original) || isBelowDeleted(original)));
}

/** Returns the ids of the undo records that Activity offers for the writes below `root`. */
async function offeredUndos(root: string): Promise<Set<string>> {
  const { records } = (await dashboard.asker.get('/api/audit')).json<AuditPage>();
  return new Set(records.flatMap(({ path, undo }) => (isWithin(path ?? '/', root) ? (undo ?? []) : [])));
}

async function undo(id: string): Promise<void> {
  const { job } = (await dashboard.asker.post('/api/undo', { id })).json<Partial<UndoResult>>();
  if (job) await dashboard.asker.until(job);
}

const seeds = Array.from({ length: RUNS }, (_, index) => FIRST_SEED + index);

it.for(seeds.map((seed) => [scenarioOf(seed).kind, seed] as const))(
  'the undo of %s is complete after a fault, and keeps the writes of a second client: seed %i',
  async ([, seed], { annotate }) => {
    const scenario = scenarioOf(seed);
    const { root, before, kind } = scenario;
    await plant(zk, before);
    const rival = new Rival(zk);
    const { route, body, writes } = await prepare(scenario);
    const inJob = scenario.disturbanceOf('job', writes);
    let answer: Sent | undefined;
    const write = async (): Promise<void> => {
      answer = await dashboard.asker.post(route, body);
      await lastJob(root);
    };
    const hasStruck = await dashboard.disturb(inJob, rival, write);
    if (hasStruck) await annotate(`job: ${JSON.stringify(inJob)}`);
    // A fault is missed only if it waits for requests that the job no longer sends.
    if (kind === 'delete' && inJob.afterRequests === null && rival.writes === 0) expect(hasStruck).toBe(true);
    // A request may be refused only for the fault, or because the rival has taken the target of a copy.
    if (answer && answer.status !== 200)
      expect(answer.text).toMatch(/CONNECTIONLOSS|UNKNOWN_OUTCOME|NODEEXISTS/);
    const job = await lastJob(root);
    if (job) expectTrueCounts(job, differences(before, await settledTree(root)), rival);
    // Only a fault among the first reads of a request may keep its job from starting.
    else if (kind !== 'single' && rival.writes === 0) expect(inJob.afterRequests).not.toBeNull();
    if (job?.canResume && scenario.resumes) {
      const { state, fault } = await dashboard.asker.run('/api/jobs/resume', { id: job.id });
      if (rival.writes === 0) expect([state, fault]).toEqual(['done', null]);
    }

    const after = await settledTree(root);
    for (const id of await offeredUndos(root)) {
      const { writes: steps } = (await dashboard.asker.get(`/api/undo?id=${id}`)).json<UndoView>();
      const inUndo = scenario.disturbanceOf('undo', steps);
      if (await dashboard.disturb(inUndo, rival, () => undo(id)))
        await annotate(`undo: ${JSON.stringify(inUndo)}`);
      const undone = await lastJob(root);
      if (undone?.kind === 'undo')
        expectTrueCounts(undone, differences(after, await settledTree(root)), rival);
      // A person repeats an undo that was killed, or whose single write got no reply.
      if (undone?.kind !== 'undo' || undone.state === 'interrupted') await undo(id);
    }

    const end = await settledTree(root);
    const isRefused = kind === 'edit' && (await rival.hasStoppedUndo(await lastJob(root), dashboard.asker));
    const wanted = isRefused ? after : before;
    expect(differences(wanted, end).filter((path) => !isExcused(path, scenario, end, rival))).toEqual([]);
    expect(rival.lostIn(end)).toEqual([]);
    // Nobody can tell a delete whose reply was lost from the rival's delete of the same znode.
    if (!DELETING.includes(kind))
      expect([...rival.deleted].filter((path) => path in end && path in before)).toEqual([]);
    await Promise.all(
      Object.keys(end)
        .reverse()
        .map((path) => zk.delete(path)),
    );
  },
);
