// The tests that take too long for CI. A stage has a form with a fixed seed, a form for `--long`, or both. A form is one
// command, and each run of it is a unit. release-types.ts explains the fields.
import { DRILL_STAGES } from './drill-stages.ts';
import { DASHBOARD_SUITES, SERVER_SUITES } from './interop-stages.ts';
import type { Form, Stage, StageDefinition } from './release-types.ts';
import { bin, FROM_SOURCE } from './run.ts';
import { unitTests } from './test-files.ts';

const HERE = 'packages/tooling/scripts/steps';
const SIM = 'packages/sim/bin/sim.ts';
const STORM_FRAMES = '500000';
const HUNT_SEEDS = '600';

const command = (...args: string[]) => ({ arguments: () => args });
const vitest = (...paths: string[]) => command(bin('vitest/vitest.mjs'), 'run', ...paths);
const slowTests = (stage: string) => command('packages/tooling/scripts/test-slow.ts', stage);
const range: (first: number, count: number) => string = (first, count) => `${first}..${first + count - 1}`;

/** Runs a command once with the fixed seed, and `units` times with `--long`. */
const repeated = (units: number, form: Form) => ({ fixed: form, long: { ...form, units } });

function sim(members: number, observers: number, seedsPerUnit: number, ...more: string[]): Form {
  const shape = ['--members', `${members}`, '--observers', `${observers}`];
  return {
    arguments: (seed) => [
      ...FROM_SOURCE,
      SIM,
      '--seeds',
      range(seed, seedsPerUnit),
      ...shape,
      '--replace-void',
      ...more,
    ],
  };
}

function observer(seeds: number): Form {
  return { arguments: (seed) => [...FROM_SOURCE, 'packages/sim/test/observer/run.ts', range(seed, seeds)] };
}

function incidents(seeds: number): Form {
  return {
    ...vitest('e2e/incidents/seeds.test.ts'),
    environment: (seed) => ({ VIVARIUM_INCIDENT_SEEDS: range(seed, seeds) }),
  };
}

function storm(file: string): Form {
  return {
    units: 5,
    ...vitest(`packages/engine/test/fuzz/${file}`),
    environment: (seed) => ({ VIVARIUM_STORM_SEED: `${seed}`, VIVARIUM_STORM_FRAMES: STORM_FRAMES }),
  };
}

function secondWriter(runs: number): Form {
  return {
    ...vitest('apps/server/test/writes/plans/second-writer'),
    environment: (seed) => ({ VIVARIUM_PLAN_SEED: `${seed}`, VIVARIUM_PLAN_RUNS: `${runs}` }),
  };
}

function undoAfterFaults(runs: number): Form {
  return {
    ...vitest('apps/server/test/writes/faults/undo-after-faults'),
    environment: (seed) => ({ VIVARIUM_FAULT_SEED: `${seed}`, VIVARIUM_FAULT_RUNS: `${runs}` }),
  };
}

function onApache(file: string, runs: number): Form {
  return {
    ...vitest(file),
    environment: (seed) => ({ ...undoAfterFaults(runs).environment?.(seed), VIVARIUM_SUBJECT: 'apache' }),
  };
}

const SIMULATOR_STAGES: StageDefinition[] = [
  // This has the pinned seeds, and stands in the release check for the next four stages.
  {
    name: 'simulator, all ensembles with fixed seeds',
    blocksRelease: true,
    fixed: command(...FROM_SOURCE, SIM, '--swarm'),
  },
  {
    name: 'simulator, all ensembles with fresh seeds',
    long: { arguments: (seed) => [...FROM_SOURCE, SIM, '--swarm', '--origin', `${seed}`] },
  },
  { name: 'simulator, one member', long: { ...sim(1, 0, 20), units: 50 } },
  { name: 'simulator, three members', long: { ...sim(3, 0, 20), units: 250 } },
  { name: 'simulator, five members and an observer', long: { ...sim(5, 1, 10), units: 100 } },
  { name: 'simulator, changing members', ...repeated(50, sim(3, 2, 20, '--reconfig')) },
  { name: 'simulator, handing over leadership', ...repeated(50, sim(3, 1, 20, '--hand-over')) },
  // Without `--long`, "long unit tests" looks for the planted bugs that have a recorded seed.
  {
    name: 'planted bugs',
    long: { arguments: (seed) => [...FROM_SOURCE, `${HERE}/hunt-planted-bugs.ts`, `${seed}`, HUNT_SEEDS] },
  },
];

const RANDOM_STAGES: StageDefinition[] = [
  {
    name: 'a day of writes, limits of disk and memory',
    ...repeated(2, {
      ...vitest(
        'packages/observe/test/history/simulated-day.test.ts',
        'packages/host/test/embedded/simulated-day.test.ts',
      ),
      environment: (seed) => ({ VIVARIUM_DAY_SEED: `${seed}`, VIVARIUM_DAY_HOURS: '24' }),
    }),
  },
  {
    name: 'a year of backups with faults',
    ...repeated(20, {
      ...vitest('apps/server/test/backups/year', 'apps/server/test/backups/failed-reads'),
      environment: (seed) => ({ VIVARIUM_YEAR_SEEDS: `${seed}` }),
    }),
  },
  // CI runs these three with fewer frames.
  { name: 'hostile clients of a member', long: storm('storm-of-frames') },
  { name: 'hostile strangers on the ports between members', long: storm('quorum-strangers') },
  { name: 'impostors around a member', long: storm('quorum-impostors') },
  // Without `--long`, "interop: fuzz" runs the same fuzzer.
  {
    name: 'hostile frames on a server of its own',
    long: {
      units: 10,
      arguments: (seed) => [...FROM_SOURCE, 'e2e/fuzz/run.ts', '--seed', `${seed}`, '--frames', STORM_FRAMES],
    },
  },
];

// Stages start in this order. Those that only compute are neighbours, so that they rarely slow a stage with timeouts.
const DASHBOARD_STAGES: StageDefinition[] = [
  {
    name: 'browser tests beyond those of CI',
    blocksRelease: true,
    runsAlone: true,
    fixed: slowTests('release-browser'),
  },
  { name: 'ten minutes of the demo in a browser', runsAlone: true, fixed: slowTests('soak-browser') },
  // CI runs these two as well.
  {
    name: 'stored data of earlier releases',
    blocksRelease: true,
    runsAlone: true,
    fixed: vitest('e2e/released/'),
  },
  {
    name: 'safe defaults',
    blocksRelease: true,
    fixed: vitest(
      ...['auth/access', 'main/guards', 'writes/acl', 'writes/guard'].map(
        (each) => `apps/server/test/${each}/`,
      ),
      'apps/server/test/connections/guard-flags',
      'apps/server/test/connections/shared-lock',
      'apps/server/test/main/team/mistyped-guards',
      'apps/server/test/writes/plans/prune',
      'packages/host/test/admin/',
    ),
  },
  {
    name: 'outages as clients measure them',
    runsAlone: true,
    ...repeated(5, {
      ...vitest('apps/server/test/source/ensemble/embedded.test.ts'),
      environment: () => ({ VIVARIUM_COMPARE_OUTAGE: '1' }),
    }),
  },
  ...['first', 'rest', 'outage', 'old', 'dump'].map((cell) => ({
    name: `cost of watching large applications: ${cell}`,
    runsAlone: cell === 'first' || cell === 'outage',
    fixed: command(...FROM_SOURCE, 'e2e/bench/run.ts', 'watching', '--cells', cell),
  })),
  ...DRILL_STAGES,
  ...DASHBOARD_SUITES,
  {
    name: "simulator, the dashboard's observer",
    blocksRelease: true,
    fixed: observer(50),
    long: { ...observer(250), units: 8 },
  },
  {
    name: 'simulator, Failover, Activity and Health',
    blocksRelease: true,
    fixed: incidents(500),
    long: { ...incidents(250), units: 8 },
  },
  {
    name: 'bulk writes against a second client',
    blocksRelease: true,
    fixed: secondWriter(20),
    long: { ...secondWriter(100), units: 5 },
  },
  {
    name: 'undo after lost replies and kills',
    blocksRelease: true,
    fixed: undoAfterFaults(22),
    long: undoAfterFaults(500),
  },
  {
    name: 'undo under the settings of servers',
    blocksRelease: true,
    fixed: onApache('apps/server/test/writes/faults/undo-under-settings', 200),
  },
  { name: 'quota forecasts', fixed: onApache('apps/server/test/writes/plans/quota-forecast', 200) },
  {
    name: 'confirmation of each kind of large write',
    fixed: onApache('apps/server/test/writes/znodes/member-limits', 1),
  },
  {
    name: 'writes through starts and reloads',
    fixed: onApache('apps/server/test/http/dispatcher/reloads', 50),
  },
  {
    name: 'bulk writes on a failing disk',
    blocksRelease: true,
    ...repeated(2, {
      ...vitest('apps/server/test/writes/plans/failing-disk'),
      environment: (seed) => ({ VIVARIUM_PLAN_SEED: `${seed}`, VIVARIUM_DISK_STRIDE: '1' }),
    }),
  },
  {
    name: 'verdicts on broken and hidden trees',
    ...repeated(2, {
      ...vitest('apps/server/test/features/applications/life-cycle'),
      environment: (seed) => ({ VIVARIUM_HEALTH_SEED: `${seed}` }),
    }),
  },
];

const SERVER_STAGES: StageDefinition[] = [
  { name: 'long unit tests', runsAlone: true, fixed: slowTests('release') },
  {
    name: 'random unit tests in full',
    runsAlone: true,
    fixed: {
      ...vitest(
        '--tagsFilter=!release',
        ...unitTests(/from '(?:fast-check|.*\/harness\/runs\.ts|\.\/storm\.ts)'/).flat(),
      ),
      environment: () => ({ VIVARIUM_TEST_SCALE: '3' }),
    },
  },
  ...SERVER_SUITES,
  ...SIMULATOR_STAGES,
  ...RANDOM_STAGES,
];

export const STAGES: Stage[] = [...DASHBOARD_STAGES, ...SERVER_STAGES].flatMap(
  ({ name, runsAlone = false, startsEarly = false, blocksRelease, fixed, long }) => {
    const inForm = (group: Stage['group'], form?: Form): Stage[] =>
      form ? [{ name, runsAlone, startsEarly, group, units: 1, ...form }] : [];
    return [...inForm(blocksRelease ? 'release' : 'scheduled', fixed), ...inForm('long', long)];
  },
);

/**
 * Returns the stages whose name contains `text`, in the wanted form. A stage that lacks this form is included if `text`
 * is its whole name, or if nothing else matches.
 */
export function stagesNamed(text: string, isLong: boolean): Stage[] {
  const named = STAGES.filter(({ name }) => name.includes(text));
  const wanted = named.filter(({ group }) => (group === 'long') === isLong);
  const others = named.filter((stage) => !wanted.includes(stage));
  const isExact = ({ name }: Stage) => name === text;
  if (wanted.length === 0) return others;
  return wanted.some(isExact) ? wanted : [...wanted, ...others.filter(isExact)];
}
