import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { browserAdvice, testBrowser } from './browser.mjs';
import { memoryFolder } from './memory-folder.mjs';
import { bin, node } from './run.mjs';
import { testsIn } from './test-files.mjs';

/** @import { Tally } from './tally.mjs' */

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

/** Returns the variables that make the processes of short tests cheaper. */
const thrifty = () => ({
  VIVARIUM_NODE_FLAGS: nodeFlags.join(' '),
  TMPDIR: memoryFolder() ?? tmpdir(),
  // With this variable, Node.js 20 parses all root certificates at each start. The tests talk only to their own servers.
  NODE_EXTRA_CA_CERTS: undefined,
});

/**
 * Returns the arguments that select projects of vitest.config.ts.
 * @param {string[]} names
 */
export const projects = (...names) => names.map((name) => `--project=${name}`);

/** Selects the unit tests of `npm test`. */
export const QUICK_PROJECTS = projects('unit', 'page', 'isolated');

const newReport = () => join(mkdtempSync(join(tmpdir(), 'vivarium-test-')), 'report.json');

/**
 * @param {Tally} tally
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} env
 */
export function runUnitTests(tally, args, env = {}) {
  return runVitest(tally, ['--reporter=./packages/tooling/vitest.reporter.ts', ...args], {
    ...thrifty(),
    ...env,
  });
}

/**
 * Runs vitest on the build with further arguments and environment variables, and adds its results to `tally`.
 * @param {Tally} tally
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} env
 */
export async function runVitest(tally, args, env) {
  const report = newReport();
  const code = await node(
    [
      ...nodeFlags,
      bin('vitest/vitest.mjs'),
      'run',
      '--reporter=json',
      `--outputFile.json=${report}`,
      ...args,
    ],
    { env: { ...process.env, VIVARIUM_BUILT: '1', ...env } },
  );
  tally.addReport('vitest', report, code);
}

const UNTAGGED = /^ *test\((?!.*@(?:ci|release|soak))/m;
/** @param {string} tag */
const tagged = (tag) => [`--grep=${tag}`, ...testsIn('e2e/browser', new RegExp(tag))];

/** Selects the browser tests of each stage by the tags in their titles. */
const BROWSER_STAGES = {
  journeys: () => ['--grep-invert=@ci|@release|@soak', ...testsIn('e2e/browser', UNTAGGED)],
  browser: () => tagged('@ci'),
  'release-browser': () => tagged('@release'),
  'soak-browser': () => tagged('@soak'),
};

/**
 * @param {Tally} tally
 * @param {keyof typeof BROWSER_STAGES} stage
 */
export async function runBrowserTests(tally, stage) {
  await runPlaywright(tally, stage, BROWSER_STAGES[stage](), thrifty());
}

/**
 * Runs Playwright, and adds its results to `tally`. Without a browser, it ends the process.
 * @param {Tally} tally
 * @param {string} outputFolder
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} env
 */
export async function runPlaywright(tally, outputFolder, args, env) {
  const chromium = await testBrowser();
  if (chromium === null) {
    tally.addFailure('browser tests: not run for lack of a browser');
    tally.close(browserAdvice());
  }
  const report = newReport();
  const code = await node(
    [
      ...nodeFlags,
      bin('@playwright/test/cli.js'),
      'test',
      '--reporter=list,json',
      // Playwright empties its folder, which would delete the traces of an earlier stage.
      `--output=test-results/${outputFolder}`,
      ...args,
    ],
    {
      env: {
        ...process.env,
        ...env,
        VIVARIUM_CHROMIUM: chromium,
        PLAYWRIGHT_JSON_OUTPUT_NAME: report,
        PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD: '1',
      },
    },
  );
  tally.addReport('Playwright', report, code);
}
