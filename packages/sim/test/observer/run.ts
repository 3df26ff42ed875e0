// `npm run sim -- --dashboard A..B` lets the observer watch the runs of these seeds. One seed prints its whole course.
import { OBSERVER_INVARIANTS } from './invariants.ts';
import { simulateClients } from './simulate-clients.ts';
import { simulateIncident } from './simulate-incident.ts';
import { simulateObserver } from './simulate-observer.ts';
import { simulateSuspension } from './simulate-suspension.ts';

const [, from, to = from] = /^(\d+)(?:\.\.(\d+))?$/.exec(process.argv[2] ?? '') ?? [];
if (from === undefined || Number(to) < Number(from)) {
  console.error('sim: --dashboard takes a seed, or a range such as 1..200');
  process.exit(1);
}

const sums = { passed: 0, failed: 0, faults: 0, records: 0, unobserved: 0, measured: 0 };
for (let seed = Number(from); seed <= Number(to); seed++) {
  const options = from === to ? { log: console.log } : {};
  const runs = [
    await simulateObserver(seed, options),
    await simulateIncident(seed, options),
    await simulateSuspension(seed, options),
    await simulateClients(seed, options),
  ];
  const [violations, records] = [
    runs.flatMap((each) => [...each.violations]),
    runs.flatMap((each) => each.records),
  ];
  if (from === to) for (const { marks: _marks, ...rest } of records) console.log(JSON.stringify(rest));
  for (const [invariant, message] of violations)
    console.log(`seed ${seed}  ${invariant} (${OBSERVER_INVARIANTS[invariant]}) ${message}`);
  sums[violations.length === 0 ? 'passed' : 'failed'] += 1;
  sums.measured += records.filter(({ lanes }) => lanes.some(({ figures }) => figures !== undefined)).length;
  for (const { faults } of runs) sums.faults += faults;
  sums.records += records.length;
  sums.unobserved += records.filter(({ isUnobserved }) => isUnobserved).length;
}
console.log(
  `${sums.faults} faults, ${sums.records} failovers recorded, ${sums.unobserved} as unobserved, ${sums.measured} with figures`,
);
console.log(`${sums.passed} passed, ${sums.failed} failed`);
process.exitCode = sums.failed === 0 ? 0 : 2;
