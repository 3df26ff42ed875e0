import type { Surveyed } from '../../features/recipes/recipe-survey.ts';
import type { Check } from './check.ts';

const EVERY_MS = 30_000;
/**
 * How long the results of a scan for locks, queues and large znodes stay valid, ms. They can become stale because the
 * scan runs only while a page is open.
 */
const KEPT_MS = 3 * EVERY_MS;
const NOTHING: Surveyed = { locks: [], queues: [], large: [] };

/**
 * Creates a check that periodically refreshes the findings of a `RecipeSurvey` (locks, queues and large znodes) while a
 * page is open. It reports no problems itself: other checks evaluate the findings.
 * @param read runs the survey; returns null if no survey is needed
 */
export function surveyCheck(
  read: (nowMs: number) => Promise<Surveyed> | null,
): Check & { findings(nowMs: number): Surveyed } {
  let latest = { atMs: 0, found: NOTHING };
  return {
    everyMs: EVERY_MS,
    needsPage: () => true,
    async run(nowMs) {
      const before = latest;
      const found = (await read(nowMs)) ?? NOTHING;
      // Discard a survey that began before `forgetValues`.
      if (latest === before) latest = { atMs: nowMs, found };
      return [];
    },
    forgetValues() {
      latest = { atMs: 0, found: NOTHING };
    },
    findings: (nowMs) => (nowMs - latest.atMs > KEPT_MS ? NOTHING : latest.found),
  };
}
