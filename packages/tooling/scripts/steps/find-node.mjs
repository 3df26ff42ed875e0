import { existsSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { root, run } from './run.mjs';

/** The release of Node.js in the image and in the archives. */
export const SHIPPED_NODE = '26';

/**
 * Returns the path of $VIVARIUM_NODE_<major>, of this Node.js if it is that release, or of conda-forge's build.
 * @param {string} major
 */
export async function findNode(major) {
  const named = process.env[`VIVARIUM_NODE_${major}`];
  if (named) return named;
  if (process.version.startsWith(`v${major}.`)) return process.execPath;
  const folder = join(root, '.cache', `node-${major}`);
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

/**
 * Returns our environment, changed so that scripts and npm start this Node.js.
 * @param {string} program
 */
export function environmentWithNode(program) {
  // npm has set NODE to its own Node.js, and zkServer.sh prefers that variable to the PATH.
  return { ...process.env, NODE: program, PATH: `${dirname(program)}${delimiter}${process.env.PATH}` };
}
