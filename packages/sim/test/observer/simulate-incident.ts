import { EnsembleObserver } from '@vivarium/observe';
import { type EnsembleView, seenCause } from '@vivarium/timeline';
import { SimPrng } from '../../src/prng/prng.ts';
import { checkDrawing } from './check-drawing.ts';
import { checkSentences } from './check-sentences.ts';
import { CLOSED, NOWHERE } from './dashboard-network.ts';
import { EmbeddedFeed } from './embedded-feed.ts';
import { Examiner } from './examiner.ts';
import { Faults, type Stage } from './faults.ts';
import { INCIDENTS, type Incident, stageIncident } from './incidents.ts';
import type { ObserverInvariant, Report } from './invariants.ts';
import { chooseSetUp, type SetUp } from './set-up.ts';
import { type ObserverRun, type ObserverRunOptions, startEnsemble } from './simulate-observer.ts';
import { type CreateObserver, startObserver } from './start-observer.ts';

const SECOND_US = 1_000_000;
/** The course of a run, in seconds. */
const [OBSERVER_FROM, INCIDENT_FROM, END] = [5, 13, 50];
const STRAY_ID = 99;

export type IncidentCase = readonly [Incident, 'external' | 'embedded'];

/** Consecutive seeds take these in turn. Embedded members have no addresses, and start with the dashboard. */
const CASES: readonly IncidentCase[] = [
  ...(Object.keys(INCIDENTS) as Incident[]).map((each) => [each, 'external'] as const),
  ['twoKills', 'embedded'],
  ['stuckMember', 'embedded'],
  ['pausedLeader', 'embedded'],
];
export const INCIDENT_CASES = CASES.length;

/** Stages one incident in full sight of the dashboard, and checks what it tells. The seed determines the whole run. */
export async function simulateIncident(
  seed: number,
  { log }: Pick<ObserverRunOptions, 'log'> = {},
  [incident, place]: IncidentCase = CASES[seed % CASES.length] as IncidentCase,
): Promise<ObserverRun> {
  const prng = new SimPrng(seed);

  log?.(`incident ${incident}, ${place}`);
  const stage = startEnsemble(seed, prng, inFullSight(chooseSetUp(prng), incident), log);
  const violations = new Map<ObserverInvariant, string>();
  const { view, fromMs, slackMs } =
    place === 'embedded'
      ? await watchEmbedded(incident, stage, prng.fork())
      : await watchExternal(incident, stage, prng.fork(), violations);
  const visibility = { fromMs, slackMs, voters: stage.setUp.voters };
  const report: Report = (invariant, message) => {
    if (!violations.has(invariant)) violations.set(invariant, `${incident}, ${place}: ${message}`);
  };
  const causes = view.failovers.map(({ cause }) => seenCause(cause));
  if (incident === 'stoppedContainer' && causes[0] !== 'ended') report('O19', `the cause is ${causes}`);
  checkSentences(view, stage.truth, visibility, report);
  checkDrawing(view, stage.truth, visibility, END * 1_000, report);
  return { violations, records: view.failovers, faults: 1 };
}

export function inFullSight(usual: SetUp, incident?: Incident): SetUp {
  const polled = Array.from({ length: usual.voters + usual.observers }, (_, at) => at + 1);
  // Only a list of members shows that an address is none.
  const version = incident === 'wrongAddress' ? '3.9.6' : usual.version;
  // Published ports that are all closed from the start look like a tunnel that is not open yet.
  const hasPublishedPorts = usual.hasPublishedPorts && incident !== 'startInOutage';
  const roundTripMs = Math.min(usual.roundTripMs, 60);
  return {
    ...usual,
    version,
    hasPublishedPorts,
    polled,
    pollsAll: true,
    hasSessions: true,
    roundTripMs,
    faults: 'ensemble',
  };
}

interface Watch {
  readonly view: EnsembleView;
  readonly fromMs: number;
  readonly slackMs: number;
}

async function watchEmbedded(incident: Incident, stage: Stage, prng: SimPrng): Promise<Watch> {
  const feed = new EmbeddedFeed(stage, prng.fork());
  await stage.machine.runUntil(INCIDENT_FROM * SECOND_US);
  stageIncident(incident, stage, prng, (act, victim) => feed.acted(act, victim));
  await stage.machine.runUntil(END * SECOND_US);
  return { view: feed.view, fromMs: OBSERVER_FROM * 1_000, slackMs: 100 };
}

async function watchExternal(
  incident: Incident,
  stage: Stage,
  prng: SimPrng,
  violations: Map<ObserverInvariant, string>,
): Promise<Watch> {
  const { world, machine } = stage;
  world.schedule.at(INCIDENT_FROM * SECOND_US, () => stageIncident(incident, stage, prng, () => {}));
  const from = incident === 'startInOutage' ? INCIDENT_FROM + 5 : OBSERVER_FROM;
  await machine.runUntil(from * SECOND_US);
  const observer = startObserver(stage, incident === 'wrongAddress' ? withStray(prng) : undefined);
  const examiner = new Examiner(stage, new Faults(stage, prng, 0), observer);
  for (let second = from + 1; second <= END; second++) {
    await machine.runUntil(second * SECOND_US);
    examiner.tick();
  }
  examiner.finish();
  await observer.close();
  for (const [invariant, message] of examiner.violations)
    violations.set(invariant, `${incident}: ${message}`);
  return { view: observer.view, fromMs: from * 1_000, slackMs: 1_500 };
}

/** Creates observers that also poll an address which matches no server line. The checks see only the real members. */
function withStray(prng: SimPrng): CreateObserver {
  const stray = { id: STRAY_ID, name: 'typo', host: prng.pick([CLOSED, NOWHERE]), port: 2181 };
  class WithStray extends EnsembleObserver {
    override accept(event: Parameters<EnsembleObserver['accept']>[0]): void {
      super.accept(event.type === 'membersConfigured' ? { ...event, strays: [STRAY_ID] } : event);
    }
  }
  return (options) => new WithStray({ ...options, members: [...options.members, stray] });
}
