import { setTimeout as delay } from 'node:timers/promises';
import type { HealthView } from '@vivarium/contract';
import type { HealthEngine } from '../engine/engine.ts';
import { verdictOf, worstFirst } from '../engine/health-view.ts';
import type { SeenFinding } from './report.ts';

const STEP_MS = 250;
/** Longest extra time for rules that still wait for their first facts, ms. */
const OVERTIME_MS = 10_000;

export interface CheckUpProgress {
  readonly elapsedMs: number;
  readonly findings: number;
}

export interface CheckUpOptions {
  readonly forMs: number;
  /** Called about once a second. */
  readonly onProgress?: (progress: CheckUpProgress) => void;
  /** Ends the run; it then rejects with an AbortError. */
  readonly signal?: AbortSignal;
}

/** Watches an engine for a while. The result also has the findings that ended meanwhile. */
export async function checkUp(
  health: Pick<HealthEngine, 'onStep' | 'evaluate' | 'view'>,
  { forMs, onProgress, signal }: CheckUpOptions,
): Promise<Omit<HealthView, 'findings'> & { findings: SeenFinding[] }> {
  const startedMs = performance.now();
  const elapsedMs = (): number => performance.now() - startedMs;
  const seen = new Map<string, SeenFinding>();
  const end = health.onStep((_, { findings, checkedAtMs }) => {
    for (const each of findings) seen.set(each.id, { ...each, lastSeenMs: checkedAtMs });
    onProgress?.({ elapsedMs: elapsedMs(), findings: seen.size });
  });
  try {
    while (elapsedMs() < forMs + (health.view.verdict.pending > 0 ? OVERTIME_MS : 0))
      await delay(STEP_MS, undefined, signal && { signal });
  } finally {
    end();
  }
  const view = health.evaluate();
  for (const { id } of view.findings) seen.delete(id);
  const findings = worstFirst([...view.findings, ...seen.values()]);
  const passed = view.passed.filter(({ rule }) => !findings.some((each) => each.rule === rule));
  const counts = { passed: passed.length, unchecked: view.unchecked.length, pending: 0 };
  const verdict = verdictOf(findings, counts, view.verdict.state);
  return { ...view, verdict, findings, passed };
}
