import { availableParallelism, loadavg } from 'node:os';
import { fillSeen, measureActivity } from './activity-case.ts';
import { APPLICATION_CASES, measureApplications } from './applications-case.ts';
import { measureBackup } from './backup-case.ts';
import { measureBusy, measureCrowd, measureDeaf, measureMemory, prepareHot } from './busy-cases.ts';
import { Comparison } from './comparison.ts';
import { measureFailover } from './failover-case.ts';
import { measureFar } from './far-case.ts';
import { measureFirstUse } from './first-use-case.ts';
import { measureFleet } from './fleet-case.ts';
import { measureFirstRows, measureFollowing } from './following-cases.ts';
import { measureImports } from './import-case.ts';
import { measureLatestActivity } from './latest-activity-case.ts';
import { measureNameSearch } from './name-search-case.ts';
import { measureOpenPage } from './open-page-case.ts';
import { measureOpening } from './opening-case.ts';
import { measureOutages } from './outage-cases.ts';
import { Outcomes } from './outcome.ts';
import { measurePageDelete } from './page-delete-case.ts';
import { measurePageImport } from './page-import-case.ts';
import { measurePast } from './past-case.ts';
import { measureRest } from './rest-case.ts';
import { measureSearch } from './search-case.ts';
import { measureSessions } from './sessions-case.ts';
import { launchChromium, Stage } from './stage.ts';
import { measureClone, measureDemoStart, measureStart } from './start-cases.ts';
import { measureStatus } from './status-case.ts';
import { measureSubtree } from './subtree-case.ts';
import { measureTable } from './table-case.ts';
import { measureTap } from './tap-case.ts';
import { measureTeam } from './team-case.ts';
import { measureChildren, measureJson, measurePixels, measureValue } from './tree-cases.ts';
import { measureVerdict } from './verdict-case.ts';
import { measureFarVisit, measureVisit } from './visit-cases.ts';
import { measureVisitSize } from './visit-size-case.ts';

const FULL = {
  children: 100_000,
  manyChildren: 300_000,
  nodes: 1_000_000,
  transactions: 1_000_000,
  repetitions: 5,
  pixels: 200,
  busyMs: 10_000,
  restMs: 10_000,
  browsers: 200,
  teamMs: 600_000,
  fleetMs: 180_000,
  sessions: 10_000,
  tapMs: 60_000,
  memoryMs: 2_400_000,
  applicationShare: 1,
};
const QUICK = {
  children: 20_000,
  manyChildren: 60_000,
  nodes: 100_000,
  transactions: 100_000,
  repetitions: 3,
  pixels: 60,
  busyMs: 4_000,
  restMs: 5_000,
  browsers: 60,
  teamMs: 30_000,
  fleetMs: 30_000,
  sessions: 2_000,
  tapMs: 15_000,
  memoryMs: 60_000,
  applicationShare: 0.1,
};
const LIVE_CASES = [
  'children',
  'search',
  'activity',
  'backup',
  'pixel',
  'busy',
  'value',
  'crowd',
  'deaf',
  'past',
  'outage',
];
const ALL_CASES = [
  'clone',
  'start',
  'demo-start',
  'visit',
  'latency',
  'opening',
  'first-use',
  'first-bytes',
  'rest',
  'overview',
  'failover-cpu',
  'failover-drawn',
  'team',
  'fleet',
  'import',
  'verdict',
  'status',
  'subtree',
  'delete',
  'upload',
  'latest',
  'names',
  'far',
  'following',
  'first-rows',
  ...LIVE_CASES,
  'sessions',
  'tap',
  'memory',
  ...APPLICATION_CASES,
];

/**
 * Measures the dashboard in a real Chromium and prints the table. Returns false if a case misses its limit.
 * @param named the values of `--cells`. The cases `memory` and `clone` take long, so they run only if they are named.
 */
export async function measureDashboard(
  isQuick: boolean,
  wanted: (name: string) => boolean,
  named: readonly string[],
  against: string | undefined,
): Promise<boolean> {
  const unknown = named.find((text) => !ALL_CASES.some((name) => name.includes(text)));
  if (unknown !== undefined) throw new Error(`--cells ${unknown}: must be one of ${ALL_CASES.join(', ')}`);
  const sizes = isQuick ? QUICK : FULL;
  const outcomes = new Outcomes();
  const comparison = new Comparison(sizes.repetitions, against, outcomes);
  const before = loadavg()[0] as number;
  const browser = await launchChromium();
  try {
    if (wanted('start')) await measureStart(browser, sizes.repetitions, outcomes);
    if (wanted('demo-start')) await measureDemoStart(browser, comparison);
    if (named.includes('clone')) await measureClone(comparison);
    if (wanted('visit')) await measureVisit(browser, comparison);
    if (wanted('latency')) await measureFarVisit(browser, comparison);
    if (wanted('opening')) await measureOpening(browser, comparison);
    if (wanted('first-use')) await measureFirstUse(browser, comparison);
    if (wanted('first-bytes')) await measureVisitSize(browser, against, outcomes);
    if (wanted('rest')) await measureRest(sizes.restMs, against, outcomes);
    if (wanted('overview')) await measureOpenPage('Overview', 6 * sizes.restMs, comparison);
    if (wanted('failover-cpu')) await measureOpenPage('Failover', 6 * sizes.restMs, comparison);
    if (wanted('team')) await measureTeam(sizes.teamMs, outcomes);
    if (wanted('fleet')) await measureFleet(sizes.fleetMs, against, outcomes);
    if (wanted('import')) await measureImports(sizes.repetitions, outcomes);
    if (wanted('verdict')) await measureVerdict(sizes, outcomes);
    if (wanted('status')) await measureStatus(comparison);
    if (wanted('subtree')) await measureSubtree(comparison);
    if (wanted('delete')) await measurePageDelete(browser, comparison);
    if (wanted('upload')) await measurePageImport(browser, comparison);
    if (wanted('latest')) await measureLatestActivity(comparison);
    if (wanted('names')) await measureNameSearch(sizes.nodes / 2, comparison);
    if (wanted('far')) await measureFar(browser, sizes.repetitions, against, outcomes);
    if (wanted('following')) await measureFollowing(browser, against, outcomes);
    await measureApplications(sizes, wanted, outcomes);
    const onStage = async (measure: (stage: Stage) => Promise<void>, kind?: 'apache'): Promise<void> => {
      const stage = await Stage.open(browser, kind);
      try {
        // Opening the first page creates the login session that the WebSockets use.
        await (await stage.page('/')).close();
        await measure(stage);
      } finally {
        await stage.close();
      }
    };
    if (LIVE_CASES.some(wanted)) await onStage((stage) => measureLive(stage, sizes, wanted, outcomes));
    if (wanted('first-rows')) await onStage((stage) => measureFirstRows(stage, sizes.children, comparison));
    if (wanted('sessions')) await onStage((stage) => measureSessions(stage, sizes, outcomes));
    if (wanted('tap')) await onStage((stage) => measureTap(stage, sizes.tapMs, outcomes), 'apache');
    if (wanted('failover-drawn'))
      await onStage((stage) => measureFailover(stage, sizes.repetitions, outcomes), 'apache');
    if (named.includes('memory')) await onStage((stage) => measureMemory(stage, sizes.memoryMs, outcomes));
  } finally {
    await browser.close();
  }
  const load = `load ${before.toFixed(1)} before, ${(loadavg()[0] as number).toFixed(1)} after`;
  console.log(
    `\nThe dashboard, headless Chromium, three members and the dashboard in processes of their own, ` +
      `${availableParallelism()} cores, Node ${process.versions.node}, ${load}\n\n${outcomes.table()}`,
  );
  const missed = outcomes.missed();
  console.log(missed.length === 0 ? '\nEvery case is reached.' : `\nNot reached: ${missed.join('; ')}`);
  return missed.length === 0;
}

async function measureLive(
  stage: Stage,
  sizes: typeof FULL,
  wanted: (name: string) => boolean,
  outcomes: Outcomes,
): Promise<void> {
  if (wanted('pixel')) await measurePixels(stage, sizes, outcomes);
  if (wanted('value')) await measureValue(stage, sizes, outcomes);
  if (wanted('value')) await measureJson(stage, sizes, outcomes);
  if (['busy', 'crowd', 'deaf'].some(wanted)) await prepareHot(stage);
  if (wanted('busy')) await measureBusy(stage, sizes, outcomes);
  if (wanted('crowd')) await measureCrowd(stage, sizes, outcomes);
  if (wanted('deaf')) await measureDeaf(stage, sizes, outcomes);
  if (wanted('past')) await measurePast(stage, sizes.transactions, sizes.repetitions, outcomes);
  if (wanted('children')) {
    await measureChildren(stage, sizes, outcomes);
    await measureTable(stage, '/children', sizes, outcomes);
  }
  if (['search', 'activity', 'backup'].some(wanted)) {
    await stage.create('/rest');
    const made = wanted('children') ? sizes.children + sizes.manyChildren : 0;
    await fillSeen(stage, '/rest', sizes.nodes - made);
    if (wanted('search')) await measureSearch(stage, sizes.nodes, sizes.repetitions, outcomes);
    if (wanted('backup')) await measureBackup(stage, outcomes);
    if (wanted('activity')) await measureActivity(stage, sizes.nodes, sizes.repetitions, outcomes);
  }
  if (wanted('outage')) await measureOutages(stage, outcomes);
}
