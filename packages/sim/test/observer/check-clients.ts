import type { EnsembleView } from '@vivarium/timeline';
import { type ClientPopulation, USUAL_FLUCTUATION } from './client-population.ts';
import type { Report } from './invariants.ts';
import type { Truth } from './truth.ts';

/** The counts have settled once no member and no long-lived client has changed for this long, ms. */
const SETTLED_MS = 35_000;

/** The verdict that the pages show on the clients after the latest outage. */
interface Claim {
  readonly verdict: string;
  readonly missing: number;
  readonly isFinal: boolean;
}

function claimOf({ clients }: EnsembleView): Claim | null {
  const recovery = clients?.recoveries.at(-1);
  if (recovery === undefined) return null;
  const { verdict, before, after, isFinal } = recovery;
  return { verdict, missing: before - (after ?? 0), isFinal };
}

/** Compares the verdict on the clients with the truth. Call at any time after the first outage has begun. */
export function checkClients(
  view: EnsembleView,
  population: ClientPopulation,
  truth: Truth,
  nowMs: number,
  report: Report,
): void {
  if (nowMs - Math.max(truth.now.fromMs, population.changedMs) < SETTLED_MS) return;
  const { missing } = population;
  const claim = claimOf(view);
  const message = `at ${nowMs}, ${missing} clients are missing, and the verdict is ${JSON.stringify(claim)}`;
  const areMissing = missing > USUAL_FLUCTUATION;
  if (claim?.verdict === 'back' && areMissing) report('O26', message);
  if (claim?.verdict === 'missing' && (missing === 0 || claim.missing > missing + USUAL_FLUCTUATION))
    report('O26', message);

  // A batch job may leave the verdict open, but only while it runs.
  if (nowMs - population.batchMs < SETTLED_MS) return;
  const isRight = areMissing
    ? claim?.verdict === 'missing' && Math.abs(claim.missing - missing) <= USUAL_FLUCTUATION
    : claim?.verdict === 'back';
  if (!isRight) report('O27', message);
}
