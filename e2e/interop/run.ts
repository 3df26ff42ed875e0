import { applicationsSuite, verdictsSuite } from '../applications/suite.ts';
import { differentialSuite } from '../differential/suite.ts';
import { recoverySuite } from '../drills/recovery-suite.ts';
import { drillsSuite } from '../drills/suite.ts';
import { fuzzSuite } from '../fuzz/suite.ts';
import { isAvailable, removeWorkDirectories, workDirectory } from '../harness/index.ts';
import { useQuickJava } from '../harness/quick-java.ts';
import { installMissingPackages } from './debian-packages.ts';
import { inOneLine, type Suite, SuiteReport } from './report.ts';
import { subject } from './subject.ts';
import { adminServerSuite } from './suites/admin-server.ts';
import { auditAddressesSuite } from './suites/audit-addresses.ts';
import { backupsSuite } from './suites/backups.ts';
import { backupsS3Suite } from './suites/backups-s3.ts';
import { behindProxySuite } from './suites/behind-proxy.ts';
import { chartSuite } from './suites/chart/suite.ts';
import { cleanupSuite } from './suites/cleanup.ts';
import { cliMtSuite } from './suites/cli-mt.ts';
import { clientRestartsSuite } from './suites/client-restarts.ts';
import { connectionsSuite } from './suites/connections.ts';
import { containersSuite } from './suites/containers.ts';
import { curatorSuite } from './suites/curator.ts';
import { damagedFoldersSuite } from './suites/damaged-folders.ts';
import { dashboardApacheSuite } from './suites/dashboard-apache.ts';
import { dashboardKillsSuite } from './suites/dashboard-kills.ts';
import { directoriesSuite } from './suites/directories.ts';
import { documentedExamplesSuite } from './suites/documented-examples.ts';
import { embeddedKillsSuite } from './suites/embedded-kills.ts';
import { deploymentSuite } from './suites/ensemble-deployment.ts';
import { ensembleFaultsSuite } from './suites/ensemble-faults.ts';
import { ensembleKazooSuite } from './suites/ensemble-kazoo.ts';
import { mixedEnsemblesSuite } from './suites/ensemble-mixed.ts';
import { firstStepsSuite } from './suites/first-steps.ts';
import { goZkSuite } from './suites/go-zk.ts';
import { handOversSuite } from './suites/hand-overs.ts';
import { installSuite, npmStartSuite } from './suites/install.ts';
import { kafkaSuite } from './suites/kafka.ts';
import { kazooSuite } from './suites/kazoo.ts';
import { kazooReconfigSuite } from './suites/kazoo-reconfig.ts';
import { kerberosSuite } from './suites/kerberos.ts';
import { killsSuite } from './suites/kills.ts';
import { leaderKillsSuite } from './suites/leader-kills.ts';
import { memberChangesSuite } from './suites/member-changes.ts';
import { memberLoginsSuite } from './suites/member-logins.ts';
import { membersWithTlsSuite } from './suites/members-with-tls.ts';
import { observingSuite } from './suites/observing.ts';
import { openedFoldersSuite } from './suites/opened-folders.ts';
import { platformSuites } from './suites/platforms/suites.ts';
import { podsSuite } from './suites/pods/suite.ts';
import { recipesCuratorSuite } from './suites/recipes-curator.ts';
import { recipesScenariosSuite } from './suites/recipes-scenarios.ts';
import { reconfigRequestsSuite } from './suites/reconfig-requests.ts';
import { reconfigurationSuite } from './suites/reconfiguration.ts';
import { relayAndWipeSuite } from './suites/relay-and-wipe.ts';
import { restoreSuite } from './suites/restore.ts';
import { oldMembersSuite, rollingReplacementSuite } from './suites/rolling-replacement.ts';
import { saslLoginsSuite } from './suites/sasl-logins.ts';
import { scriptsSuite } from './suites/scripts.ts';
import { securedEnsemblesSuite } from './suites/secured-ensembles.ts';
import { serverDetailsSuite } from './suites/server-details.ts';
import { serverVersionsSuite } from './suites/server-versions.ts';
import { slowIndexSuite } from './suites/slow-index.ts';
import { slowLinksSuite } from './suites/slow-links.ts';
import { socksProxySuite } from './suites/socks-proxy.ts';
import { subtreeReadingSuite } from './suites/subtree-reading.ts';
import { tlsSuite } from './suites/tls.ts';
import { viewsSuite } from './suites/views.ts';
import { zkCliSuite } from './suites/zkcli.ts';
import { zkCliTranscriptsSuite } from './suites/zkcli-transcripts.ts';

/** Groups of suites. Each group runs in sequence; the groups run in parallel, because kazoo's tests mostly wait. */
const lanes: readonly (readonly Suite[])[] = [
  [
    kazooSuite,
    kazooReconfigSuite,
    saslLoginsSuite,
    serverDetailsSuite,
    memberLoginsSuite,
    installSuite,
    relayAndWipeSuite,
    viewsSuite,
    connectionsSuite,
  ],
  [
    zkCliSuite,
    zkCliTranscriptsSuite,
    cliMtSuite,
    curatorSuite,
    recipesCuratorSuite,
    recipesScenariosSuite,
    scriptsSuite,
    tlsSuite,
    directoriesSuite,
    openedFoldersSuite,
    killsSuite,
    clientRestartsSuite,
    cleanupSuite,
    applicationsSuite,
  ],
  [
    documentedExamplesSuite,
    firstStepsSuite,
    differentialSuite,
    fuzzSuite,
    reconfigurationSuite,
    reconfigRequestsSuite,
    dashboardKillsSuite,
    kerberosSuite,
    drillsSuite,
    recoverySuite,
  ],
  [
    mixedEnsemblesSuite,
    rollingReplacementSuite,
    oldMembersSuite,
    memberChangesSuite,
    handOversSuite,
    ensembleFaultsSuite,
    podsSuite,
    securedEnsemblesSuite,
  ],
  [
    ensembleKazooSuite,
    deploymentSuite,
    containersSuite,
    embeddedKillsSuite,
    observingSuite,
    dashboardApacheSuite,
    auditAddressesSuite,
    leaderKillsSuite,
  ],
  [
    adminServerSuite,
    backupsSuite,
    serverVersionsSuite,
    subtreeReadingSuite,
    membersWithTlsSuite,
    socksProxySuite,
    restoreSuite,
    behindProxySuite,
    damagedFoldersSuite,
  ],
];

/** Suites that run after the lanes, because they keep the processor busy. */
const alone: readonly Suite[] = [slowLinksSuite];

/** Suites that only run when named, because they need more time or memory than CI has. */
const onRequest: readonly Suite[] = [
  slowIndexSuite,
  npmStartSuite,
  kafkaSuite,
  goZkSuite,
  backupsS3Suite,
  chartSuite,
  ...platformSuites,
  verdictsSuite,
];

const isCi = process.env.CI !== undefined;

async function main(): Promise<number> {
  const names = process.argv.slice(2).filter((argument) => !argument.startsWith('--'));
  const unknown = names.filter(
    (name) => ![...lanes.flat(), ...alone, ...onRequest].some((suite) => suite.name === name),
  );
  if (unknown.length > 0) {
    process.stdout.write(`no suite is called ${unknown.join(', ')}\n`);
    return 1;
  }
  const missing = await installMissingPackages();
  if (missing.length > 0) {
    process.stdout.write(`interop needs Debian's packages ${missing.join(' ')}\n`);
    if (process.env.CI === 'true') return 1;
    process.stdout.write(
      'skipped: they are not installed and could not be installed here\n0 passed, 0 failed\n',
    );
    return 0;
  }
  if (!isAvailable(subject)) {
    process.stdout.write('the server is not built: run npm run build first\n');
    return 1;
  }
  if (!process.argv.includes('--release')) useQuickJava();
  const chosen =
    names.length === 0
      ? lanes
      : [...lanes, onRequest].map((lane) => lane.filter(({ name }) => names.includes(name)));
  const reports = (await Promise.all(chosen.map(runLane))).flat();
  reports.push(...(await runLane(alone.filter(({ name }) => names.length === 0 || names.includes(name)))));
  return conclude(reports);
}

async function runLane(lane: readonly Suite[]): Promise<SuiteReport[]> {
  const reports: SuiteReport[] = [];
  for (const suite of lane) {
    const first = await runSuite(suite);
    if (first.failures.length === 0 || !isCi || suite.mayRepeat === undefined) {
      reports.push(first);
      continue;
    }
    first.note(`again, because checks failed and the suite depends on timing: ${suite.mayRepeat}`);
    const second = await runSuite(suite);
    const failedAgain = new Set(second.failures.map(({ name }) => name));
    second.flaky.push(...first.failures.filter(({ name }) => !failedAgain.has(name)));
    reports.push(second);
  }
  return reports;
}

async function runSuite(suite: Suite): Promise<SuiteReport> {
  const report = new SuiteReport(suite.name);
  const started = performance.now();
  try {
    await suite.run(report);
  } catch (error) {
    report.fail('the suite itself', error instanceof Error ? (error.stack ?? error.message) : String(error));
  }
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  report.note(`${report.passed} passed, ${report.failures.length} failed in ${seconds} s`);
  return report;
}

function conclude(reports: readonly SuiteReport[]): number {
  let passed = 0;
  let failed = 0;
  process.stdout.write('\n');
  for (const report of reports) {
    passed += report.passed;
    failed += report.failures.length;
    process.stdout.write(`${report.name}: ${report.passed} passed, ${report.failures.length} failed\n`);
    for (const failure of report.flaky) process.stdout.write(`  FLAKY ${inOneLine(failure)}\n`);
    for (const failure of report.failures) process.stdout.write(`  FAILED ${inOneLine(failure)}\n`);
  }
  if (failed === 0) removeWorkDirectories();
  else process.stdout.write(`logs and data are kept in ${workDirectory()}\n`);
  process.stdout.write(`${passed} passed, ${failed} failed\n`);
  return failed === 0 && passed > 0 ? 0 : 1;
}

process.exit(await main());
