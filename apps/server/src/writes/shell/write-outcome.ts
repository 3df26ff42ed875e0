import { FaultError, refuse } from '../../base/faults.ts';
import type { Answer } from './shell-session.ts';

/** The fields of the write commands' results that the audit log needs. */
interface WriteResult {
  readonly path?: string;
  /** False if the shell has no session. */
  readonly connected?: boolean;
  /** False if `deleteall` stopped at an error. */
  readonly deleted?: boolean;
  /** Number of znodes that `setAcl -R` changed. */
  readonly count?: number;
}

const resultOf = ({ outcome }: Answer): WriteResult | null => (outcome?.result ?? null) as WriteResult | null;

/**
 * Returns why a write command did not do its work, as an error for the audit log; null if it did. The exit code does
 * not say so: as in zkCli.sh, `redo`, `setquota` and `deleteall` print an error and succeed.
 */
export function failureOf(answer: Answer): Error | null {
  if (answer.code !== null) return new FaultError({ code: answer.code, meaning: '', next: '' });
  const result = resultOf(answer);
  if (answer.cut === 'time' || result?.deleted === false) return refuse('UNKNOWN_OUTCOME');
  const isRefused = result === null || result.connected === false || result.count === 0;
  return isRefused ? new Error('the command wrote nothing') : null;
}

/** Returns the path of the znode that `create` made. */
export function createdPath(answer: Answer): string | undefined {
  return resultOf(answer)?.path;
}
