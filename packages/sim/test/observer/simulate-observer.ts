import type { FailoverRecord } from '@vivarium/timeline';
import { SimPrng } from '../../src/prng/prng.ts';
import { settingsOf } from '../../src/run/settings.ts';
import { production } from '../../src/run/simulate.ts';
import { World } from '../../src/run/world.ts';
import { DASHBOARD, DashboardMachine } from './dashboard-machine.ts';
import { DashboardNetwork } from './dashboard-network.ts';
import { Examiner } from './examiner.ts';
import { Faults, type Stage } from './faults.ts';
import type { ObserverInvariant } from './invariants.ts';
import { chooseSetUp, type SetUp } from './set-up.ts';
import { type CreateObserver, startObserver } from './start-observer.ts';
import { StatusPort } from './status-port.ts';
import { Truth } from './truth.ts';

const SECOND_US = 1_000_000;
/** The course of a run, in seconds. */
const [OBSERVER_FROM, FAULTS_FROM, FAULTS_UNTIL, END] = [5, 12, 140, 180];

export interface ObserverRunOptions {
  /** Creates the observer. The default is the product's; tests of the simulator pass one with a planted bug. */
  readonly create?: CreateObserver;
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
  const prng = new SimPrng(seed);
  const stage = startEnsemble(seed, prng, chooseSetUp(prng), options.log);
  const { world, machine } = stage;
  await machine.runUntil(OBSERVER_FROM * SECOND_US);
  const observer = startObserver(stage, options.create);
  const faults = new Faults(stage, prng.fork(), FAULTS_UNTIL * SECOND_US);
  world.schedule.at(FAULTS_FROM * SECOND_US, () => faults.start());
  const examiner = new Examiner(stage, faults, observer);
  for (let second = OBSERVER_FROM + 1; second <= END; second++) {
    await machine.runUntil(second * SECOND_US);
    if (machine.isAwake) examiner.tick();
  }
  examiner.finish();
  await observer.close();
  return { violations: examiner.violations, records: observer.view.failovers, faults: faults.count };
}

export function startEnsemble(
  seed: number,
  prng: SimPrng,
  setUp: SetUp,
  print: ObserverRunOptions['log'],
): Stage {
  const shape = { seed, members: setUp.voters, observers: setUp.observers, minutes: END / 60 };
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
  world.network.moveAway(DASHBOARD, 500 * setUp.roundTripMs);
  const ports = world.hosts.map((host) => new StatusPort(host, setUp));
  log(`tickTime ${settings.tickTimeMs}, ${settings.clients} clients, ${JSON.stringify(setUp)}`);
  for (const each of [...world.hosts, ...world.actors]) each.start();
  return { setUp, world, truth, machine, ports, way: new DashboardNetwork(world.network, machine), log };
}
