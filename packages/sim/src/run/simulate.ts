import { EnsembleMember, LogError, Member } from '@vivarium/engine';
import { checkClientHistory, type RunEvidence, type Searches } from '../checkers/client-history.ts';
import { logEntries } from '../checkers/log-entries.ts';
import { hashOf } from '../checkers/reference/engine-hash.ts';
import { type RecoveredDisk, recover } from '../disk/recover.ts';
import type { MemberFactory } from '../host/member-host.ts';
import { Maintainer } from '../nemesis/maintainer.ts';
import { Nemesis } from '../nemesis/nemesis.ts';
import { Operator } from '../nemesis/operator.ts';
import { SimPrng } from '../prng/prng.ts';
import { demandLiveness } from './liveness.ts';
import { OnlineChecks } from './online-checks.ts';
import { checkSessionEnds } from './session-ends.ts';
import { type Settings, type SettingsOptions, settingsOf } from './settings.ts';
import { chooseStrays, demandElections } from './stray-voters.ts';
import type { InvariantId, Violation } from './violation.ts';
import { World } from './world.ts';

const MINUTE_US = 60_000_000;
const SETTLE_US = 1_000_000;
/** A run with fewer acknowledged operations or fewer faults per minute than these minimums is inconclusive. */
const OPERATIONS_PER_MINUTE_MIN = 100;
const FAULTS_PER_MINUTE_MIN = 2;

/**
 * - `passed`: no violation, with enough traffic and faults to be meaningful.
 * - `violation`: a safety invariant is violated.
 * - `stuck`: once all faults were healed, a client was not served, a member did not catch up, or a quorum elected no
 *   leader in time (invariant I31).
 * - `void`: inconclusive, because too little happened.
 */
export type RunStatus = 'passed' | 'violation' | 'stuck' | 'void';

export interface RunResult {
  readonly settings: Settings;
  readonly status: RunStatus;
  readonly violations: readonly Violation[];
  readonly faults: Readonly<Record<string, number>>;
  /** How often members reached interesting situations, by name: `trunc`, `snap`, `epochEstablished`, … */
  readonly reached: Readonly<Record<string, number>>;
  readonly operations: number;
  readonly acknowledged: number;
  readonly simulatedUs: number;
  readonly searches: Searches;
  /** How often each invariant was checked. */
  readonly looks: Readonly<Record<string, number>>;
  readonly traceHash: string;
}

export interface RunOptions extends SettingsOptions {
  /** Creates the members. The default creates real ones; tests of the simulator pass members with deliberate bugs. */
  readonly factory?: MemberFactory;
  /** Called with the settings before the run starts. */
  readonly announce?: (settings: Settings) => void;
  /** Called with the client history, the committed log and the recorded tree hashes before they are checked. */
  readonly hand?: (evidence: RunEvidence) => void;
  /** Ends the run at the first violation of one of these invariants, and skips the end-of-run checks. */
  readonly until?: readonly InvariantId[];
}

/** Creates the real members, without deliberate bugs. */
export const production: MemberFactory = ({ config, recovered, seed, ensemble }) =>
  ensemble === null
    ? new Member(config, recovered, seed)
    : new EnsembleMember(config, ensemble.peer, ensemble.epochs, recovered, seed);

/** Runs one simulation, which is fully determined by its seed. */
export function simulate(options: RunOptions): RunResult {
  const { factory = production, announce, hand, until = [], ...wanted } = options;
  const prng = new SimPrng(options.seed);
  const settings = settingsOf(wanted, prng.fork());
  announce?.(settings);
  const checks = new OnlineChecks(settings.members, settings.reconfig === true);
  const world = new World(settings, factory, checks, prng.fork());
  const nemesis = new Nemesis(world, prng.fork());
  checks.world = world;
  world.network.tapFor = checks.tapFor;
  checks.nemesis = nemesis;
  for (const host of world.hosts) host.start();
  for (const actor of world.actors) actor.start();
  const operator = settings.reconfig === true ? new Operator(world, prng.fork()) : null;
  operator?.start();
  const maintainer = settings.handOver === true ? new Maintainer(world, prng.fork()) : null;
  maintainer?.start();
  nemesis.start();
  const isOver = () => world.violations.all.some(({ invariant }) => until.includes(invariant));
  world.schedule.run(settings.minutes * MINUTE_US, isOver);
  if (isOver()) return resultOf(world, nemesis, { keys: 0, timeouts: 0 }, checks.checker.looks);
  nemesis.heal();
  operator?.stop();
  maintainer?.stop();
  demandLiveness(world);
  const strays = chooseStrays(checks.ensemble.electorate.current, prng.fork());
  if (strays.sids.length > 0 && world.violations.all.length === 0) {
    demandElections(world, nemesis, strays, prng.fork());
    demandLiveness(world);
  }
  world.schedule.run(world.schedule.nowUs + SETTLE_US);
  const searches = checkAll(world, checks, hand);
  return resultOf(world, nemesis, searches, checks.checker.looks);
}

function checkAll(world: World, checks: OnlineChecks, hand: RunOptions['hand']): Searches {
  const { history, settings } = world;
  const isAlone = settings.members === 1;
  const { log } = checks.ensemble;
  if (world.violations.all.length === 0) checks.quiet();
  sightTheLast(world, checks);
  // A tree recovered from disk may contain uncommitted transactions. Skip such trees, because they cannot be checked
  // against the committed history.
  const sightings = isAlone
    ? checks.sightings
    : checks.sightings.filter(({ sid, zxid }) => log.agrees(sid, zxid));
  const entries = isAlone ? logEntries(world.host(1).directory) : log.entries();
  checkSessionEnds(history.sessions.values(), entries, checks.checker.report);
  const evidence = { history, entries, sightings, isAlone };
  hand?.(evidence);
  return checkClientHistory(evidence, checks.checker);
}

/**
 * Records tree hashes at the end of a run: the hash of the tree that each member would recover from its disk and, for a
 * standalone member, also the hash of its tree in memory.
 */
function sightTheLast(world: World, checks: OnlineChecks): void {
  for (const host of world.hosts) {
    if (host.recovered === null) continue;
    const { sid } = host;
    const see = ({ tree, lastZxid }: Pick<RecoveredDisk, 'tree' | 'lastZxid'>, where: string): void =>
      void checks.sightings.push({ zxid: lastZxid, hash: hashOf(tree), sid, where });
    if (host.parts.peer === null) {
      const { tree } = host.recovered;
      see({ tree, lastZxid: tree.lastProcessedZxid }, 'the tree of the member at the end');
    }
    host.crash('signal');
    try {
      see(recover(host.directory), `what member ${sid} would recover at the end`);
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      checks.refused(host, error);
    }
  }
}

function resultOf(
  world: World,
  nemesis: Nemesis,
  searches: Searches,
  looks: ReadonlyMap<string, number>,
): RunResult {
  const { history, settings, schedule, violations, trace } = world;
  const operations = history.operations.length;
  const isVoid =
    history.acknowledged < OPERATIONS_PER_MINUTE_MIN * settings.minutes ||
    nemesis.faults < FAULTS_PER_MINUTE_MIN * settings.minutes ||
    searches.timeouts > 0;
  const isUnsafe = violations.all.some(({ invariant }) => invariant !== 'I31');
  const isStuck = violations.all.length > 0;
  const status = isUnsafe ? 'violation' : isStuck ? 'stuck' : isVoid ? 'void' : 'passed';
  return {
    settings,
    status,
    violations: violations.all,
    faults: Object.fromEntries(nemesis.counts),
    reached: Object.fromEntries(world.reached.counts),
    operations,
    acknowledged: history.acknowledged,
    simulatedUs: schedule.nowUs,
    searches,
    looks: Object.fromEntries(looks),
    traceHash: trace.hex,
  };
}
