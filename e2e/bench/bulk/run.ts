import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ZooKeeper } from '@vivarium/client';
import type { JobView } from '@vivarium/contract';
import { apacheVersionClassPath } from '../../harness/apache-versions.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  freshDirectory,
  installApacheVersion,
  type RunningServer,
  run,
  startServer,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { cpuSeconds } from '../dashboard/stage.ts';
import { residentKiB } from '../process-memory.ts';
import { measureCommand, measureCycle } from './cycle.ts';
import { createFiles, measureFormat } from './downloads.ts';
import { copyTree, deleteTree, importFile, undoJob } from './jobs.ts';
import { latenciesDuring, OTHER_PATH, type Readings, timeOf } from './other-client.ts';
import { type Build, MEMORY, Results, SHELL, TIME } from './results.ts';
import { Subtree, VALUE_BYTES } from './subtree.ts';

const APACHE = '3.9.6';
const USUAL_CELLS = ['import', 'delete', 'shell'];
const CELLS = [...USUAL_CELLS, 'copy', 'undo', 'zip', 'cycle', 'command'];
const THIS_CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url));
const REST_MS = 1_000;
const PATIENCE_MS = 600_000;

interface BulkOptions {
  readonly znodes: number;
  readonly repetitions: number;
  /** Empty for the usual ones. */
  readonly cells: readonly string[];
  readonly against: string | undefined;
}

interface Scene extends BulkOptions {
  readonly server: RunningServer;
  readonly client: ZooKeeper;
  readonly tree: Subtree;
  readonly results: Results;
}

/** Measures the jobs that write many znodes, and prints the table. Returns whether all goals are reached. */
export async function measureBulk(options: BulkOptions): Promise<boolean> {
  const { znodes, repetitions, against } = options;
  const cells = options.cells.length === 0 ? USUAL_CELLS : options.cells;
  if (!cells.every((cell) => CELLS.includes(cell)))
    throw new Error(`--cells: must be one of ${CELLS.join(', ')}`);
  if (![znodes, repetitions].every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--znodes and --reps: must be whole numbers above 0');
  await installApacheVersion(APACHE);
  const server = await startServer({ kind: `apache-${APACHE}`, readyTimeoutMs: PATIENCE_MS });
  const client = new ZooKeeper(server.address);
  const results = new Results();
  const scene = { ...options, cells, server, client, results, tree: new Subtree(client, '/bulk', znodes) };
  const builds: Build[] = against === undefined ? ['ours'] : ['ours', 'other'];
  try {
    await client.create(OTHER_PATH);
    if (cells.includes('zip')) await createFiles(client, znodes);
    for (let at = 0; at < repetitions; at += 1) {
      if (cells.includes('shell')) await measureShell(scene);
      for (const build of at % 2 === 0 ? builds.toReversed() : builds) await measureBuild(scene, build);
      results.note('no job', await latenciesDuring(client, delay(REST_MS)));
    }
  } finally {
    await client.close();
    await server.kill();
  }
  const outcomes = results.outcomes();
  console.log(
    `\n${znodes} znodes of ${VALUE_BYTES} bytes (1 kB in downloads, 100 in cycle and command), one Apache ${APACHE}, fsync on, median of ${repetitions}, ` +
      `${availableParallelism()} cores, Node ${process.versions.node}, load ${loadavg()[1]?.toFixed(1)}\n\n${outcomes.table()}`,
  );
  const missed = outcomes.missed();
  if (missed.length > 0) console.log(`\nNot reached: ${missed.join('; ')}`);
  return missed.length === 0;
}

/** Runs the jobs in an order in which each leaves the tree that the next one needs. */
async function measureBuild(scene: Scene, build: Build): Promise<void> {
  const { cells, tree } = scene;
  const dataDir = freshDirectory('bulk');
  const measure = async (cell: string, target: Subtree, job: StartJob): Promise<JobView> => {
    await target.make(cell === 'delete');
    const { view, readings } = await measureJob(scene, build, dataDir, job);
    await target.check(cell !== 'delete');
    assert.equal(view.fault, null);
    assert.ok((view.undo?.writes ?? 0) >= scene.znodes, 'the job can be undone');
    scene.results.note(cell, readings, build);
    console.error(
      `${cell}, ${build}: ${readings[TIME]?.toFixed(1)} s, ${view.undo?.writes ?? 'no'} undo steps`,
    );
    return view;
  };
  if (cells.includes('import')) {
    const file = tree.json();
    await measure('import', tree, (api) => importFile(api, file, tree.path));
  }
  if (cells.includes('copy')) {
    const copy = new Subtree(scene.client, '/copy', scene.znodes);
    await tree.make(true);
    await measure('copy', copy, (api) => copyTree(api, tree.path, copy.path));
    await copy.make(false);
  }
  if (cells.includes('delete') || cells.includes('undo')) {
    const { id } = await measure('delete', tree, (api) => deleteTree(api, tree.path));
    if (cells.includes('undo')) await measure('undo', tree, (api) => undoJob(api, id));
  }
  if (cells.includes('zip'))
    for (const format of ['jsonl', 'zip'] as const)
      scene.results.note(
        format,
        await withDashboard(scene, build, dataDir, (api) => measureFormat(api, format)),
        build,
      );
  if (cells.includes('cycle')) {
    const readings = await withDashboard(scene, build, dataDir, (api, pid) =>
      measureCycle(api, pid, dataDir, scene.znodes),
    );
    scene.results.note('cycle', readings, build);
  }
  if (cells.includes('command')) {
    const checkout = build === 'ours' ? THIS_CHECKOUT : (scene.against ?? THIS_CHECKOUT);
    scene.results.note(
      'command',
      await measureCommand(scene.client, scene.server.address, checkout, scene.znodes),
      build,
    );
  }
  rmSync(dataDir, { recursive: true });
}

type StartJob = (api: DashboardClient) => Promise<JobView>;

/** Runs a measurement while a page is open. Each has a dashboard of its own, so that the peak memory is its own. */
async function withDashboard<T>(
  scene: Scene,
  build: Build,
  dataDir: string,
  measure: (api: DashboardClient, pid: number | undefined) => Promise<T>,
): Promise<T> {
  const flags = ['--connect', scene.server.address, '--admin-port', '0'];
  const vivarium = await Vivarium.ofCheckout(dataDir, build === 'ours' ? undefined : scene.against, ...flags);
  try {
    const api = await DashboardClient.enter(vivarium);
    await api.until('the dashboard has a session', ({ client }) => client.state === 'connected');
    return await api.withPage({ open: ['/'], focus: null, outline: false }, () =>
      measure(api, vivarium.process.pid),
    );
  } finally {
    await vivarium.stop();
  }
}

function measureJob(
  scene: Scene,
  build: Build,
  dataDir: string,
  job: StartJob,
): Promise<{ view: JobView; readings: Readings }> {
  return withDashboard(scene, build, dataDir, async (api, pid) => {
    // A child process reads an upload.
    const cpu = (): number => cpuSeconds(pid) + cpuSeconds(pid, 'children');
    const before = cpu();
    const ended = job(api);
    const common = await readingsDuring(scene, ended);
    const own = { "dashboard's CPU, s": cpu() - before, [MEMORY]: residentKiB(pid, 'VmHWM') / 1_024 };
    return { view: await ended, readings: { ...common, ...own } };
  });
}

/** Runs the class that `zkCli.sh` starts. The time includes the start of its JVM. */
async function measureShell(scene: Scene): Promise<void> {
  const { tree, server, results } = scene;
  await tree.make(true);
  const shell = ['-cp', apacheVersionClassPath(APACHE), 'org.apache.zookeeper.ZooKeeperMain'];
  const args = ['-Djute.maxbuffer=100000000', ...shell, '-server', server.address, 'deleteall', tree.path];
  results.note(SHELL, await readingsDuring(scene, run('java', args, { timeoutMs: PATIENCE_MS })));
  await tree.check(false);
}

async function readingsDuring({ client, server }: Scene, work: Promise<unknown>): Promise<Readings> {
  const before = cpuSeconds(server.pid);
  const [tookMs, latencies] = await Promise.all([timeOf(() => work), latenciesDuring(client, work)]);
  return { [TIME]: tookMs / 1_000, ...latencies, "server's CPU, s": cpuSeconds(server.pid) - before };
}
