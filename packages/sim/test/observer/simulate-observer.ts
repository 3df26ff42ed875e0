import { EnsembleObserver, type EnsembleObserverOptions } from '@vivarium/observe';
import type { ConfiguredMember, FailoverRecord } from '@vivarium/timeline';
import { Prng } from '../../src/prng/prng.ts';
import { settingsOf } from '../../src/run/settings.ts';
import { production } from '../../src/run/simulate.ts';
import { World } from '../../src/run/world.ts';
import { checkEpochs, checkPrecision, checkRecord, checkSpans } from './check-records.ts';
import { checkKilled, checkStatements, checkSteadyView, STALE_MS } from './check-view.ts';
import { DashboardMachine } from './dashboard-machine.ts';
import { DashboardNetwork } from './dashboard-network.ts';
import { Faults, type Stage } from './faults.ts';
import type { ObserverInvariant, Report } from './invariants.ts';
import { MonitoringSession } from './monitoring-session.ts';
import { StatusPort } from './status-port.ts';
import { Truth } from './truth.ts';

const SECOND_US = 1_000_000;
/** The course of a run, in seconds. */
const [OBSERVER_FROM, FAULTS_FROM, FAULTS_UNTIL, END] = [5, 8, 140, 180];

export interface ObserverRunOptions {
  /** Creates the observer. The default is the product's; tests of the simulator pass one with a planted bug. */
  readonly create?: (options: EnsembleObserverOptions) => EnsembleObserver;
  /** Receives a line for each fault, each change of the truth, and each change of what the observer says. */
  readonly log?: (line: string) => void;
}

export interface ObserverRun {
  /** The first violation of each invariant. */
  readonly violations: ReadonlyMap<ObserverInvariant, string>;
  readonly records: readonly FailoverRecord[];
  readonly faults: number;
}

/** Lets the observer watch a simulated ensemble for three minutes. The seed determines the whole run. */
export async function simulateObserver(seed: number, options: ObserverRunOptions = {}): Promise<ObserverRun> {
  const prng = new Prng(seed);
  const stage = startEnsemble(seed, prng, options.log);
  const { world, truth, machine, log } = stage;
  const violations = new Map<ObserverInvariant, string>();
  const report: Report = (invariant, message) => {
    if (!violations.has(invariant)) violations.set(invariant, `at ${machine.wallMs()} ms: ${message}`);
  };
  await machine.runUntil(OBSERVER_FROM * SECOND_US);
  const observer = startObserver(stage, prng, options.create);
  const faults = new Faults(stage, prng.fork(), FAULTS_UNTIL * SECOND_US);
  world.schedule.at(FAULTS_FROM * SECOND_US, () => faults.start());

  const noticedMs = new Map<number, number>();
  let firstEpoch: number | null = null;
  let { verdict } = observer.view;
  /** The latest seconds in which the dashboard ran. Time in which it was suspended does not age its statements. */
  const awakeMs: number[] = [];
  /** The seconds in which it had a steady network and a session at every member. */
  const fullSightMs: number[] = [];
  const staleSinceMs = (): number => awakeMs.at(-STALE_MS / 1_000) ?? 0;
  observer.subscribe(({ event }, view) => {
    firstEpoch ??= view.epoch;
    for (const { id } of view.failovers) if (!noticedMs.has(id)) noticedMs.set(id, event.wallMs);
    if (view.verdict === verdict) return;
    ({ verdict } = view);
    const modes = view.members.map(({ mode, failure }) => failure?.kind ?? mode);
    log(`  seen ${modes}: ${verdict.kind}${'isUncertain' in verdict ? '?' : ''}, epoch ${view.epoch}`);
    checkStatements(view, truth, staleSinceMs(), report);
  });
  for (let second = OBSERVER_FROM + 1; second <= END; second++) {
    await machine.runUntil(second * SECOND_US);
    if (!machine.isAwake) continue;
    awakeMs.push(machine.wallMs());
    checkStatements(observer.view, truth, staleSinceMs(), report);
    if (faults.sightSinceMs >= staleSinceMs()) continue;
    if (observer.sessions.length === world.hosts.length) fullSightMs.push(machine.wallMs());
    if (truth.now.fromMs >= staleSinceMs()) continue;
    const kill = truth.lastLeaderKill();
    const wasInSight =
      kill !== null &&
      faults.sightSinceMs < kill.fromMs &&
      fullSightMs.some((atMs) => atMs < kill.fromMs && atMs > kill.fromMs - 1_000);
    if (wasInSight) checkPrecision(observer.view.failovers, kill, report);
    checkSteadyView(observer.view, truth.now, report);
    checkKilled(observer.view, truth.now, world.settings.members, report);
  }

  const { view } = observer;
  await observer.close();
  for (const record of view.failovers)
    if (record.state === 'ended') checkRecord(record, noticedMs.get(record.id) ?? 0, truth, report);
  // A follower shows a new epoch only after a write.
  const canSeeEpoch = view.verdict.kind === 'led' || world.actors.length > 0;
  const lastEpoch = canSeeEpoch ? Math.max(...truth.epochs.keys()) : (view.epoch ?? 0);
  checkEpochs(view.failovers, firstEpoch ?? lastEpoch, lastEpoch, report);
  checkSpans(view, truth, report);
  return { violations, records: view.failovers, faults: faults.count };
}

function startEnsemble(seed: number, prng: Prng, print: ObserverRunOptions['log']): Stage {
  const shape = {
    seed,
    members: prng.pick([3, 3, 3, 5]),
    observers: prng.pick([0, 0, 0, 1]),
    minutes: END / 60,
  };
  const usual = settingsOf(shape, prng.fork());
  const workload = { ...usual.workload, burstMax: 2, pauseUs: SECOND_US };
  const settings = { ...usual, clients: prng.pick([0, 1]), workload };
  const log = (line: string): void => print?.(`${(machine.wallMs() / 1_000).toFixed(3)} ${line}`);
  const truth = new Truth(
    (): World => world,
    () => {
      const { members, leader } = truth.now;
      log(`true ${members.map(({ mode, epoch }) => `${mode}@${epoch}`)}: led by ${leader}`);
      for (const port of ports) port.update();
    },
  );
  const world = new World(settings, production, truth, prng.fork());
  const machine = new DashboardMachine(world.schedule);
  const whitelist = prng.pick([['srvr'], ['srvr', 'mntr']]);
  const ports = world.hosts.map((host) => new StatusPort(host, whitelist));
  log(`tickTime ${settings.tickTimeMs}, ${settings.clients} clients, whitelist ${whitelist}`);
  for (const each of [...world.hosts, ...world.actors]) each.start();
  return { world, truth, machine, ports, way: new DashboardNetwork(world.network, machine), log };
}

/** Starts the observer with the settings of `vivarium up --connect`, on all members or only on some. */
function startObserver(
  { world, machine, way, log }: Stage,
  prng: Prng,
  create: ObserverRunOptions['create'] = (options) => new EnsembleObserver(options),
): EnsembleObserver {
  const polled = prng.chance(3, 4) ? world.hosts : prng.shuffled(world.hosts).slice(0, prng.between(1, 2));
  // Members that require a login refuse the monitoring sessions.
  const hasSessions = prng.chance(5, 6);
  log(`polls ${polled.map(({ sid }) => sid)}, ${hasSessions ? 'with' : 'without'} sessions`);
  const observer = create({
    members: polled.map(({ sid, node }) => ({ id: sid, name: node, host: node, port: 2181 })),
    pollIntervalMs: 6_000,
    busyIntervalMs: 50,
    findsSharedAddresses: true,
    clock: machine,
    ask: way.ask,
    ...(hasSessions ? { openLink: ({ host }) => new MonitoringSession(host, way, machine) } : {}),
  });
  observer.start();
  const members = world.hosts.map(
    (host): ConfiguredMember => ({
      id: host.sid,
      server: host.sid,
      role: host.sid <= world.settings.members ? 'voter' : 'observer',
      ...(polled.includes(host) ? {} : { unpolled: { name: host.node, address: '' } }),
    }),
  );
  const stamp = { seq: 0, atMs: machine.nowMs(), wallMs: machine.wallMs(), member: 0 };
  observer.accept({ ...stamp, type: 'membersConfigured', members, strays: [] });
  return observer;
}
