import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** The root folder of the repository. */
export const root = fileURLToPath(new URL('../../../..', import.meta.url));

const NPM = process.platform === 'win32' ? 'npm.cmd' : 'npm';

/**
 * Runs a program in the root folder with our standard input and output; resolves with its exit code. Passes signals on
 * to it, so that it never outlives this script.
 */
export function run(command, args, options = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { cwd: root, stdio: 'inherit', ...options });
    const forward = (signal) => child.kill(signal);
    process.on('SIGINT', forward);
    process.on('SIGTERM', forward);
    child.on('error', reject);
    child.on('close', (code, signal) => {
      process.off('SIGINT', forward);
      process.off('SIGTERM', forward);
      resolve(signal === null ? code : 1);
    });
  });
}

/** Runs a step that must succeed; if it fails, exits with the same code. */
export async function must(what, command, args, options) {
  const code = await run(command, args, options);
  if (code !== 0) {
    console.error(`vivarium: ${what} failed (exit code ${code}): ${command} ${args.join(' ')}`);
    process.exit(code);
  }
}

export const node = (args, options) => run(process.execPath, args, options);
export const npm = (what, args, options) => must(what, NPM, args, options);

/** Returns the path of a program in node_modules, so that it runs without a shell or search path. */
export function bin(file) {
  return fileURLToPath(new URL(`../../../../node_modules/${file}`, import.meta.url));
}
