import { FROM_SOURCE } from './run.mjs';

/** Creates a stage that runs the command line of the drills once. */
function drills(name, counts, ...args) {
  return {
    name,
    units: 1,
    seeds: 0,
    counts,
    arguments: () => [...FROM_SOURCE, 'e2e/drills/run.ts', ...args],
  };
}

const LOAD_DRILLS = ['slow-disk', 'counter-overflow', 'read-storm', 'failed-writes'];
const SOAK_SECONDS = process.env.VIVARIUM_SOAK_SECONDS ?? '3600';

/** The stages of the release check that stage incidents on real servers. */
export const DRILL_STAGES = [
  ...['3.9.6', '3.6.4', '3.4.14'].map((version) =>
    drills(`fixes followed on Apache ${version}`, { 'runs of all fixes': 1 }, 'fix', '--server', version),
  ),
  drills('fixes of two faults at once', { 'pairs of faults': 10 }, 'pairs', '1'),
  drills('steps of a restore and of changes of members', { 'runs of all plans': 1 }, 'planned'),
  drills('drills, all commands allowed', { 'runs of all drills': 1 }, 'check'),
  drills(
    "drills, Apache's default whitelist",
    { 'runs of all drills': 1 },
    'check',
    '--whitelist',
    'srvr',
    '--allow-unchecked',
  ),
  drills(
    'drills on Apache 3.6.4',
    { drills: LOAD_DRILLS.length + 1 },
    'check',
    '--server',
    '3.6.4',
    'zxid-rollover',
    ...LOAD_DRILLS,
  ),
  drills(
    'drills on Apache 3.4.14',
    { drills: LOAD_DRILLS.length + 1 },
    'check',
    '--server',
    '3.4.14',
    '--allow-unchecked',
    'zxid-rollover',
    ...LOAD_DRILLS,
  ),
  drills(
    'drills on our members',
    { drills: LOAD_DRILLS.length },
    'check',
    '--server',
    'vivarium',
    ...LOAD_DRILLS,
  ),
  drills('level heap on a busy tree', { 'hours watched': 2 }, 'memory'),
  ...['healthy', 'demo', 'kafka'].map((name) =>
    drills(
      `no false alarm: ${name}`,
      { 'seconds watched': Number(SOAK_SECONDS) },
      'soak',
      name,
      '--for',
      SOAK_SECONDS,
    ),
  ),
];
