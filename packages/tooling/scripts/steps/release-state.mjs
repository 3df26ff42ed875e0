// The results of the release check. Each finished unit appends one line, so calls can run side by side.
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { root } from './run.mjs';

/** @import { Result, Unit } from './release-types.ts' */

// Not below node_modules, which each installation deletes.
const FILE = join(root, '.cache', 'release-check.jsonl');
const LOGS = join(root, '.cache', 'release-check');

/** @type {import('node:child_process').ExecFileSyncOptionsWithStringEncoding} */
const GIT_OPTIONS = { cwd: root, encoding: 'utf8', stdio: 'pipe' };

/** @param {string[]} args */
export const git = (...args) => execFileSync('git', args, GIT_OPTIONS).trim();

/** Returns the hash of HEAD, followed by " with changes" if files are modified or not tracked. */
export function currentCommit() {
  const commit = git('rev-parse', 'HEAD');
  return git('status', '--porcelain') === '' ? commit : `${commit} with changes`;
}

/** Returns the hash of a Git tree with the current files, including uncommitted changes. Leaves the index as it is. */
export function currentTree() {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-index-'));
  const index = join(folder, 'index');
  const options = { ...GIT_OPTIONS, env: { ...process.env, GIT_INDEX_FILE: index } };
  try {
    // Git compares the time of the index with that of each file to decide whether it must read the file.
    cpSync(resolve(root, git('rev-parse', '--git-path', 'index')), index, { preserveTimestamps: true });
    execFileSync('git', ['add', '--all'], options);
    return execFileSync('git', ['write-tree'], options).trim();
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Returns the paths that differ between two trees or commits; null if Git cannot compare them.
 * @param {string} from
 * @param {string} to
 */
export function changedPaths(from, to) {
  try {
    return git('diff', '--name-only', '--no-renames', '-z', from, to, '--').split('\0').filter(Boolean);
  } catch {
    return null;
  }
}

/**
 * Returns the hashes of `first` and of its descendants up to HEAD; null if HEAD does not contain `first`.
 * @param {string} first
 */
export function commitsFrom(first) {
  try {
    const hash = git('rev-parse', '--verify', '--end-of-options', `${first}^{commit}`);
    git('merge-base', '--is-ancestor', hash, 'HEAD');
    return [hash, ...git('rev-list', '--ancestry-path', `${hash}..HEAD`).split('\n').filter(Boolean)];
  } catch {
    return null;
  }
}

/**
 * Returns the results of all earlier calls, oldest first.
 * @returns {Result[]}
 */
export function readResults() {
  if (!existsSync(FILE)) return [];
  const lines = readFileSync(FILE, 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line));
}

/** @param {Result} result */
export function addResult(result) {
  mkdirSync(dirname(FILE), { recursive: true });
  appendFileSync(FILE, `${JSON.stringify(result)}\n`);
}

/**
 * Returns the path for the output of a unit, and creates its folder.
 * @param {Unit} unit
 */
export function logOf({ stage, seed }) {
  mkdirSync(LOGS, { recursive: true });
  return join(LOGS, `${stage.name.replace(/\W+/g, '-')}-${seed}.log`);
}

export function forgetResults() {
  for (const path of [FILE, LOGS]) rmSync(path, { recursive: true, force: true });
}
