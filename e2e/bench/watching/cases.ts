import { randomInt } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { freshDirectory, run, vivariumCommand } from '../../harness/index.ts';
import type { Znode } from '../../harness/large-applications.ts';
import { ms, type Outcomes, quantile } from '../dashboard/outcome.ts';
import { cpuSeconds } from '../dashboard/stage.ts';
import { readBare } from '../reading/readers.ts';
import { GIVE_UP_MS, launcherOf, OUTAGE_GIVE_UP_MS, timeText, timeUntil } from './dashboard.ts';
import type { Site, Watcher } from './site.ts';
import { count, megabytes } from './tally.ts';
import type { WatchedTree } from './trees.ts';

/** After this time, a dashboard has run its first health checks and has noticed that no page is open, ms. */
const SETTLE_MS = 60_000;
/** An election disconnects clients for about this long, ms. */
const CUT_MS = 3_000;
const TIMED_POLL_MS = 100;
const POLL_MS = 1_000;

export interface Scene {
  readonly site: Site;
  readonly tree: WatchedTree;
  readonly outcomes: Outcomes;
}

function note(
  { tree, outcomes }: Scene,
  name: string,
  value: number,
  goal: number | null,
  figure: string,
): void {
  outcomes.add({
    name: `${tree.name}, ${count(tree.count)} ${tree.noun}: ${name}`,
    reach: goal === null ? '' : `<= ${goal}`,
    figure,
    isReached: goal === null ? null : value <= goal,
  });
}

function noteRatio(
  scene: Scene,
  name: string,
  goal: number,
  [ours, other]: [number, number],
  shown = ms,
): void {
  note(
    scene,
    name,
    ours / other,
    goal,
    `${(ours / other).toFixed(2)}: ${shown(ours)} against ${shown(other)}`,
  );
}

/** Measures the first read of a tenth of the tree, and then of the whole tree. Times are medians of three. */
export async function measureFirstRead(scene: Scene): Promise<void> {
  const { site, tree } = scene;
  const readAt = async (units: number) => {
    await site.processes.fill(tree.nodes(tree.root, units));
    const bare = () => readBare({ address: site.server.address, hasMultiRead: true }, 'search');
    // The first run lets the JVM compile its read path.
    const { znodes } = await bare();
    const measure = async () => {
      const { dashboard, tally, firstReadMs } = await site.watch({ ...tree, count: units }, TIMED_POLL_MS);
      const { residentMiB } = dashboard;
      await dashboard.close();
      return { tally, firstReadMs, residentMiB, bareMs: (await bare()).ms };
    };
    const runs = [await measure(), await measure(), await measure()] as const;
    const median = (time: 'firstReadMs' | 'bareMs') =>
      quantile(
        runs.map((each) => each[time]),
        0.5,
      );
    return { ...runs[0], znodes, firstReadMs: median('firstReadMs'), bareMs: median('bareMs') };
  };
  const [small, large] = [await readAt(tree.count / 10), await readAt(tree.count)];
  const { reads, replyBytes } = large.tally;
  const cost = `${count(reads)} reads and ${megabytes(replyBytes)} for ${count(large.znodes)} znodes`;
  note(scene, 'cost of the first read', reads, null, cost);
  noteRatio(scene, 'first read, against the bare reader', 5, [large.firstReadMs, large.bareMs]);
  noteRatio(scene, 'first read, against a tenth of the tree', 12, [large.firstReadMs, small.firstReadMs]);
  const inMiB = (value: number) => `${value} MiB`;
  noteRatio(scene, 'memory, against a tenth of the tree', 3, [large.residentMiB, small.residentMiB], inMiB);
}

/** Measures an unchanged tree with no page open. The dashboard of the checkout `against` runs at the same time. */
export async function measureRest(scene: Scene, restMs: number, against: string | undefined): Promise<void> {
  const { site, tree } = scene;
  await site.processes.fill(tree.nodes(tree.root, tree.count));
  const [ours, other] = await Promise.all([
    site.watch(tree, POLL_MS),
    against === undefined ? null : site.watch(tree, POLL_MS, launcherOf(against)),
  ]);
  await delay(SETTLE_MS);
  const costOf = async ({ tally, dashboard }: Watcher) => {
    const before = cpuSeconds(dashboard.pid);
    tally.reset();
    await delay(restMs);
    return { reads: tally.reads, cpuMs: 1_000 * (cpuSeconds(dashboard.pid) - before) };
  };
  const [{ reads, cpuMs }, theirs] = await Promise.all([costOf(ours), other && costOf(other)]);
  const when = `in ${restMs / 60_000} min at rest`;
  note(scene, `reads ${when}`, reads, 200, count(reads) + (theirs ? ` against ${count(theirs.reads)}` : ''));
  if (theirs === null) note(scene, `CPU time ${when}`, cpuMs, null, ms(cpuMs));
  else noteRatio(scene, `CPU time ${when}, against the other checkout`, 0.5, [cpuMs, theirs.cpuMs]);
}

/** Breaks a random unit of the working application. Of two dashboards, one is disconnected at that moment. */
export async function measureOutage(scene: Scene, goalSeconds: number): Promise<void> {
  const { site, tree } = scene;
  const { kind } = site.server;
  const client = site.processes.client();
  await site.processes.fill(tree.nodes(tree.root, tree.count));
  const [connected, cut] = await Promise.all([site.watch(tree, POLL_MS), site.watch(tree, POLL_MS)]);
  const end = new AbortController();
  const working = tree.work?.(client, tree, end.signal);
  // Meet the dashboards at any phase of their polls.
  await delay(SETTLE_MS / 2 + randomInt(SETTLE_MS));
  for (const { dashboard } of [connected, cut])
    if (await dashboard.hasOutage()) throw new Error(`${tree.name}: the healthy tree has a finding`);
  const unit = randomInt(tree.count);
  const measureFinding = async ({ dashboard }: Watcher, how: string) => {
    const tookMs = await timeUntil(() => dashboard.hasOutage(), OUTAGE_GIVE_UP_MS, POLL_MS);
    const figure = `${timeText(tookMs, OUTAGE_GIVE_UP_MS)} for unit ${unit}`;
    note(scene, `seconds to the finding, ${kind}, ${how}`, tookMs / 1_000, goalSeconds, figure);
  };
  const measureCost = async ({ tally }: Watcher) => {
    tally.reset();
    await delay(1_000 * goalSeconds);
    const [reads, bytes] = [(60 * tally.reads) / goalSeconds, (60 * tally.replyBytes) / goalSeconds];
    note(
      scene,
      `cost of a minute meanwhile, ${kind}`,
      reads,
      null,
      `${count(reads)} reads, ${megabytes(bytes)}`,
    );
  };
  cut.gate.hold();
  await tree.breakUnit(client, tree.root, unit);
  await Promise.all([
    delay(CUT_MS).then(() => cut.gate.open()),
    measureFinding(connected, 'connected'),
    measureFinding(cut, 'disconnected'),
    measureCost(connected),
  ]);
  end.abort();
  await working;
}

/** Measures `doctor` on a Dubbo registry, whose ephemerals have the longest paths. Each interface has five. */
export async function measureDump(scene: Scene): Promise<void> {
  const { site, tree } = scene;
  const nodes = [...tree.nodes(tree.root, tree.count)].flatMap(([path, text = '', owner]): Znode[] => {
    if (owner === undefined) return [[path, text]];
    const owners = owner === 'web' ? ['web', 'api', 'batch'] : [owner];
    return owners.map((each) => [path.replaceAll(owner, each), text, each]);
  });
  await site.processes.fill(nodes);
  const links = await Promise.all(site.servers.map((server) => site.link(server)));
  const connect = links.map(({ gate }) => gate.address).join();
  const args = ['doctor', '--connect', connect, '--admin-port', '0', '--for', '60s'];
  const { stdout, stderr } = await run(vivariumCommand.file, [...vivariumCommand.args, ...args], {
    cwd: freshDirectory('doctor'),
    timeoutMs: GIVE_UP_MS,
  });
  const bytes = links.reduce((sum, { tally }) => sum + tally.dumpBytes, 0);
  if (bytes === 0) throw new Error(`doctor sent no dump:\n${stdout}${stderr}`);
  const ephemerals = nodes.filter(([, , owner]) => owner !== undefined).length;
  const name = `MB of dump in doctor --for 60s, ${count(ephemerals)} ephemerals, ${links.length} members`;
  note(scene, name, bytes / 1e6, 35, megabytes(bytes));
}
