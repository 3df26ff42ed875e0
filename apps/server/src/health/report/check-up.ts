import { setTimeout as delay } from 'node:timers/promises';
import type { HealthVerdict } from '@vivarium/contract';
import type { HealthEngine } from '../engine/engine.ts';
import type { CheckUpView } from './report.ts';
import { Sightings } from './sightings.ts';

const STEP_MS = 250;
const OVERTIME_MS = 10_000;
/** Longest extra time when the verdict cannot get worse, ms. An outage keeps some checks open for as long as it lasts. */
const OVERTIME_MAX_MS: Readonly<Record<string, number>> = { now: 45_000, unknown: OVERTIME_MS };

export interface CheckUpProgress {
  readonly elapsedMs: number;
  readonly findings: number;
  /** Titles of the checks that wait for a reading, or for a suspicion to be settled. */
  readonly open: readonly string[];
}

export interface CheckUpOptions {
  readonly forMs: number;
  /** Longest extra time while checks are open, ms. Default: 10 s. */
  readonly overtimeMs?: number;
  /** Called about once a second. */
  readonly onProgress?: (progress: CheckUpProgress) => void;
  /** Ends the run; it then rejects with an AbortError. */
  readonly signal?: AbortSignal;
}

/** Watches an engine for a while. The result also has the findings that ended meanwhile. */
export async function checkUp(
  health: Pick<HealthEngine, 'onStep' | 'evaluate' | 'view'>,
  { forMs, overtimeMs = OVERTIME_MS, onProgress, signal }: CheckUpOptions,
): Promise<CheckUpView> {
  const startedMs = performance.now();
  const elapsedMs = (): number => performance.now() - startedMs;
  const sightings = new Sightings();
  const end = health.onStep((results, view) => {
    sightings.add(results, view);
    const { now, soon, advice } = view.verdict;
    const open = view.unchecked.flatMap(({ title, isPending }) => (isPending ? title.en : []));
    onProgress?.({ elapsedMs: elapsedMs(), findings: now + soon + advice, open });
  });
  const extraMs = ({ pending, state }: HealthVerdict): number =>
    pending === 0 ? 0 : Math.min(overtimeMs, OVERTIME_MAX_MS[state] ?? overtimeMs);
  try {
    while (elapsedMs() < forMs + extraMs(health.view.verdict))
      await delay(STEP_MS, undefined, signal && { signal });
    return sightings.sumUp(health.evaluate());
  } finally {
    end();
  }
}
