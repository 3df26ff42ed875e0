// Runs a new user's first steps, the main uses and the unit tests on another release of Node.js:
// node other-node.mjs MAJOR [PATHS AND FLAGS OF UNIT TESTS]
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { root, run } from './run.mjs';

const [major, ...paths] = process.argv.slice(2);
const cache = join(root, '.cache');

/** Returns the path of $VIVARIUM_NODE_<major>, of this Node.js if it is that release, or of conda-forge's build. */
async function findNode() {
  const named = process.env[`VIVARIUM_NODE_${major}`];
  if (named) return named;
  if (process.version.startsWith(`v${major}.`)) return process.execPath;
  const folder = join(cache, `node-${major}`);
  const program = join(folder, 'bin', 'node');
  const args = [
    'create',
    '--quiet',
    '--yes',
    '--prefix',
    folder,
    '--channel',
    'conda-forge',
    `nodejs=${major}`,
  ];
  if (existsSync(program) || (await run('micromamba', args).catch(() => 1)) === 0) return program;
  console.error(
    `Node.js ${major} could not be installed. Install micromamba, or set VIVARIUM_NODE_${major} to the path of that node.`,
  );
  process.exit(1);
}

mkdirSync(cache, { recursive: true });
const node = await findNode();
// npm has set NODE to its own Node.js, and zkServer.sh prefers that variable to the PATH.
const env = { ...process.env, NODE: node, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` };
await run(node, ['--version']);

// Every process and thread of the first steps appends its warnings to this file. Only the test runner is exempt.
const warnings = join(cache, `node-${major}-warnings.txt`);
rmSync(warnings, { force: true });
const firstSteps = await run(
  node,
  ['packages/tooling/scripts/interop.mjs', 'npm start', 'install', 'Firefox'],
  {
    env: { ...env, VIVARIUM_WARNINGS: warnings },
  },
);
// With an argument, the script runs no browser tests.
const unitTests = ['packages/tooling/scripts/test.mjs', ...(paths.length > 0 ? paths : ['.test.'])];
const hasPassed = firstSteps === 0 && (await run(node, unitTests, { env })) === 0;

const hasWarned = existsSync(warnings);
if (hasWarned) console.error(`FAILED a new user sees these warnings:\n${readFileSync(warnings, 'utf8')}`);
process.exit(hasPassed && !hasWarned ? 0 : 1);
