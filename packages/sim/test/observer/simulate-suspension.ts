import { EnsembleObserver } from '@vivarium/observe';
import { SimPrng } from '../../src/prng/prng.ts';
import { checkTimes } from './check-times.ts';
import { Examiner } from './examiner.ts';
import { Faults, type Stage } from './faults.ts';
import { type Act, takeStep } from './incidents.ts';
import { chooseSetUp } from './set-up.ts';
import { inFullSight } from './simulate-incident.ts';
import { type ObserverRun, type ObserverRunOptions, startEnsemble } from './simulate-observer.ts';
import { startObserver } from './start-observer.ts';

const SECOND_US = 1_000_000;
const OBSERVER_FROM_US = 5 * SECOND_US;
const CALM_UNTIL_US = 10 * SECOND_US;
const SETTLING_US = 10 * SECOND_US;
/** The ensemble runs on during a suspension, so only one seed in this many can afford hours. */
const SEEDS_PER_NIGHT = 250;

const FAULTS: readonly (readonly [begin: Act, end: Act])[] = [
  ['kill', 'start'],
  ['kill', 'start'],
  ['pause', 'resume'],
];

/** Suspends the dashboard before, during or after any step of a failover. The seed determines the whole run. */
export async function simulateSuspension(
  seed: number,
  { log }: Pick<ObserverRunOptions, 'log'> = {},
): Promise<ObserverRun> {
  const prng = new SimPrng(seed);
  log?.('suspension');
  const stage = startEnsemble(seed, prng, inFullSight(chooseSetUp(prng)), log);
  const { world, machine, truth } = stage;
  const dice = prng.fork();
  const forUs =
    seed % SEEDS_PER_NIGHT === 0
      ? dice.between(3_600, 7_200) * SECOND_US
      : dice.between(0.2 * SECOND_US, dice.pick([1, 1, 3, 10, 30, 90]) * SECOND_US);
  const awayUs = dice.between(SECOND_US, 16 * SECOND_US);
  // The suspension covers the fault, the election, the member's return, or a moment in between.
  const stepUs = dice.pick([0, 0, dice.between(0, SECOND_US / 2), dice.between(0, awayUs), awayUs]);
  const earlyUs = dice.pick([0, forUs, 1_000 * dice.between(0, Math.floor(forUs / 1_000))]);
  const faultUs = CALM_UNTIL_US + dice.between(0, 6 * SECOND_US) + earlyUs;
  const fromUs = faultUs + stepUs - earlyUs;

  await machine.runUntil(OBSERVER_FROM_US);
  const observer = startObserver(
    stage,
    (options) => new EnsembleObserver({ ...options, ownConnections: () => [] }),
  );
  const faults = new Faults(stage, dice, 0);
  const examiner = new Examiner(stage, faults, observer);
  world.schedule.at(fromUs, () => faults.suspend(dice.pick(['stop', 'stop', 'sleep'] as const), forUs));
  world.schedule.at(faultUs, () => failLeader(stage, dice.pick(FAULTS), awayUs));
  const endUs = Math.max(faultUs + awayUs, fromUs + forUs) + SETTLING_US;
  for (let nowUs = OBSERVER_FROM_US + SECOND_US; nowUs <= endUs; nowUs += SECOND_US) {
    await machine.runUntil(nowUs);
    if (machine.isAwake) examiner.tick();
  }
  examiner.finish();
  const { violations } = examiner;
  checkTimes(observer.view, truth, (invariant, message) => violations.set(invariant, message));
  for (const [invariant, message] of violations) violations.set(invariant, `suspension: ${message}`);
  await observer.close();
  return { violations, records: observer.view.failovers, faults: 2 };
}

function failLeader(stage: Stage, [begin, end]: readonly [Act, Act], awayUs: number): void {
  const leader = stage.world.host(stage.truth.now.leader ?? 1);
  takeStep(begin, leader, stage);
  stage.world.schedule.after(awayUs, () => takeStep(end, leader, stage));
}
