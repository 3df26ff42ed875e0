// Release tests that take too long for CI. They are grouped into stages, and each stage is split into units. A unit is
// one command, which runs for between a minute and two hours. The release check can stop after any unit and continue later.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DRILL_STAGES } from './drill-stages.mjs';
import { INTEROP_STAGES } from './interop-stages.mjs';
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
    '--replace-void',
    ...more,
  ];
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
 * - `seeds`: number of seeds that each unit uses; 0 if it takes none.
 * - `counts`: what one unit tests, for the summary.
 * - `arguments`: returns the command-line arguments for `node`.
 * - `environment`: optional; returns further environment variables.
 * - `needs`: optional; a file without which the stage cannot run.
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
    name: 'simulator, all ensembles with fresh seeds',
    units: 1,
    seeds: 1,
    counts: { 'simulated runs of 10 minutes': 200 },
    arguments: (seed) => ['packages/sim/bin/sim.mjs', '--swarm', '--origin', `${seed}`],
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
    environment: (seed) => ({ VIVARIUM_PLAN_SEED: `${seed}`, VIVARIUM_DISK_STRIDE: '1' }),
    arguments: () => vitest('apps/server/test/writes/plans/failing-disk'),
  },
  {
    name: 'a year of backups with faults',
    units: 20,
    seeds: 1,
    counts: { 'simulated years of backups': 1 },
    environment: (seed) => ({ VIVARIUM_YEAR_SEEDS: `${seed}` }),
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
    name: 'outages as clients measure them',
    units: 5,
    seeds: 0,
    counts: { 'leaders killed': 1 },
    environment: () => ({ VIVARIUM_COMPARE_OUTAGE: '1' }),
    arguments: () => vitest('apps/server/test/source/ensemble/embedded.test.ts'),
  },
  ...['first', 'rest', 'outage', 'old', 'dump'].map((cell) => ({
    name: `cost of watching large applications: ${cell}`,
    units: 1,
    seeds: 0,
    counts: { 'large trees': cell === 'dump' ? 1 : 4 },
    arguments: () => [...FROM_SOURCE, 'e2e/bench/run.ts', 'watching', '--cells', cell],
  })),
  ...['22', '24', '26'].map((major) => ({
    name: `Node ${major}`,
    units: 1,
    seeds: 0,
    counts: { 'runs of the first steps and of the unit tests': 1 },
    arguments: () => [`${HERE}/other-node.mjs`, major],
  })),
  {
    name: 'verdicts on broken and hidden trees',
    units: 2,
    seeds: 3,
    counts: { 'random orders of faults in each recorded tree': 3 },
    environment: (seed) => ({ VIVARIUM_HEALTH_SEED: `${seed}` }),
    arguments: () => vitest('apps/server/test/features/applications/life-cycle'),
  },
  ...Object.entries({
    release: 'long unit tests',
    'release-browser': 'browser tests beyond those of CI',
  }).map(([stage, name]) => ({
    name,
    units: 1,
    seeds: 0,
    counts: { runs: 1 },
    arguments: () => ['packages/tooling/scripts/test-slow.mjs', stage],
  })),
  ...INTEROP_STAGES,
  ...DRILL_STAGES,
];

/** Returns why a stage cannot run in this checkout; null if it can run. */
export function missingFor({ needs }) {
  return needs === undefined || existsSync(join(root, needs)) ? null : `${needs} is not here`;
}
