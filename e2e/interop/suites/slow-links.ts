import { ok, deepStrictEqual as same } from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import type { EnsembleView, NodeView } from '@vivarium/contract';
import { installApacheVersion, NEWEST_APACHE } from '../../harness/apache-versions.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type RunningServer, spawnGroup, startServer } from '../../harness/index.ts';
import { Relay } from '../../harness/relay.ts';
import { vivariumCommand } from '../../harness/server-command.ts';
import { terminate, Vivarium } from '../../harness/vivarium-up.ts';
import { isRelease } from '../form.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { BUSY_PATH, liveHeapMiB, WRITES_PER_SECOND, writeSteadily } from './slow-links-load.ts';

const VERSION = NEWEST_APACHE;
const LOAD_MS = isRelease ? 600_000 : 25_000;
const STOPPED_MS = 60_000;
const PATIENCE_MS = 60_000;
const ROUND_MS = 5_000;
const GROWTH_MAX_MIB = 20;
const EDIT_MAX_MS = 5_000;
const SLOWEST_KB_S = 30;
/** Carries every event, so that the dashboard still has its recursive watch when it is stopped. */
const FAST_KB_S = 10_000;

interface Case {
  readonly kBs: number;
  readonly use: 'with a page' | 'without a page' | 'stopped for a minute';
}

const CASES: readonly Case[] = isRelease
  ? [
      { kBs: SLOWEST_KB_S, use: 'with a page' },
      { kBs: SLOWEST_KB_S, use: 'without a page' },
      { kBs: 125, use: 'with a page' },
      { kBs: 125, use: 'without a page' },
      { kBs: 125, use: 'stopped for a minute' },
      { kBs: FAST_KB_S, use: 'stopped for a minute' },
    ]
  : [{ kBs: SLOWEST_KB_S, use: 'with a page' }];

interface Scene {
  readonly report: SuiteReport;
  readonly server: RunningServer;
  /** Connected directly. */
  readonly client: ZooKeeper;
  readonly stops: (() => Promise<unknown>)[];
}

/** Runs the checks of one watcher. `load` aborts when the writes end. */
type Watcher = (load: AbortSignal) => Promise<void>;

/** Dashboards, a shell and `doctor`, each behind its own slow link. They share one busy server, and its heap limit. */
export const slowLinksSuite: Suite = {
  name: 'slow links',
  tag: 'release',
  runsAlone: true,
  async run(report) {
    await installApacheVersion(VERSION);
    const flags = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
    const server = await startServer({ kind: `apache-${VERSION}`, flags, config: { forceSync: 'no' } });
    const client = new ZooKeeper(server.address);
    const scene: Scene = { report, server, client, stops: [() => server.kill(), () => client.close()] };
    try {
      await client.create(BUSY_PATH);
      const watchers = [await shell(scene), doctor(scene)];
      for (const each of CASES) watchers.push(await dashboard(scene, each));
      const beforeMiB = await liveHeapMiB(server);
      const load = AbortSignal.timeout(LOAD_MS);
      const [rate] = await Promise.all([
        writeSteadily(client, load),
        report.check('the live heap stays small', () => expectSmallHeap(scene, beforeMiB, load)),
        ...watchers.map((watcher) => watcher(load)),
      ]);
      report.note(`${rate.toFixed(0)} writes a second for ${LOAD_MS / 1_000} s`);
      if (isRelease)
        await report.check('the writer keeps its rate', async () =>
          ok(rate > 0.95 * WRITES_PER_SECOND, 'too few writes'),
        );
    } finally {
      for (const stop of scene.stops.reverse()) await stop();
    }
  },
};

async function expectSmallHeap(
  { report, server }: Scene,
  beforeMiB: number,
  load: AbortSignal,
): Promise<void> {
  let mostMiB = beforeMiB;
  while (!load.aborted) {
    await delay(ROUND_MS / 2);
    mostMiB = Math.max(mostMiB, await liveHeapMiB(server));
  }
  report.note(`live heap: ${beforeMiB.toFixed(1)} MiB before, at most ${mostMiB.toFixed(1)} MiB`);
  ok(mostMiB - beforeMiB < GROWTH_MAX_MIB, 'the heap grew too much');
}

async function linkTo({ server, stops }: Scene, kBs: number): Promise<string> {
  const link = await Relay.before(server.port, { bytesPerSecond: kBs * 1_000 });
  stops.push(() => link.close());
  return link.address;
}

const isWide = ({ client, watchKind }: EnsembleView): boolean =>
  client.state === 'connected' && client.narrowedSinceMs === undefined && watchKind === 'recursive watch';

async function dashboard(scene: Scene, { kBs, use }: Case): Promise<Watcher> {
  const vivarium = await Vivarium.connectedTo(await linkTo(scene, kBs));
  scene.stops.push(() => vivarium.discard());
  const api = await DashboardClient.enter(vivarium);
  await api.until('the mode', ({ members }) => members[0]?.mode === 'standalone');
  const before = await api.until('a session', isWide);
  const name = `${kBs} kB/s, ${use}`;
  return (load) =>
    scene.report.check(name, async () => {
      if (kBs !== FAST_KB_S) {
        const { client } = await api.until('narrowed', (view) => view.client.narrowedSinceMs !== undefined);
        same(client.session, before.client.session);
      }
      if (use === 'stopped for a minute') {
        await delay(STOPPED_MS);
        scene.report.note(`${name}: stopped with ${(await api.view()).watchKind}`);
        vivarium.process.kill('SIGSTOP');
        await delay(STOPPED_MS);
        vivarium.process.kill('SIGCONT');
      } else if (use === 'with a page') {
        const times = await api.withPage({ open: ['/'], focus: BUSY_PATH }, () =>
          keepEditing(scene, api, load),
        );
        const late = times.filter((ms) => ms >= EDIT_MAX_MS).length;
        scene.report.note(
          `${name}: ${times.length} edits, the slowest in ${Math.max(...times).toFixed(0)} ms`,
        );
        if (isRelease) ok(late === 0, `${late} edits took too long`);
      }
      while (!load.aborted) await delay(ROUND_MS);
      if (isRelease) await api.until('the recursive watch after the writes', isWide, 5 * PATIENCE_MS);
    });
}

/** Reads the modes and saves an edit every few seconds. Returns how long each edit took, ms. */
async function keepEditing({ client }: Scene, api: DashboardClient, load: AbortSignal): Promise<number[]> {
  const path = await client.createNode('/edited-', '', { mode: 'persistentSequential' });
  const times: number[] = [];
  do {
    same(
      (await api.view()).members.map(({ mode }) => mode),
      ['standalone'],
    );
    await api.get('/api/tree/children', { path: '/' });
    const value = Buffer.from(`edit ${times.length}`);
    const startedMs = performance.now();
    const { version, czxid } = (await api.get<NodeView>('/api/tree/node', { path })).stat;
    await api.post('/api/tree/set', {
      path,
      version,
      czxid,
      data: value.toString('base64'),
      guard: { reviewed: true },
    });
    times.push(performance.now() - startedMs);
    same(Buffer.from((await client.getData(path)).data ?? []), value);
    await delay(ROUND_MS);
  } while (!load.aborted);
  return times;
}

/** Starts a command of Vivarium, whose output can be waited for. */
function start({ stops }: Scene, ...args: readonly string[]) {
  const child = spawnGroup(vivariumCommand.file, [...vivariumCommand.args, ...args]);
  stops.push(() => terminate(child));
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk) => {
      output += chunk;
    });
  return {
    type: (line: string) => child.stdin?.write(`${line}\n`),
    async printed(text: RegExp, withinMs = PATIENCE_MS): Promise<void> {
      const late = AbortSignal.timeout(withinMs);
      while (!text.test(output)) {
        ok(!late.aborted, `${text} is missing after: ${output.slice(-500)}`);
        await delay(200);
      }
    },
  };
}

async function shell(scene: Scene): Promise<Watcher> {
  const cli = start(scene, 'cli', '-server', await linkTo(scene, SLOWEST_KB_S));
  cli.type('addWatch /');
  cli.type('create -e /shell still-here');
  await cli.printed(/Created \/shell/);
  return () =>
    scene.report.check('the shell gives up its watch, says so, and keeps its session', async () => {
      await cli.printed(/watches were removed/);
      cli.type('get /shell');
      await cli.printed(/^still-here$/m);
    });
}

function doctor(scene: Scene): Watcher {
  return () =>
    scene.report.check('doctor ends with a report', async () => {
      const connection = ['--connect', await linkTo(scene, SLOWEST_KB_S), '--admin-port', '0'];
      const run = start(scene, 'doctor', ...connection, '--for', `${LOAD_MS / 2_000}s`, '--json');
      // On a busy machine, the short run may end before its walk of the tree.
      await run.printed(isRelease ? /All \d+ readable znodes/ : /"coverage": \[/, LOAD_MS + PATIENCE_MS);
    });
}
