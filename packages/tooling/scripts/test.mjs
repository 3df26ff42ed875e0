// `npm test`: runs the quick tests of every package, and a browser journey through each main use. `--quick` runs only
// tests that start no server and no process. Other arguments are passed to vitest, and select among all its tests,
// the slow ones too. With any argument, only vitest runs.
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { Tally } from './steps/tally.mjs';
import { JOURNEY, runBrowserTests, runUnitTests } from './steps/test-runners.mjs';

const selection = process.argv.slice(2).filter((argument) => argument !== '--quick');
const isQuick = selection.length < process.argv.length - 2;
const isWhole = !isQuick && selection.length === 0;
await ensureInstalled();
if (!isQuick) await ensureBuilt();

const tally = new Tally();
await runUnitTests(tally, selection, {
  ...(isQuick ? { VIVARIUM_QUICK: '1' } : { VIVARIUM_BUILT: '1' }),
  VIVARIUM_STAGE: isWhole ? 'main' : undefined,
});
if (isWhole) await runBrowserTests(tally, [`--grep=${JOURNEY}`]);
tally.close();
