// The results of the release check. Each finished unit appends one line, so calls can run side by side.
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './run.mjs';

/** @import { Result, Unit } from './release-types.ts' */

// Not below node_modules, which each installation deletes.
const FILE = join(root, '.cache', 'release-check.jsonl');
const LOGS = join(root, '.cache', 'release-check');

/** @param {string[]} args */
const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();

/** Returns the hash of HEAD, followed by " with changes" if files are modified or not tracked. */
export function currentCommit() {
  const commit = git('rev-parse', 'HEAD');
  return git('status', '--porcelain') === '' ? commit : `${commit} with changes`;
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
 * Returns the results of these commits, oldest first. Failures of their modified trees count too, so that they run again.
 * @param {string[]} commits
 * @returns {Result[]}
 */
export function readResults(commits) {
  /** @param {Result} result */
  const counts = ({ commit, code }) =>
    commits.includes(commit) || (code !== 0 && commits.includes(commit.replace(' with changes', '')));
  if (!existsSync(FILE)) return [];
  const lines = readFileSync(FILE, 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line)).filter(counts);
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
