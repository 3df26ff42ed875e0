// `npm test`: runs the unit tests and the browser tests. `--quick` runs only tests that start no server and no
// process; other arguments are passed to vitest. With any argument, only vitest runs.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { browserAdvice, testBrowser } from './steps/browser.mjs';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { memoryFolder } from './steps/memory-folder.mjs';
import { bin, node } from './steps/run.mjs';
import { Tally } from './steps/tally.mjs';

/**
 * V8 flags for the processes of the tests, which are too short-lived to profit from early optimization or from
 * returning memory. They save a tenth of the CPU time. Only Node.js 20 gets them, because an unknown flag is an error.
 */
const NODE_20_FLAGS = [
  '--interrupt-budget=1000000',
  '--no-memory-reducer',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  '--min-semi-space-size=16',
  '--initial-old-space-size=256',
];
const nodeFlags = process.version.startsWith('v20.') ? NODE_20_FLAGS : [];
process.env.VIVARIUM_NODE_FLAGS = nodeFlags.join(' ');

const selection = process.argv.slice(2).filter((argument) => argument !== '--quick');
const isQuick = selection.length < process.argv.length - 2;
const isWhole = !isQuick && selection.length === 0;
await ensureInstalled();
if (!isQuick) await ensureBuilt();

const reports = mkdtempSync(join(tmpdir(), 'vivarium-test-'));
const tally = new Tally();

const unitReport = join(reports, 'unit.json');
const unit = await node(
  [
    bin('vitest/vitest.mjs'),
    'run',
    '--config=packages/tooling/vitest.config.ts',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${unitReport}`,
    ...selection,
  ],
  { env: { ...process.env, ...(isQuick ? { VIVARIUM_QUICK: '1' } : { VIVARIUM_BUILT: '1' }) } },
);
tally.addReport('vitest', unitReport, unit);

const chromium = isWhole ? await testBrowser() : null;
if (isWhole && chromium === null) {
  tally.addFailure('browser tests: not run for lack of a browser');
  tally.close(browserAdvice());
}
if (isWhole) {
  const browserReport = join(reports, 'browser.json');
  const browser = await node(
    [
      ...nodeFlags,
      bin('@playwright/test/cli.js'),
      'test',
      '--config=e2e/browser/playwright.config.ts',
      '--reporter=list,json',
    ],
    {
      env: {
        ...process.env,
        TMPDIR: memoryFolder() ?? tmpdir(),
        VIVARIUM_CHROMIUM: chromium,
        PLAYWRIGHT_JSON_OUTPUT_NAME: browserReport,
        PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD: '1',
      },
    },
  );
  tally.addReport('Playwright', browserReport, browser);
}
tally.close();
