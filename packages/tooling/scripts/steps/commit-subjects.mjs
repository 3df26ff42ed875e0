// Checks the subjects of commits: docs/development/contributing.md requires them to be short and imperative.
import { execFileSync } from 'node:child_process';
import { root } from './run.mjs';

/** The first release. Older subjects are not checked. */
const RELEASED = '43779e6';
const LENGTH_MAX = 72;
const PREFIX = /^(test|docs|bench|sim): /;
/** Matches first words that begin a statement instead of an imperative. */
const STATEMENT = /^(a|an|the|this|that|these|it|one|who|what|when|where|which|there|each|every|now)$/i;
/** Matches "Added" and "Adding", but not "Feed" and "Bring". */
const NOT_IMPERATIVE = /[^e]ed$|..[^r]ing$/i;

/**
 * Returns what is wrong with a subject, or null.
 * @param {string} subject
 */
export function subjectFault(subject) {
  if (subject.length > LENGTH_MAX) return `has ${subject.length} characters, ${LENGTH_MAX} is the limit`;
  const text = subject.replace(PREFIX, '');
  const [first = ''] = text.split(/[\s,]/, 1);
  if (STATEMENT.test(first) || NOT_IMPERATIVE.test(first)) return `"${first}" is not an imperative verb`;
  if (text.endsWith('.')) return 'ends with a full stop';
  return null;
}

/** Prints the subjects since the first release that break the rules; returns their number. */
export function checkSubjects() {
  let log;
  try {
    const args = ['log', '--no-merges', '--format=%h %s', `${RELEASED}..HEAD`];
    log = execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  } catch {
    // A shallow clone or an archive has no history to check.
    return 0;
  }
  const faults = log.split('\n').flatMap((line) => {
    const [, hash, subject] = /^(\S+) (.*)$/.exec(line) ?? [];
    const fault = subject === undefined ? null : subjectFault(subject);
    return fault === null ? [] : [`commit ${hash}: the subject ${fault}: ${subject}`];
  });
  for (const fault of faults) console.error(fault);
  return faults.length;
}
