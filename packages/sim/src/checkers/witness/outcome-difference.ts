import type { CallOutcome, Result } from '../../history/call.ts';
import type { InvariantId } from '../../run/violation.ts';
import { statDifference } from '../reference/reference-tree.ts';

export interface OutcomeDifference {
  readonly invariant: InvariantId;
  readonly message: string;
}

/**
 * Compares a reply with the expected reply. Returns the difference and the violated invariant, or null if the replies
 * are equal.
 */
export function outcomeDifference(expected: CallOutcome, found: CallOutcome): OutcomeDifference | null {
  if (expected.err !== found.err) {
    // If either error is -102 (NOAUTH), report the invariant about ACLs (I30) instead of the general one (I17).
    const invariant = expected.err === -102 || found.err === -102 ? 'I30' : 'I17';
    return { invariant, message: `error ${found.err} instead of ${expected.err}` };
  }
  return resultDifference(expected.result, found.result);
}

function resultDifference(expected: Result, found: Result): OutcomeDifference | null {
  if (expected.type !== found.type) {
    return { invariant: 'I17', message: `a result ${found.type} instead of ${expected.type}` };
  }
  switch (found.type) {
    case 'none':
      return null;
    case 'stat':
      return differentStat(expected, found);
    case 'created': {
      const { path } = expected as typeof found;
      if (path === found.path) return differentStat(expected, found);
      return { invariant: 'I24', message: `created ${found.path} instead of ${path}` };
    }
    case 'data': {
      const { value } = expected as typeof found;
      if (value === found.value) return differentStat(expected, found);
      return { invariant: 'I17', message: `data ${found.value} instead of ${value}` };
    }
    case 'children': {
      const { names } = expected as typeof found;
      if (names.join('/') === found.names.join('/')) return differentStat(expected, found);
      return { invariant: 'I17', message: `children ${found.names.join()} instead of ${names.join()}` };
    }
    case 'multi':
      return differentMulti((expected as typeof found).results, found.results);
  }
}

function differentStat(expected: Result, found: Result): OutcomeDifference | null {
  if (!('stat' in expected && 'stat' in found) || expected.stat === null || found.stat === null) return null;
  const message = statDifference(expected.stat, found.stat);
  return message === null ? null : { invariant: 'I26', message };
}

function differentMulti(
  expected: readonly CallOutcome[],
  found: readonly CallOutcome[],
): OutcomeDifference | null {
  if (expected.length !== found.length)
    return { invariant: 'I25', message: `${found.length} results in a multi` };
  for (const [at, outcome] of found.entries()) {
    const wanted = expected[at] as CallOutcome;
    if (wanted.err !== outcome.err) {
      return { invariant: 'I25', message: `operation ${at}: ${outcome.err} instead of ${wanted.err}` };
    }
    const difference = outcomeDifference(wanted, outcome);
    if (difference !== null) return difference;
  }
  return null;
}
