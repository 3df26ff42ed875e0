import type { MemberHost } from '../../src/host/member-host.ts';
import type { SimPrng } from '../../src/prng/prng.ts';
import type { World } from '../../src/run/world.ts';
import { DASHBOARD, type DashboardMachine } from './dashboard-machine.ts';
import { CLOSED, type DashboardNetwork, NOWHERE, SINK } from './dashboard-network.ts';
import type { SetUp } from './set-up.ts';
import type { StatusPort } from './status-port.ts';
import type { Truth } from './truth.ts';

const SECOND_US = 1_000_000;

/** Starts a fault that lasts `forUs`, and returns the function that ends it. */
type Fault = (victims: readonly MemberHost[], forUs: number) => () => void;

export interface Stage {
  readonly setUp: SetUp;
  readonly world: World;
  readonly truth: Truth;
  readonly machine: DashboardMachine;
  readonly ports: readonly StatusPort[];
  readonly way: DashboardNetwork;
  readonly log: (line: string) => void;
}

/** Makes a fault from a switch that is turned on and off for each victim. */
function toggling(set: (host: MemberHost, isOn: boolean) => void): Fault {
  return (victims) => {
    for (const host of victims) set(host, true);
    return () => {
      for (const host of victims) set(host, false);
    };
  };
}

function blocking({ network }: World, directions: (node: string) => [string, string][]): Fault {
  return toggling(({ node }, isOn) => {
    for (const [from, to] of directions(node)) network[isOn ? 'block' : 'unblock'](from, to);
  });
}

const bothWays = (a: string, b: string): [string, string][] =>
  a === b
    ? []
    : [
        [a, b],
        [b, a],
      ];

function ensembleFaults({ world }: Stage): Record<string, Fault> {
  return {
    kill: toggling((host, isOn) => (isOn ? host.crash('signal') : host.start())),
    power: toggling((host, isOn) => (isOn ? host.crash('power') : host.start())),
    pause: toggling((host, isOn) => (isOn ? host.pause() : host.resume())),
    partition: blocking(world, (node) => world.hosts.flatMap((other) => bothWays(node, other.node))),
  };
}

function isKnownTunnel({ hasPublishedPorts, version }: SetUp): boolean {
  return hasPublishedPorts && version !== '3.4.14';
}

function sightFaults({ world, machine, way, setUp }: Stage): Record<string, Fault> {
  const resolvingTo = (target: string | null): Fault =>
    toggling(({ node }, isOn) => (isOn ? way.wrongNames.set(node, target) : way.wrongNames.delete(node)));
  const suspending =
    (how: 'sleep' | 'stop'): Fault =>
    (_victims, forUs) => {
      machine.suspend(how, forUs);
      return () => {};
    };
  const tunnelEnds: Fault = (_victims, forUs) => {
    for (const { node } of world.hosts) world.network.resetBetween(DASHBOARD, node);
    return resolvingTo(CLOSED)(world.hosts, forUs);
  };
  return {
    ...(isKnownTunnel(setUp) || setUp.faults === 'sight' ? { tunnelEnds } : {}),
    cut: blocking(world, (node) => bothWays(DASHBOARD, node)),
    lostRequests: blocking(world, (node) => [[DASHBOARD, node]]),
    lostAnswers: blocking(world, (node) => [[node, DASHBOARD]]),
    slow: toggling((_host, isOn) => world.network.slow(DASHBOARD, isOn ? 1.5 * SECOND_US : 0)),
    reset: toggling(({ node }) => world.network.resetBetween(DASHBOARD, node)),
    silent: resolvingTo(SINK),
    nameFails: resolvingTo(null),
    nameChanged: resolvingTo(NOWHERE),
    sleep: suspending('sleep'),
    stop: suspending('stop'),
  };
}

/** The faults of sight that affect all members, whichever victims were drawn. */
const OF_ALL = ['tunnelEnds', 'slow', 'sleep', 'stop'];

interface SightFault {
  readonly name: string;
  /** Server ids. */
  readonly victims: readonly number[];
  readonly fromMs: number;
  toMs: number;
}

/** Runs two independent series of faults: one in the ensemble, and one between it and the dashboard. */
export class Faults {
  count = 0;
  /** The faults of sight so far. */
  readonly #ofSight: SightFault[] = [];
  readonly #stage: Stage;
  readonly #prng: SimPrng;
  readonly #untilUs: number;

  constructor(stage: Stage, prng: SimPrng, untilUs: number) {
    this.#stage = stage;
    this.#prng = prng;
    this.#untilUs = untilUs;
  }

  /** When a fault of sight last began or ended. */
  get sightChangedMs(): number {
    const { fromMs = 0, toMs = 0 } = this.#ofSight.at(-1) ?? {};
    return Number.isFinite(toMs) ? toMs : fromMs;
  }

  /** Whether the dashboard's sight had a fault in this time, or the fault `name`. */
  hadSightFault(fromMs: number, toMs: number, name?: string): boolean {
    return this.#ofSight.some(
      (each) => each.fromMs <= toMs && each.toMs >= fromMs && each.name === (name ?? each.name),
    );
  }

  /** Returns the faults on the way to one member in this time. */
  hiding(id: number, fromMs: number, toMs: number): readonly Readonly<SightFault>[] {
    return this.#ofSight.filter(
      (each) =>
        each.fromMs <= toMs &&
        each.toMs >= fromMs &&
        (each.victims.includes(id) || OF_ALL.includes(each.name)),
    );
  }

  /** Whether a tunnel that the dashboard cannot recognise was closed in this time. That looks like stopped members. */
  wasMisled(fromMs: number, toMs: number): boolean {
    return !isKnownTunnel(this.#stage.setUp) && this.hadSightFault(fromMs, toMs, 'tunnelEnds');
  }

  /** Suspends the dashboard at once, apart from the series. */
  suspend(how: 'sleep' | 'stop', forUs: number): void {
    const { machine, log } = this.#stage;
    const fromMs = machine.wallMs();
    log(`fault ${how} for ${forUs / SECOND_US} s`);
    this.#ofSight.push({ name: how, victims: [], fromMs, toMs: fromMs + forUs / 1_000 });
    machine.suspend(how, forUs);
  }

  start(): void {
    const { truth, machine, ports, setUp } = this.#stage;
    if (setUp.faults !== 'sight')
      this.#series(ensembleFaults(this.#stage), () => {
        truth.update();
        for (const port of ports) port.update();
      });
    if (setUp.faults !== 'ensemble')
      this.#series(sightFaults(this.#stage), (name, victims) => {
        const open = this.#ofSight.find(({ toMs }) => !Number.isFinite(toMs));
        if (open === undefined)
          this.#ofSight.push({ name, victims, fromMs: machine.wallMs(), toMs: Number.POSITIVE_INFINITY });
        else open.toMs = machine.wallMs();
      });
  }

  #series(faults: Record<string, Fault>, changed: (name: string, victims: number[]) => void): void {
    const { world, log } = this.#stage;
    const { schedule } = world;
    const [name, fault] = this.#prng.pick(Object.entries(faults));
    const [restUs, forUs] = [this.#durationUs(), this.#durationUs()];
    if (schedule.nowUs + restUs + forUs > this.#untilUs) return;
    schedule.after(restUs, () => {
      const victims = this.#victims();
      const sids = victims.map(({ sid }) => sid);
      log(`fault ${name} of ${sids} for ${forUs / SECOND_US} s`);
      const end = fault(victims, forUs);
      this.count += 1;
      changed(name, sids);
      schedule.after(forUs, () => {
        log(`end of ${name}`);
        end();
        changed(name, sids);
        this.#series(faults, changed);
      });
    });
  }

  #durationUs(): number {
    return this.#prng.between(2 * SECOND_US, this.#prng.pick([6, 20, 50]) * SECOND_US);
  }

  #victims(): readonly MemberHost[] {
    const { world, truth } = this.#stage;
    const { leader } = truth.now;
    if (leader !== null && this.#prng.chance(2, 5)) return [world.host(leader)];
    return this.#prng.shuffled(world.hosts).slice(0, this.#prng.pick([1, 1, 2, world.hosts.length]));
  }
}
