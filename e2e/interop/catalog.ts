import { dubboOverrideSuite, solrConfigsetSuite } from '../applications/page-jobs.ts';
import { applicationsSuite, verdictsSuite } from '../applications/suite.ts';
import { differentialSuite } from '../differential/suite.ts';
import { recoverySuite } from '../drills/recovery-suite.ts';
import { drillsSuite } from '../drills/suite.ts';
import { fuzzSuite } from '../fuzz/suite.ts';
import type { Suite } from './report.ts';
import { adminServerSuite } from './suites/admin-server.ts';
import { auditAddressesSuite } from './suites/audit-addresses.ts';
import { backupsSuite } from './suites/backups.ts';
import { backupsS3Suite } from './suites/backups-s3.ts';
import { behindProxySuite } from './suites/behind-proxy.ts';
import { chartSuite } from './suites/chart/suite.ts';
import { cliMtSuite } from './suites/cli-mt.ts';
import { clientRestartsSuite } from './suites/client-restarts.ts';
import { configDeploymentSuite } from './suites/config-deployment.ts';
import { containersSuite } from './suites/containers.ts';
import { curatorSuite } from './suites/curator.ts';
import { cutFollowerSuite } from './suites/cut-follower.ts';
import { damagedFoldersSuite } from './suites/damaged-folders.ts';
import { dashboardKillsSuite } from './suites/dashboard-kills.ts';
import { devServerSuite } from './suites/dev-server.ts';
import { directoriesSuite } from './suites/directories.ts';
import { disturbedJobsSuite } from './suites/disturbed-jobs.ts';
import { documentedExamplesSuite } from './suites/documented-examples.ts';
import { embeddedKillsSuite } from './suites/embedded-kills.ts';
import { deploymentSuite } from './suites/ensemble-deployment.ts';
import { ensembleFaultsSuite } from './suites/ensemble-faults.ts';
import { ensembleKazooSuite } from './suites/ensemble-kazoo.ts';
import { mixedEnsemblesSuite } from './suites/ensemble-mixed.ts';
import { failoverSuite } from './suites/failover/suite.ts';
import { fullDiskSuite } from './suites/full-disk.ts';
import { goZkSuite } from './suites/go-zk.ts';
import { handOversSuite } from './suites/hand-overs.ts';
import { installSuite, npmStartSuite } from './suites/install.ts';
import { kafkaSuite } from './suites/kafka.ts';
import { kazooSuite } from './suites/kazoo.ts';
import { kazooReconfigSuite } from './suites/kazoo-reconfig.ts';
import { keeperSuite } from './suites/keeper.ts';
import { kerberosSuite } from './suites/kerberos.ts';
import { killsSuite } from './suites/kills.ts';
import { maintenanceSuite } from './suites/maintenance-windows.ts';
import { memberChangesSuite } from './suites/member-changes.ts';
import { memberLoginsSuite } from './suites/member-logins.ts';
import { membersWithTlsSuite } from './suites/members-with-tls.ts';
import { openedFoldersSuite } from './suites/opened-folders.ts';
import { platformSuites } from './suites/platforms/suites.ts';
import { prometheusMetricsSuite } from './suites/prometheus-metrics.ts';
import { propertiesSuite } from './suites/properties.ts';
import { recipesCuratorSuite } from './suites/recipes-curator.ts';
import { recipesScenariosSuite } from './suites/recipes-scenarios.ts';
import { reconfigRequestsSuite } from './suites/reconfig-requests.ts';
import { reconfigurationSuite } from './suites/reconfiguration.ts';
import { restoreSuite } from './suites/restore.ts';
import { oldMembersSuite, rollingReplacementSuite } from './suites/rolling-replacement.ts';
import { rollingRestartSuite } from './suites/rolling-restart.ts';
import { saslLoginsSuite } from './suites/sasl-logins.ts';
import { scriptsSuite } from './suites/scripts.ts';
import { securedEnsemblesSuite } from './suites/secured-ensembles.ts';
import { serverDetailsSuite } from './suites/server-details.ts';
import { serverVersionsSuite } from './suites/server-versions.ts';
import { slowIndexSuite } from './suites/slow-index.ts';
import { slowLinksSuite } from './suites/slow-links.ts';
import { socksProxySuite } from './suites/socks-proxy.ts';
import { starvedDashboardSuite } from './suites/starved-dashboard.ts';
import { stormSuite } from './suites/storm/suite.ts';
import { strayVotersSuite } from './suites/stray-voters.ts';
import { subtreeReadingSuite } from './suites/subtree-reading.ts';
import { tlsSuite } from './suites/tls.ts';
import { kubernetesSuite } from './suites/tunnels/kubernetes.ts';
import { loginsSuite } from './suites/tunnels/logins.ts';
import { routesSuite } from './suites/tunnels/routes.ts';
import { sshSuite } from './suites/tunnels/ssh.ts';
import { wipeSuite } from './suites/wipe.ts';
import { zkCliSuite } from './suites/zkcli.ts';
import { zkCliTranscriptsSuite } from './suites/zkcli-transcripts.ts';

/** All suites in the order in which they start. Among those of CI, the longest come first, so that the lanes end together. */
export const SUITES: readonly Suite[] = [
  kazooSuite,
  failoverSuite.pods,
  failoverSuite.kills,
  mixedEnsemblesSuite,
  failoverSuite.commonSetUps,
  restoreSuite,
  stormSuite,
  installSuite,
  dashboardKillsSuite,
  embeddedKillsSuite,
  killsSuite,
  differentialSuite,

  adminServerSuite,
  applicationsSuite,
  auditAddressesSuite,
  backupsS3Suite,
  backupsSuite,
  behindProxySuite,
  prometheusMetricsSuite,
  chartSuite,
  cliMtSuite,
  clientRestartsSuite,
  configDeploymentSuite,
  containersSuite,
  curatorSuite,
  cutFollowerSuite,
  damagedFoldersSuite,
  deploymentSuite,
  devServerSuite,
  directoriesSuite,
  disturbedJobsSuite,
  documentedExamplesSuite,
  drillsSuite,
  dubboOverrideSuite,
  ensembleFaultsSuite,
  ensembleKazooSuite,
  failoverSuite.sentences,
  failoverSuite.frozenLeader,
  fullDiskSuite,
  fuzzSuite,
  goZkSuite,
  handOversSuite,
  kafkaSuite,
  kazooReconfigSuite,
  keeperSuite,
  kerberosSuite,
  maintenanceSuite,
  rollingRestartSuite,
  memberChangesSuite,
  memberLoginsSuite,
  membersWithTlsSuite,
  npmStartSuite,
  oldMembersSuite,
  openedFoldersSuite,
  propertiesSuite,
  recipesCuratorSuite,
  recipesScenariosSuite,
  reconfigRequestsSuite,
  reconfigurationSuite,
  recoverySuite,
  rollingReplacementSuite,
  starvedDashboardSuite,
  saslLoginsSuite,
  scriptsSuite,
  securedEnsemblesSuite,
  serverDetailsSuite,
  serverVersionsSuite,
  slowIndexSuite,
  slowLinksSuite,
  socksProxySuite,
  sshSuite,
  routesSuite,
  kubernetesSuite,
  loginsSuite,
  solrConfigsetSuite,
  strayVotersSuite,
  subtreeReadingSuite,
  tlsSuite,
  verdictsSuite,
  wipeSuite,
  zkCliSuite,
  zkCliTranscriptsSuite,
  ...platformSuites,
];
