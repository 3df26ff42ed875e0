import { englishReason, type Reason } from '@vivarium/engine';
import { SaslError } from '@vivarium/jute';
import { DiskError } from '../storage/storage-error.ts';
import { StartError } from './start-error.ts';

/** An error whose message is the English text of a reason. */
export class ReasonedError extends Error {
  override readonly name = 'ReasonedError';
  readonly reason: Reason;

  constructor(reason: Reason) {
    super(englishReason(reason));
    this.reason = reason;
  }
}

/**
 * Returns the `Reason` of an error. For an error that has none, builds one from the error's message, with the given
 * `code` or, by default, the code `quoted`.
 */
export function reasonOfError(error: unknown, code?: 'startFailed' | 'memberFailed'): Reason {
  if (error instanceof ReasonedError || error instanceof DiskError) return error.reason;
  if (error instanceof StartError && error.reason !== undefined) return error.reason;
  if (error instanceof SaslError) return { code: 'loginFailed', error: error.message };
  const text = error instanceof Error ? error.message : String(error);
  return code === undefined ? { code: 'quoted', text } : { code, error: text };
}
