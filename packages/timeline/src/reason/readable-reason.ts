import { englishReason } from './english-reasons.ts';
import { plainReason } from './plain-reasons.ts';
import type { Reason } from './reason.ts';

/**
 * Returns the English text of a reason for logs. This wording may change between releases, unlike the text in an
 * event's `cause` field.
 */
export function readableReason(reason: Reason): string {
  return plainReason(reason) ?? englishReason(reason);
}
