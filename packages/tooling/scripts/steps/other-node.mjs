// Runs a new user's first steps, the main uses and the unit tests on another release of Node.js:
// node other-node.mjs MAJOR [PATHS AND FLAGS OF UNIT TESTS]
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { environmentWithNode, findNode, SHIPPED_NODE } from './find-node.mjs';
import { root, run } from './run.mjs';

const [major = SHIPPED_NODE, ...paths] = process.argv.slice(2);
const cache = join(root, '.cache');

mkdirSync(cache, { recursive: true });
const node = await findNode(major);
const env = environmentWithNode(node);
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
const hasPassed = (await run(node, unitTests, { env })) === 0 && firstSteps === 0;

const hasWarned = existsSync(warnings);
if (hasWarned) console.error(`FAILED a new user sees these warnings:\n${readFileSync(warnings, 'utf8')}`);
process.exit(hasPassed && !hasWarned ? 0 : 1);
