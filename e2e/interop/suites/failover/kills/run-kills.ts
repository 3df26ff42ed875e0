import { setTimeout as delay } from 'node:timers/promises';
import type { Browser } from '@playwright/test';
import { Random } from '../../../../../packages/engine/test/fuzz/random.ts';
import {
  type Ensemble,
  installApacheVersion,
  NEWEST_KIND,
  prepareEnsemble,
} from '../../../../harness/index.ts';
import { LeaderMeter } from '../../../../harness/leader-meter.ts';
import { isRelease } from '../../../form.ts';
import type { SuiteReport } from '../../../report.ts';
import { isChosen, SEED } from '../pace.ts';
import { watchJourney } from './journey.ts';
import { SET_UPS, type SetUp, SHORT_FORM } from './set-ups.ts';
import { type Truth, truthOf } from './truth.ts';
import type { Kill, Moment, Stage, Watcher } from './watcher.ts';

const PAUSE_MAX_MS = 2_500;
/** Longest time between resuming a paused member and the kill. */
const AFTER_PAUSE_MAX_MS = 300;
const IS_SHORT = !isRelease && process.env.VIVARIUM_SET_UP === undefined;
const CHOSEN = IS_SHORT ? SHORT_FORM : SET_UPS.filter(({ name }) => isChosen(name));
const HAS_JOURNEY = !IS_SHORT && isChosen('journey');

/** Kills the leaders of real ensembles, and compares what each way of observing them says with what the members do. */
export async function runKills(report: SuiteReport, browser: Browser): Promise<void> {
  for (const setUp of CHOSEN)
    await report.check(`${setUp.name}: passes through all stages`, () => runSetUp(report, browser, setUp));
  if (HAS_JOURNEY)
    await report.check('the page Failover shows a kill and a return in one window', () =>
      watchJourney(browser),
    );
}

export function hasChosenKills(): boolean {
  return HAS_JOURNEY || CHOSEN.length > 0;
}

async function runSetUp(report: SuiteReport, browser: Browser, setUp: SetUp): Promise<void> {
  const { kind = NEWEST_KIND, options, measuredKills = 0, servesAlone } = setUp;
  if (kind.startsWith('apache-')) await installApacheVersion(kind.slice('apache-'.length));
  const ensemble = await prepareEnsemble({
    members: [kind, kind, kind],
    tickTimeMs: 1_000,
    label: 'failover',
    ...options,
  });
  const watchers: Watcher[] = [];
  const checkAll = async (stage: Stage, kill: Kill | null = null): Promise<Truth> => {
    const truth = await truthOf(ensemble, setUp);
    const momentOf = ({ name }: Watcher): Moment => ({
      ...truth,
      stage,
      kill,
      check: (what, body) => report.check(`${setUp.name}, ${name}, ${stage}: ${what}`, body),
      note: (text) => report.note(`${setUp.name}, ${name}: ${text}`),
    });
    await Promise.all(watchers.map((watcher) => watcher.checkObserved(momentOf(watcher))));
    for (const watcher of watchers) await watcher.checkWriting(momentOf(watcher));
    return truth;
  };
  try {
    for (const { server } of ensemble.members) server.launch();
    const start = await truthOf(ensemble, setUp);
    for (const open of setUp.watchers) watchers.push(await open(start, browser));
    let kill = await killLeader(await checkAll('at rest'));
    await checkAll('with the leader killed', kill);

    const random = new Random(SEED);
    for (let round = 0; round < measuredKills; round += 1) {
      kill.killed.server.launch();
      await checkAll('at rest');
      kill = await killAndMeasure(ensemble, random);
      await checkAll('with the leader killed', kill);
    }

    if (measuredKills > 0) {
      // A second record of the last kill would appear by now.
      kill.killed.server.launch();
      await checkAll('at rest');
    }

    if (servesAlone === undefined) return;
    await ensemble.end();
    ensemble.member(servesAlone).server.launch();
    await checkAll('with one member left');
  } finally {
    await Promise.all(watchers.map((watcher) => watcher.close()));
    await ensemble.end();
  }
}

async function killLeader({ leader }: Pick<Truth, 'leader'>): Promise<Kill> {
  if (leader === null) throw new Error('no member leads');
  const beforeMs = performance.now();
  await leader.server.kill();
  return { killed: leader, beforeMs, measured: null };
}

/** Kills the leader under a loop of `srvr`, half of the time right after a member was paused and resumed. */
async function killAndMeasure(ensemble: Ensemble, random: Random): Promise<Kill> {
  if (random.below(2) === 0) {
    const { server } = ensemble.member(1 + random.below(ensemble.members.length));
    server.pause();
    await delay(random.below(PAUSE_MAX_MS));
    server.resume();
  }
  const leader = await ensemble.untilLed();
  const meter = await LeaderMeter.start(ensemble);
  await delay(random.below(AFTER_PAUSE_MAX_MS));
  const kill = await killLeader({ leader });
  return { ...kill, measured: await meter.stop() };
}
