import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './run.mjs';

const FILE = join(root, 'node_modules', '.cache', 'vivarium', 'release-check.json');
const SEED_MAX = 2 ** 30;

/** Returns the hash of HEAD, followed by " with changes" if tracked files are modified. */
export function currentCommit() {
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim();
  const commit = git('rev-parse', 'HEAD');
  return git('status', '--porcelain', '--untracked-files=no') === '' ? commit : `${commit} with changes`;
}

/** Creates the state of a release check, with a random first seed. The state is valid only for this commit. */
export function begin(commit) {
  return { commit, startedAt: new Date().toISOString(), firstSeed: randomInt(SEED_MAX), stages: {} };
}

/** Returns the saved state of an interrupted release check of this commit; null if there is none. */
export function resume(commit) {
  try {
    const state = JSON.parse(readFileSync(FILE, 'utf8'));
    return state.commit === commit ? state : null;
  } catch (error) {
    if (error.code === 'ENOENT') return null;
    throw error;
  }
}

/**
 * Saves the state of the release check. The file is replaced atomically, because the check may be killed at any time.
 */
export function save(state) {
  mkdirSync(dirname(FILE), { recursive: true });
  writeFileSync(`${FILE}.new`, JSON.stringify(state, null, 2));
  renameSync(`${FILE}.new`, FILE);
}

export function forget() {
  rmSync(FILE, { force: true });
}
