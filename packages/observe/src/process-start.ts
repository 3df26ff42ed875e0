import type { MonitorFigures } from '@vivarium/timeline';

/** Metrics that only grow while a process runs, unless `srst` resets them. */
const TOTALS = ['elections', 'requests', 'fsyncs', 'snapshots'] as const;

export interface UptimeReading {
  readonly figures: MonitorFigures;
  readonly uptimeMs: number;
  /** When `mntr` was sent, by the clock of `figures.atMs`. */
  readonly askedAtMs: number;
}

/**
 * Whether the uptime counts from a start of the process that the earlier figures did not show. Apache's servers also
 * reset their uptime in each election (ServerStats), but keep their totals (ServerMetrics). Observers count no elections.
 */
export function showsStart(
  before: MonitorFigures | null,
  { figures, uptimeMs, askedAtMs }: UptimeReading,
): boolean {
  const elections = figures.elections?.count ?? 0;
  if (before === null) return elections === 1;
  if (askedAtMs - uptimeMs <= before.atMs) return false;
  return hasFallen(before, figures) || (elections > 0 && elections === before.elections?.count);
}

/** Whether a total has fallen, which shows a restart or `srst` between the two readings. */
export function hasFallen(before: MonitorFigures, after: MonitorFigures): boolean {
  return TOTALS.some((name) => (after[name]?.count ?? 0) < (before[name]?.count ?? 0));
}
