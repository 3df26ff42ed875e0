import type { Form, StageDefinition } from './release-types.ts';

const shortForm = (suite: string) => ({ arguments: () => ['packages/tooling/scripts/interop.ts', suite] });
const longForm = (suite: string) => ({ arguments: () => [...shortForm(suite).arguments(), '--release'] });
const bothForms = (suite: string) => ({ fixed: shortForm(suite), long: longForm(suite) });

/** Runs the long form of a suite with the fixed seed; `--long` takes a fresh one, and more rounds. */
function seeded(suite: string, variable: string, more = {}): Pick<StageDefinition, 'fixed' | 'long'> {
  const form: (scale: string) => Form = (scale) => ({
    ...longForm(suite),
    environment: (seed) => ({ [variable]: `${seed}`, VIVARIUM_TEST_SCALE: scale, ...more }),
  });
  return { fixed: form('1'), long: form('5') };
}

/** These set-ups measure outages, or watch elections that last only milliseconds. */
const TIMED_SET_UPS = 'many kills|replica of';
const kills = (setUps: string) =>
  seeded('failover: kills', 'VIVARIUM_KILL_SEED', { VIVARIUM_SET_UP: setUps });

function forApplications(name: string, suite: string, kinds: string[]): StageDefinition[] {
  return kinds.map((kind) => ({
    name: `${name}: ${kind}`,
    fixed: { ...longForm(suite), environment: () => ({ VIVARIUM_APPLICATIONS: kind }) },
  }));
}

/** Returns the stages of suites that have only one form. */
const plainSuites = (...suites: string[]) =>
  suites.map((suite) => ({ name: `interop: ${suite}`, fixed: shortForm(suite) }));

/** The interop suites of the dashboard. */
export const DASHBOARD_SUITES: StageDefinition[] = [
  {
    name: 'modes and failovers on common set-ups',
    runsAlone: true,
    fixed: longForm('failover: common set-ups'),
  },
  { name: 'pods, watched in every way to connect', runsAlone: true, fixed: longForm('failover: pods') },
  {
    name: 'a real Kubernetes, from a laptop and with the chart',
    runsAlone: true,
    fixed: longForm('kubernetes'),
  },
  { name: 'interop: kubectl logins', fixed: longForm('kubectl logins') },
  { name: 'interop: storm', fixed: longForm('storm') },
  { name: 'interop: routes', fixed: longForm('routes') },
  { name: 'interop: jump host', fixed: longForm('jump host') },
  { name: 'dashboards behind slow links', runsAlone: true, ...bothForms('slow links') },
  {
    name: 'a first read behind a slow link',
    runsAlone: true,
    fixed: longForm('first read over a narrow link'),
  },
  { name: 'interop: cut follower', runsAlone: true, fixed: longForm('cut follower') },
  ...forApplications("verdicts beside an application's own", 'verdicts', [
    'patroni',
    'kafka',
    'solr',
    'clickhouse',
  ]),
  { name: 'failovers as the dashboard records them', ...kills(`^(?!${TIMED_SET_UPS})`) },
  { name: 'outages as the dashboard measures them', runsAlone: true, ...kills(`^(${TIMED_SET_UPS})`) },
  {
    name: 'sentences about failovers',
    runsAlone: true,
    ...seeded('failover: sentences', 'VIVARIUM_KILL_SEED'),
  },
  { name: 'clients of a frozen leader', runsAlone: true, fixed: longForm('failover: frozen leader') },
  {
    name: 'kill -9 of a dashboard that writes',
    blocksRelease: true,
    ...seeded('dashboard kill -9', 'VIVARIUM_KILL_SEED'),
  },
  {
    name: 'the page shows what is stored',
    ...seeded('live walk', 'VIVARIUM_WALK_SEED'),
    fixed: shortForm('live walk'),
  },
  { name: 'a value of 5 MB', fixed: shortForm('large value') },
  { name: 'large writes to members with different limits', fixed: shortForm('member limits') },
  { name: 'clean-up among locks in use', ...bothForms('clean-up') },
  { name: 'outages ended by the procedures of the manual', fixed: longForm('recovery drills') },
  ...forApplications('outage of a real application', 'applications', [
    'dubbo',
    'patroni',
    'kafka',
    'hdfs',
    'flink',
    'solr',
    'hbase',
  ]),
  { name: 'other platforms: Firefox', fixed: longForm('Firefox') },
  // The fixed stages of drills include the five of this suite.
  { name: 'interop: drills', long: longForm('drills') },
  ...plainSuites(
    'audit-addresses',
    'behind a proxy',
    'connections',
    'everyday tasks',
    'dashboard-apache',
    'disturbed jobs',
    'dubbo override',
    'first steps',
    'keycloak',
    'member changes',
    'one-address',
    'prometheus metrics',
    'secured ensembles',
    'server details',
    'server versions',
    'solr configset',
    'ssh -D',
  ),
];

/** The interop suites of the server and the package. */
export const SERVER_SUITES: StageDefinition[] = [
  { name: 'elections beside voters that cannot follow', runsAlone: true, ...bothForms('stray voters') },
  { name: 'kill -9 of an embedded ensemble', blocksRelease: true, fixed: longForm('embedded kill -9') },
  {
    name: 'kill -9 of one server',
    blocksRelease: true,
    fixed: longForm('kill -9'),
    long: { ...longForm('kill -9'), units: 5 },
  },
  {
    name: 'mixed ensembles, leaders killed',
    blocksRelease: true,
    startsEarly: true,
    fixed: longForm('mixed ensembles'),
  },
  { name: 'real processes, faults under load', ...bothForms('ensemble faults') },
  ...['rolling replacement', 'rolling replacement 3.4'].map((name) => ({ name, ...bothForms(name) })),
  { name: 'our client over restarts of its server', ...bothForms('client restarts') },
  { name: 'Kafka on the embedded ensemble', fixed: longForm('kafka') },
  { name: 'tests of the Go client', runsAlone: true, fixed: longForm('go-zk') },
  ...['WebKit', 'wine', 'workflow'].map((suite) => ({
    name: `other platforms: ${suite}`,
    fixed: longForm(suite),
  })),
  {
    name: "a new user's first steps, without a warning from Node.js",
    fixed: {
      arguments: () => [...shortForm('npm start').arguments(), 'install'],
      environment: () => ({ VIVARIUM_WARNINGS: '1' }),
    },
  },
  { name: 'the Helm chart', fixed: longForm('chart') },
  { name: 'backups to S3', fixed: longForm('backups to S3') },
  { name: 'verdict on damaged folders', ...seeded('damaged folders', 'VIVARIUM_DAMAGE_SEED') },
  // CI runs the short forms of these two.
  { name: "one random script on Apache's server and ours", long: longForm('differential') },
  { name: 'interop: kazoo', runsAlone: true, long: longForm('kazoo') },
  ...plainSuites(
    'AdminServer',
    'backups',
    'cli_mt',
    'containers',
    'curator',
    'directories',
    'documented examples',
    'ensemble deployment',
    'ensemble kazoo',
    'full disk',
    'fuzz',
    'hand-overs',
    'kazoo reconfig',
    'kerberos',
    'maintenance windows',
    'member logins',
    'members with TLS',
    'npm run dev',
    'rolling restart',
    'opened folders',
    'recipes-curator',
    'recipes-scenarios',
    'reconfig requests',
    'starved dashboard',
    'reconfiguration',
    'sasl logins',
    'subtree reading',
    'tls',
    'vivarium cli',
    'wipe',
    'zkCli.sh',
    'zkServer.sh',
  ),
];
