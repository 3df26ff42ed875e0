import { HOUR_MS } from '@vivarium/timeline';
import type { AnswerCost } from '../four-letter/ask-members.ts';

/** Smaller answers are not paced. If they are slow, the cause is the member or the link, and not the command. */
const FREE_BYTES = 64 * 1024;
/** On average, repeated dumps take at most 50 kB/s, and a twentieth of the time. */
const BYTES_PER_MS = 50;
const TIME_FACTOR = 20;
/** Least pause after an answer that was too long or too slow to be read whole, so that its real cost is unknown, ms. */
const CUT_OFF_MS = 600_000;
const LONGEST_MS = HOUR_MS;

/** Returns how long to wait before `dump` is sent again in the background, ms. */
export function pauseAfter(costs: readonly AnswerCost[] = []): number {
  const bytes = costs.reduce((sum, each) => sum + each.bytes, 0);
  const pauses = costs.map(({ tookMs, isCutOff }) => (isCutOff ? CUT_OFF_MS : tookMs * TIME_FACTOR));
  if (bytes < FREE_BYTES && !costs.some(({ isCutOff }) => isCutOff)) return 0;
  return Math.min(LONGEST_MS, Math.max(bytes / BYTES_PER_MS, ...pauses));
}
