import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compiledMs, writtenMs } from '../../../../apps/cli/bin/build-times.js';
import { bin, must, root } from './run.mjs';
import { copyTypes } from './types.mjs';

/** @typedef {{ name: string, title: string, sources: string[], output: string, run(): unknown }} Step */

const stamps = join(root, 'node_modules', '.cache', 'vivarium');
/**
 * Folder with the program bundled into a few files. `apps/cli/bin/vivarium.js` runs this bundle unless the compiled
 * code is newer.
 */
export const packed = join(root, 'apps', 'cli', 'dist', 'packed');
const PROGRAM_SOURCES = ['packages', 'apps/server', 'apps/cli'];
/** These projects refer to all others that are compiled. The page and the tests are only checked. */
const COMPILED = ['apps/cli', 'packages/sim', 'packages/testing'];
/** Under vitest NODE_ENV is `test`, with which Vite would bundle the development builds of libraries. */
const env = { ...process.env, NODE_ENV: 'production' };

// A step runs if a file in its `sources` has changed since its last success, or if its `output` is missing.
const MODULES = {
  name: 'modules',
  title: 'Compiling the packages',
  sources: PROGRAM_SOURCES,
  output: join(root, 'apps', 'cli', 'dist', 'index.js'),
  // Checking the types would double the time, and `npm run check` does it.
  run: () => must('tsc', process.execPath, [bin('typescript/bin/tsc'), '-b', '--noCheck', ...COMPILED]),
};
const PROGRAM = {
  name: 'program',
  title: 'Building the server',
  sources: PROGRAM_SOURCES,
  output: join(packed, 'main.js'),
  // Use a separate process: the bundler sets NODE_ENV, which later steps would inherit.
  run: () => must('pack', process.execPath, [join(import.meta.dirname, 'pack.mjs'), packed], { env }),
};
const TYPES = {
  name: 'types',
  title: 'Copying the types of the package',
  sources: PROGRAM_SOURCES,
  output: join(packed, 'types'),
  run: () => copyTypes(['client/published.d.ts', 'testing/index.d.ts'], join(packed, 'types')),
};
const PAGE = {
  name: 'page',
  title: 'Building the page',
  sources: ['packages', 'apps/web', 'docs'],
  output: join(root, 'apps', 'web', 'dist', 'index.html'),
  run: () =>
    must('vite build', process.execPath, [bin('vite/bin/vite.js'), 'build', '--logLevel=error'], {
      cwd: join(root, 'apps', 'web'),
      env,
    }),
};

/**
 * Yields every file that the build depends on, with its time and size.
 * @param {string} folder
 * @returns {Generator<string>}
 */
function* inputs(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.name === 'node_modules' || entry.name === 'dist' || entry.name === 'test') continue;
    const path = join(folder, entry.name);
    if (entry.isDirectory()) yield* inputs(path);
    else {
      const { mtimeMs, size } = statSync(path);
      yield `${path} ${mtimeMs} ${size}`;
    }
  }
}

/** @type {Map<string, string>} */
const fingerprints = new Map();

/**
 * Returns a hash of a step's sources as they were before the first step ran.
 * @param {Step} step
 */
function fingerprintOf({ sources }) {
  for (const folder of sources.filter((each) => !fingerprints.has(each))) {
    const hash = createHash('sha256');
    for (const line of inputs(join(root, folder))) hash.update(line);
    fingerprints.set(folder, hash.digest('hex'));
  }
  const lockedMs = writtenMs(join(root, 'package-lock.json'));
  return [lockedMs, ...sources.map((folder) => fingerprints.get(folder))].join(' ');
}

/** @param {Step} step */
const stampOf = ({ name }) => join(stamps, `built-${name}`);

/** @param {Step} step */
function isStale(step) {
  const wanted = fingerprintOf(step);
  if (step === PROGRAM && compiledMs() > writtenMs(step.output)) return true;
  const stamp = stampOf(step);
  return !existsSync(step.output) || !existsSync(stamp) || readFileSync(stamp, 'utf8') !== wanted;
}

/**
 * Runs the stale chains side by side, and the steps of each chain in order.
 * @param {Step[][]} chains
 */
async function runChains(...chains) {
  const stale = chains.filter((chain) => chain.some(isStale));
  const steps = stale.flat();
  for (const step of steps) rmSync(stampOf(step), { force: true });
  let started = 0;
  /** @param {Step[]} chain */
  const runChain = async (chain) => {
    for (const step of chain) {
      started += 1;
      console.log(`[${started}/${steps.length}] ${step.title}…`);
      await step.run();
      mkdirSync(stamps, { recursive: true });
      writeFileSync(stampOf(step), fingerprintOf(step));
    }
  };
  await Promise.all(stale.map(runChain));
}

/** Builds the bundle and the page, which is all that the command `vivarium` needs. */
export function ensureRunnable() {
  return runChains([PROGRAM], [PAGE]);
}

/** Also compiles each package into its `dist`, which the tests import, and gives the bundle its types. */
export function ensureBuilt() {
  // These steps run together: the bundle must be newer than the modules, and building it removes its types.
  return runChains([MODULES, PROGRAM, TYPES], [PAGE]);
}

/** Like `ensureBuilt`, but keeps an outdated page, because no unit test runs it. */
export function ensureServerBuilt() {
  return runChains([MODULES, PROGRAM, TYPES], existsSync(PAGE.output) ? [] : [PAGE]);
}
