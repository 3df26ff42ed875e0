import { englishReason, type Reason } from '@vivarium/engine';
import { SaslError } from '@vivarium/jute';
import { DiskError } from '../storage/storage-error.ts';
import { StartError } from './start-error.ts';

/** An error that carries a structured `Reason`. Its message is the English text of that reason. */
export class ReasonedError extends Error {
  override readonly name = 'ReasonedError';
  readonly reason: Reason;

  constructor(reason: Reason) {
    super(englishReason(reason));
    this.reason = reason;
  }
}

/**
 * Returns the `Reason` of an error. If the error has no `Reason`, wraps its message in a new one. The new reason has
 * the given `code`, or `'quoted'` if `code` is omitted.
 */
export function reasonOfError(error: unknown, code?: 'startFailed' | 'memberFailed'): Reason {
  if (error instanceof ReasonedError || error instanceof DiskError) return error.reason;
  if (error instanceof StartError && error.reason !== undefined) return error.reason;
  if (error instanceof SaslError) return { code: 'loginFailed', error: error.message };
  const text = error instanceof Error ? error.message : String(error);
  return code === undefined ? { code: 'quoted', text } : { code, error: text };
}
