import { setTimeout as delay } from 'node:timers/promises';
import { startEnsemble } from '../../harness/index.ts';
import { LARGE_APPLICATIONS, type LargeApplication } from '../../harness/large-applications.ts';
import { Dashboard, GIVE_UP_MS, OUTAGE_GIVE_UP_MS, timeText, timeUntil } from '../watching/dashboard.ts';
import { Processes } from '../watching/processes.ts';
import { ms, type Outcomes, quantile, spread } from './outcome.ts';

const FIRST_ROWS_MS = 500;
const FINDING_MS = 60_000;
/** The dashboard reads faster for a while after somebody has looked, ms. */
const UNWATCHED_MS = 15_000;

const caseOf = ({ kind }: LargeApplication): string => `applications-${kind}`;
export const APPLICATION_CASES = LARGE_APPLICATIONS.map(caseOf);

interface Sizes {
  /** Of each application's full size. */
  readonly applicationShare: number;
  readonly repetitions: number;
}

interface Scene {
  readonly title: string;
  readonly application: LargeApplication;
  readonly processes: Processes;
  readonly sizes: Sizes;
  readonly outcomes: Outcomes;
}

/** Measures the page and the findings of each large application, with the tap. */
export async function measureApplications(
  sizes: Sizes,
  wanted: (name: string) => boolean,
  outcomes: Outcomes,
) {
  for (const application of LARGE_APPLICATIONS.filter((each) => wanted(caseOf(each)))) {
    const count = application.count * sizes.applicationShare;
    const ensemble = await startEnsemble({
      members: ['vivarium', 'vivarium', 'vivarium'],
      tickTimeMs: 2_000,
      config: { maxClientCnxns: '0', initLimit: '30', syncLimit: '10' },
      label: 'applications-bench',
    });
    const processes = new Processes(ensemble.address);
    try {
      await processes.fill(application.nodes(application.root, count));
      const title = `${application.name}, ${count.toLocaleString('en-US')} ${application.noun}`;
      const scene = { title, application, processes, sizes, outcomes };
      const dashboard = await Dashboard.start(application, ['--connect', ensemble.address, '--tap']);
      await measureTapped(scene, dashboard).finally(() => dashboard.close());
    } finally {
      await processes.stop();
      await ensemble.end();
    }
  }
}

async function measureTapped(scene: Scene, dashboard: Dashboard): Promise<void> {
  const { title, sizes, outcomes } = scene;
  if (!Number.isFinite(await timeUntil(() => dashboard.isTapped())))
    throw new Error('the tap did not connect');
  const rows = () => timeUntil(async () => (await dashboard.open()) !== null, GIVE_UP_MS, 20);
  const firstMs = await rows();
  const completeMs = firstMs + (await timeUntil(() => dashboard.isComplete()));
  const later: number[] = [];
  for (let at = 0; at < sizes.repetitions; at += 1) later.push(await rows());
  outcomes.add({
    name: `${title}: first rows with the tap`,
    reach: `<= ${ms(FIRST_ROWS_MS)}`,
    figure: `${timeText(firstMs)} right after the tap has connected, complete after ${timeText(completeMs)}; later ${spread(later)}; RSS ${dashboard.residentMiB} MiB`,
    isReached: Math.max(firstMs, quantile(later, 0.5)) <= FIRST_ROWS_MS,
  });
  await delay(UNWATCHED_MS);
  await measureOutage(scene, dashboard);
}

async function measureOutage({ title, application, processes, outcomes }: Scene, dashboard: Dashboard) {
  if (await dashboard.hasOutage()) throw new Error(`${title}: the healthy tree has a finding`);
  await processes.stop(application.victims);
  const tookMs = await timeUntil(() => dashboard.hasOutage(), OUTAGE_GIVE_UP_MS);
  outcomes.add({
    name: `${title}: outage to finding, no page open, with the tap`,
    reach: `<= ${ms(FINDING_MS)}`,
    figure: `${timeText(tookMs, OUTAGE_GIVE_UP_MS)}, RSS ${dashboard.residentMiB} MiB`,
    isReached: tookMs <= FINDING_MS,
  });
}
