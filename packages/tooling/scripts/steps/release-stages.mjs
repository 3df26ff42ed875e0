// Release tests that take too long for CI. They are grouped into stages, and each stage is split into units. A unit is
// one command that runs for a few minutes with its own seeds. The release check can stop after any unit and continue
// later.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DRILL_STAGES } from './drill-stages.mjs';
import { bin, FROM_SOURCE, root } from './run.mjs';

const HERE = 'packages/tooling/scripts/steps';

function sim(members, observers, seedsPerUnit, ...more) {
  return (seed) => [
    'packages/sim/bin/sim.mjs',
    '--seeds',
    `${seed}..${seed + seedsPerUnit - 1}`,
    '--members',
    `${members}`,
    '--observers',
    `${observers}`,
    ...more,
  ];
}

function interop(suite) {
  return () => [...FROM_SOURCE, 'e2e/interop/run.ts', suite, '--release'];
}

const STORM_FRAMES = 500_000;
const PLAN_RUNS = 100;
const HUNT_SEEDS = 600;
const OBSERVER_SEEDS = 250;
const DAY_HOURS = 24;

function vitest(...paths) {
  return [bin('vitest/vitest.mjs'), 'run', ...paths];
}

function storm(file) {
  return () => vitest(`packages/engine/test/fuzz/${file}`);
}

/**
 * The stages of the release check. Fields of a stage:
 * - `units`: number of units that make the stage complete.
 * - `seeds`: number of seeds that each unit uses.
 * - `counts`: what one unit tests, for the summary.
 * - `arguments`: returns the command-line arguments for `node`.
 */
export const STAGES = [
  {
    name: 'planted bugs',
    units: 1,
    seeds: HUNT_SEEDS,
    counts: { 'seeds at most for each planted bug': HUNT_SEEDS },
    needs: 'packages/sim/test/planted-bugs.ts',
    arguments: (seed) => [...FROM_SOURCE, `${HERE}/hunt-planted-bugs.mjs`, `${seed}`, `${HUNT_SEEDS}`],
  },
  {
    name: 'simulator, one member',
    units: 50,
    seeds: 20,
    counts: { 'simulated runs of 10 minutes': 20 },
    arguments: sim(1, 0, 20),
  },
  {
    name: 'simulator, three members',
    units: 250,
    seeds: 20,
    counts: { 'simulated runs of 10 minutes': 20 },
    arguments: sim(3, 0, 20),
  },
  {
    name: 'simulator, five members and an observer',
    units: 100,
    seeds: 10,
    counts: { 'simulated runs of 10 minutes': 10 },
    arguments: sim(5, 1, 10),
  },
  {
    name: "simulator, CI's ensembles with fresh seeds",
    units: 1,
    seeds: 1,
    counts: { 'simulated runs of 10 minutes': 200 },
    arguments: (seed) => ['packages/sim/bin/sim.mjs', '--ci', '--origin', `${seed}`],
  },
  {
    name: 'a day of writes, limits of disk and memory',
    units: 2,
    seeds: 1,
    counts: { 'simulated hours': DAY_HOURS },
    environment: (seed) => ({ VIVARIUM_DAY_SEED: `${seed}`, VIVARIUM_DAY_HOURS: `${DAY_HOURS}` }),
    arguments: () =>
      vitest(
        'packages/observe/test/history/simulated-day.test.ts',
        'packages/host/test/embedded/simulated-day.test.ts',
      ),
  },
  {
    name: "simulator, the dashboard's observer",
    units: 8,
    seeds: OBSERVER_SEEDS,
    counts: { 'observed runs of 3 minutes': OBSERVER_SEEDS },
    arguments: (seed) => [
      ...FROM_SOURCE,
      'packages/sim/test/observer/run.ts',
      `${seed}..${seed + OBSERVER_SEEDS - 1}`,
    ],
  },
  {
    name: 'simulator, changing members',
    units: 50,
    seeds: 20,
    counts: { 'simulated runs of 10 minutes': 20 },
    arguments: sim(3, 2, 20, '--reconfig'),
  },
  {
    name: 'simulator, handing over leadership',
    units: 50,
    seeds: 20,
    counts: { 'simulated runs of 10 minutes': 20 },
    arguments: sim(3, 1, 20, '--hand-over'),
  },
  {
    name: 'bulk writes against a second client',
    units: 5,
    seeds: 1,
    counts: { 'random scenarios for each kind of write': PLAN_RUNS },
    environment: (seed) => ({ VIVARIUM_PLAN_SEED: `${seed}`, VIVARIUM_PLAN_RUNS: `${PLAN_RUNS}` }),
    arguments: () => vitest('apps/server/test/writes/plans/second-writer'),
  },
  {
    name: 'bulk writes on a failing disk',
    units: 2,
    seeds: 1,
    counts: { 'random trees with each storage call failing': 1 },
    environment: (seed) => ({
      VIVARIUM_PLAN_SEED: `${seed}`,
      VIVARIUM_DISK_STRIDE: '1',
      VIVARIUM_BUILT: '1',
    }),
    arguments: () => vitest('apps/server/test/writes/plans/failing-disk'),
  },
  {
    name: 'a year of backups with faults',
    units: 20,
    seeds: 1,
    counts: { 'simulated years of backups': 1 },
    environment: (seed) => ({ VIVARIUM_YEAR_SEEDS: `${seed}`, VIVARIUM_BUILT: '1' }),
    arguments: () => [...vitest('apps/server/test/backups/year'), 'apps/server/test/backups/failed-reads'],
  },
  {
    name: 'hostile clients of a member',
    units: 5,
    seeds: STORM_FRAMES,
    counts: { 'hostile frames': STORM_FRAMES },
    environment: (seed) => ({ VIVARIUM_STORM_SEED: `${seed}`, VIVARIUM_STORM_FRAMES: `${STORM_FRAMES}` }),
    arguments: storm('storm-of-frames'),
  },
  {
    name: 'hostile strangers on the ports between members',
    units: 5,
    seeds: STORM_FRAMES,
    counts: { 'hostile frames': STORM_FRAMES },
    environment: (seed) => ({ VIVARIUM_STORM_SEED: `${seed}`, VIVARIUM_STORM_FRAMES: `${STORM_FRAMES}` }),
    arguments: storm('quorum-strangers'),
  },
  {
    name: 'impostors around a member',
    units: 5,
    seeds: STORM_FRAMES,
    counts: { 'hostile frames': STORM_FRAMES },
    environment: (seed) => ({ VIVARIUM_STORM_SEED: `${seed}`, VIVARIUM_STORM_FRAMES: `${STORM_FRAMES}` }),
    arguments: storm('quorum-impostors'),
  },
  {
    name: 'hostile frames on a server of its own',
    units: 10,
    seeds: 1,
    counts: { 'hostile frames': STORM_FRAMES },
    arguments: (seed) => [
      ...FROM_SOURCE,
      'e2e/fuzz/run.ts',
      '--seed',
      `${seed}`,
      '--frames',
      `${STORM_FRAMES}`,
    ],
  },
  {
    name: 'real processes, faults under load',
    units: 1,
    seeds: 0,
    counts: { 'faults at least': 600, 'operations at least': 3_000_000 },
    arguments: interop('ensemble faults'),
  },
  {
    name: 'mixed ensembles, leaders killed',
    units: 1,
    seeds: 0,
    counts: { 'leaders killed in each mix': 20 },
    arguments: interop('mixed ensembles'),
  },
  ...['rolling replacement', 'rolling replacement 3.4'].map((name) => ({
    name,
    units: 1,
    seeds: 0,
    counts: { 'members replaced': 30 },
    arguments: interop(name),
  })),
  {
    name: 'kill -9 of one server',
    units: 5,
    seeds: 0,
    counts: { kills: 60, 'acknowledged writes at least': 100_000 },
    arguments: interop('kill -9'),
  },
  {
    name: 'kill -9 of an embedded ensemble',
    units: 1,
    seeds: 0,
    counts: { kills: 60, 'acknowledged writes at least': 100_000 },
    arguments: interop('embedded kill -9'),
  },
  {
    name: "one random script on Apache's server and ours",
    units: 1,
    seeds: 0,
    counts: { 'steps compared': 20_000 },
    arguments: interop('differential'),
  },
  {
    name: 'our client over restarts of its server',
    units: 1,
    seeds: 0,
    counts: { 'restarts of each server': 100 },
    arguments: interop('client restarts'),
  },
  {
    name: 'kill -9 of a dashboard that writes',
    units: 1,
    seeds: 0,
    counts: { kills: 200 },
    arguments: interop('dashboard kill -9'),
  },
  {
    name: 'Kafka on the embedded ensemble',
    units: 1,
    seeds: 0,
    counts: { 'brokers and members killed': 2 },
    arguments: interop('kafka'),
  },
  {
    name: 'tests of the Go client',
    units: 1,
    seeds: 0,
    counts: { 'tests at least': 25 },
    arguments: interop('go-zk'),
  },
  {
    name: 'outages as clients measure them',
    units: 5,
    seeds: 0,
    counts: { 'leaders killed': 1 },
    environment: () => ({ VIVARIUM_COMPARE_OUTAGE: '1' }),
    arguments: () => vitest('apps/server/test/source/ensemble/embedded.test.ts'),
  },
  {
    name: 'failovers as the dashboard records them',
    units: 1,
    seeds: 0,
    counts: { 'leaders killed': 90 },
    arguments: interop('leader kills'),
  },
  {
    name: 'elections as the probe and the tap see them',
    units: 1,
    seeds: 0,
    counts: { 'leaders killed': 2 },
    arguments: interop('observing'),
  },
  {
    name: 'pods, watched in every way to connect',
    units: 1,
    seeds: 0,
    counts: { 'pairs of an event in pods and a way to connect': 52 },
    arguments: interop('pods'),
  },
  {
    name: 'dashboards behind slow links',
    units: 1,
    seeds: 0,
    counts: { 'minutes of 3,000 writes a second': 10 },
    arguments: interop('slow links'),
  },
  {
    name: 'a first read behind a slow link',
    units: 1,
    seeds: 0,
    counts: { 'topics read at 30 kB/s': 1_000 },
    arguments: interop('first read over a narrow link'),
  },
  ...['first', 'rest', 'outage', 'old', 'dump'].map((cell) => ({
    name: `cost of watching large applications: ${cell}`,
    units: 1,
    seeds: 0,
    counts: { 'large trees': cell === 'dump' ? 1 : 4 },
    arguments: () => [...FROM_SOURCE, 'e2e/bench/run.ts', 'watching', '--cells', cell],
  })),
  {
    name: 'clean-up among locks in use',
    units: 1,
    seeds: 0,
    counts: { 'lock parents': 100_000 },
    arguments: interop('clean-up'),
  },
  ...['Firefox', 'WebKit', 'wine', 'workflow'].map((suite) => ({
    name: `other platforms: ${suite}`,
    units: 1,
    seeds: 0,
    counts: { 'platforms checked': 1 },
    arguments: interop(suite),
  })),
  ...['22', '24', '26'].map((major) => ({
    name: `Node ${major}`,
    units: 1,
    seeds: 0,
    counts: { 'runs of the first steps and of the unit tests': 1 },
    arguments: () => [`${HERE}/other-node.mjs`, major],
  })),
  {
    name: 'the Helm chart',
    units: 1,
    seeds: 0,
    counts: { 'journeys through the main uses': 1 },
    arguments: interop('chart'),
  },
  {
    name: 'backups to S3',
    units: 1,
    seeds: 0,
    counts: { 'uploads killed': 1 },
    arguments: interop('backups to S3'),
  },
  {
    name: 'verdict on damaged folders',
    units: 1,
    seeds: 1,
    counts: { 'damaged folders': 200 },
    environment: (seed) => ({ VIVARIUM_DAMAGE_SEED: `${seed}` }),
    arguments: interop('damaged folders'),
  },
  {
    name: 'outages ended by the steps of the verdict',
    units: 1,
    seeds: 0,
    counts: { drills: 3 },
    arguments: interop('recovery drills'),
  },
  {
    name: 'verdicts on broken and hidden trees',
    units: 2,
    seeds: 3,
    counts: { 'random orders of faults in each recorded tree': 3 },
    environment: (seed) => ({ VIVARIUM_HEALTH_SEED: `${seed}` }),
    arguments: () => vitest('apps/server/test/features/applications/life-cycle'),
  },
  ...['dubbo', 'patroni', 'kafka', 'hdfs', 'flink', 'solr', 'hbase'].map((kind) => ({
    name: `outage of a real application: ${kind}`,
    units: 1,
    seeds: 0,
    counts: { 'outages named and ended': 1 },
    environment: () => ({ VIVARIUM_APPLICATIONS: kind }),
    arguments: interop('applications'),
  })),
  ...['patroni', 'kafka', 'solr', 'clickhouse'].map((kind) => ({
    name: `verdicts beside an application's own: ${kind}`,
    units: 1,
    seeds: 0,
    counts: { 'routine operations and faults compared': 8 },
    environment: () => ({ VIVARIUM_APPLICATIONS: kind }),
    arguments: interop('verdicts'),
  })),
  {
    name: 'fixes of every pair of faults on a model',
    units: 1,
    seeds: 0,
    counts: { 'runs of all pairs': 1 },
    environment: () => ({ VIVARIUM_MODEL_STRIDE: '1' }),
    arguments: () => vitest('apps/server/test/health/fixes/planner-model'),
  },
  ...DRILL_STAGES,
];

/** Returns why a stage cannot run in this checkout; null if it can run. */
export function missingFor({ needs }) {
  return needs === undefined || existsSync(join(root, needs)) ? null : `${needs} is not here`;
}
