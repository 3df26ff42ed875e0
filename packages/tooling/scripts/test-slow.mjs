// `npm run test:slow`: runs the tests that `npm test` leaves out. Arguments name the stages to run; by default all.
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { Tally } from './steps/tally.mjs';
import { JOURNEY, runBrowserTests, runUnitTests } from './steps/test-runners.mjs';

/** All but `browser` are the keys of SLOW_TESTS in test-stages.ts. */
const STAGES = ['fuzz', 'servers', 'browser'];

const named = process.argv.slice(2);
const unknown = named.find((name) => !STAGES.includes(name));
if (unknown !== undefined) {
  console.error(`test:slow: there is no stage "${unknown}". The stages are ${STAGES.join(', ')}.`);
  process.exit(2);
}
await ensureInstalled();
await ensureBuilt();

const tally = new Tally();
for (const stage of named.length === 0 ? STAGES : named) {
  if (stage === 'browser') await runBrowserTests(tally, [`--grep-invert=${JOURNEY}`]);
  else await runUnitTests(tally, [], { VIVARIUM_BUILT: '1', VIVARIUM_STAGE: stage });
}
tally.close();
