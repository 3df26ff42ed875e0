import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { loadAlerts } from '@vivarium/config';
import type { HealthView } from '@vivarium/contract';
import { CloseStack } from '@vivarium/platform';
import { type CommandConnection, KNOWN_RULES, type Report, withWatch } from '@vivarium/server';
import { openDirectApi } from '../../client/direct-api.ts';
import { resolveEnsemble } from '../../client/resolve-ensemble.ts';

/** Interval of the status poll, ms. Every fourth poll sends `mntr`, so a short run has rates too. */
const POLL_MS = 1_000;
const OVERTIME_MS = 10_000;
/** Longest extra time when the verdict cannot get worse, ms. An outage keeps some checks open for as long as it lasts. */
const OVERTIME_MAX_MS: Readonly<Record<string, number>> = { now: 45_000, unknown: OVERTIME_MS };

interface CheckUpProgress {
  readonly elapsedMs: number;
  readonly findings: number;
  /** Titles of the checks that wait for a reading, or for a suspicion to be settled. */
  readonly open: readonly string[];
}

interface CheckUpOptions {
  readonly forMs: number;
  /** Longest extra time while checks are open, ms. Default: 10 s. */
  readonly overtimeMs?: number;
  /** Called about once a second. */
  readonly onProgress?: (progress: CheckUpProgress) => void;
  /** Ends the run; it then rejects with an AbortError. */
  readonly signal?: AbortSignal;
}

export interface DoctorOptions extends CommandConnection, CheckUpOptions {
  /** Has the thresholds. No alerts are sent. */
  readonly alertsFile?: string | undefined;
}

/** Monitors an ensemble for a while, with a temporary data directory. @throws ConfigError, AbortError */
export async function runDoctor(options: DoctorOptions): Promise<Report> {
  const { alertsFile, forMs, signal = new AbortController().signal } = options;
  const external = withWatch(await resolveEnsemble(options), { pollMs: POLL_MS });
  const declared = alertsFile === undefined ? null : await loadAlerts(alertsFile, KNOWN_RULES);
  const alerts = { to: [], rules: declared?.rules ?? null };
  return CloseStack.run(async (stack) => {
    const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-doctor-'));
    stack.defer(() => rm(dataDir, { recursive: true, force: true, maxRetries: 3 }));
    const page = { dataDir, alerts, checkUpMs: forMs, observes: true, print: () => undefined, signal };
    const api = await openDirectApi(external, page, stack);
    await checkUp(() => api.get('GET /api/health'), options);
    return (await json(await api.download('GET /api/health/report', {}))) as Report;
  });
}

/** Watches the checks until the time is up. Returns their last state. */
export async function checkUp(
  look: () => Promise<HealthView>,
  { forMs, overtimeMs = OVERTIME_MS, onProgress, signal }: CheckUpOptions,
): Promise<HealthView> {
  const startedMs = performance.now();
  for (;;) {
    const view = await look();
    const elapsedMs = performance.now() - startedMs;
    const { now, soon, advice, pending, state } = view.verdict;
    const open = view.unchecked.flatMap(({ title, isPending }) => (isPending ? title.en : []));
    onProgress?.({ elapsedMs, findings: now + soon + advice, open });
    const extraMs = pending === 0 ? 0 : Math.min(overtimeMs, OVERTIME_MAX_MS[state] ?? overtimeMs);
    if (elapsedMs >= forMs + extraMs) return view;
    await delay(Math.min(POLL_MS, forMs + extraMs - elapsedMs), undefined, signal && { signal });
  }
}
