import { englishReason } from './english-reasons.ts';
import { plainReason } from './plain-reasons.ts';
import type { Reason } from './reason.ts';

/** Returns the English text of a reason for logs. Unlike `cause`, its wording may change between releases. */
export function readableReason(reason: Reason): string {
  return plainReason(reason) ?? englishReason(reason);
}
