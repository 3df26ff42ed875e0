import type { ClientBaseline } from '../model/client-recovery.ts';
import type { ClientCount } from '../model/clients.ts';
import type { MemberView } from '../model/ensemble-view.ts';
import { MINUTE_MS } from '../model/time-units.ts';

// Short-lived connections only ever add to the total, so its lowest value in a period is the steady level.

/** Connections are part of the steady level before an outage if they had lasted this long, ms. */
export const BASELINE_MS = 45_000;
/** Connections that had lasted this long are unlikely to end by chance just when a member fails, ms. */
const LASTING_MS = 25_000;
/** The usual fluctuation is measured between the levels of consecutive periods of this length, ms. */
const PERIOD_MS = 18_000;
const PERIODS = (3 * MINUTE_MS) / PERIOD_MS;
/** Cron jobs and health checks can shift a steady level by this many connections. */
const NOISE = 2;
/** The members answer a poll one after the other, so a total that lasted less than this can be wrong, ms. */
const ROUND_MS = 1_000;
/** A job can show at one member a poll earlier than at the others, ms. */
const NEXT_POLL_MS = 7_000;
/** At one total per second, these cover five minutes. */
const TOTALS_KEPT = 300;

/** Appends a total if it differs from the last one, which it replaces if both belong to one poll round. */
export function withTotal(totals: readonly ClientCount[], next: ClientCount): readonly ClientCount[] {
  const last = totals.at(-1);
  if (next.count === (last?.count ?? null)) return totals;
  if (last === undefined || next.sinceMs - last.sinceMs >= ROUND_MS)
    return [...totals.slice(1 - TOTALS_KEPT), next];
  return withTotal(totals.slice(0, -1), { ...next, sinceMs: last.sinceMs });
}

/** Returns the totals without a last one whose poll round may be incomplete. */
export function completeTotals(totals: readonly ClientCount[], nowMs: number): readonly ClientCount[] {
  return nowMs - (totals.at(-1)?.sinceMs ?? 0) < ROUND_MS ? totals.slice(0, -1) : totals;
}

/** Returns the known counts that held in a period, each with the last moment at which it did. */
function countsBetween(counts: readonly ClientCount[], fromMs: number, toMs: number) {
  return counts.flatMap(({ sinceMs, count }, index) => {
    const lastMs = Math.min(toMs, (counts[index + 1]?.sinceMs ?? Number.POSITIVE_INFINITY) - 1);
    return count !== null && sinceMs <= toMs && lastMs >= fromMs ? [{ count, lastMs }] : [];
  });
}

/** Returns the lowest count in a period; null if none is known. */
export function steadyLevel(counts: readonly ClientCount[], fromMs: number, toMs: number): number | null {
  const values = countsBetween(counts, fromMs, toMs).map(({ count }) => count);
  return values.length === 0 ? null : Math.min(...values);
}

/** Returns the highest count in a period; 0 if none is known. */
export function highestCount(counts: readonly ClientCount[], fromMs: number, toMs: number): number {
  return Math.max(0, ...countsBetween(counts, fromMs, toMs).map(({ count }) => count));
}

/** Returns since when no known total has been below `level`; null if the latest one is. */
export function reachedMs(totals: readonly ClientCount[], level: number): number | null {
  const below = totals.findLastIndex(({ count }) => count !== null && count < level);
  return totals.slice(below + 1).find(({ count }) => count !== null)?.sinceMs ?? null;
}

/** Returns the clients at `atMs`, just before the members `lost` went out; null if they had not been counted. */
export function baselineAt(
  totals: readonly ClientCount[],
  atMs: number,
  lost: readonly MemberView[],
): Omit<ClientBaseline, 'isUnreliable'> | null {
  const recent = countsBetween(withoutLowStart(totals, atMs), atMs - BASELINE_MS, atMs);
  const latest = recent.at(-1)?.count;
  if (latest === undefined) return null;
  const lowest = Math.min(...recent.map(({ count }) => count));
  // A job spreads over the members. New connections at the lost member alone are probably pinned to it, so they count.
  const withPinned = lost.map(({ clientCounts = [] }) => {
    const others = recent.map(
      ({ count, lastMs }) => count - (steadyLevel(clientCounts, lastMs, lastMs) ?? 0),
    );
    const least = Math.min(...others);
    const calmMs = recent[others.findLastIndex((count) => count <= least + NOISE)]?.lastMs ?? atMs;
    const levelOf = (counts: readonly ClientCount[]): number =>
      steadyLevel(counts, calmMs - NEXT_POLL_MS, calmMs) ?? 0;
    return Math.min(least + levelOf(clientCounts), levelOf(totals));
  });
  const fluctuation = usualFluctuation(totals, atMs, latest);
  const steady = Math.max(lowest, ...withPinned.filter((count) => count > lowest + fluctuation + NOISE));
  const lasting = steadyLevel(totals, atMs - LASTING_MS, atMs) ?? steady;
  return { atMs, steady, lasting, latest, fluctuation };
}

/** The first total can be slightly too low, because Vivarium subtracts its own sessions while they are still connecting. */
function withoutLowStart(totals: readonly ClientCount[], atMs: number): readonly ClientCount[] {
  const [first, second] = totals;
  if (first?.count == null || second?.count == null || second.sinceMs > atMs) return totals;
  const isEarly = second.sinceMs - first.sinceMs <= 2 * NEXT_POLL_MS;
  return isEarly && second.count > first.count && second.count - first.count <= NOISE
    ? totals.slice(1)
    : totals;
}

/** Estimates how far two steady levels differ by chance. The median keeps a batch job from raising the estimate. */
function usualFluctuation(totals: readonly ClientCount[], atMs: number, clients: number): number {
  const levels = Array.from({ length: PERIODS }, (_, index) =>
    steadyLevel(totals, atMs - (index + 1) * PERIOD_MS, atMs - index * PERIOD_MS),
  ).filter((level) => level !== null);
  const steps = stepsOf(levels).sort((a, b) => a - b);
  const median = steps.length < 4 ? 0 : (steps[Math.floor((steps.length - 1) / 2)] ?? 0);
  const counts = countsBetween(totals, atMs - PERIODS * PERIOD_MS, atMs).map(({ count }) => count);
  const isNoisy = stepsOf(counts).some((step) => step > 0 && step <= 2 * NOISE);
  // A few polls can miss the noise, so a short observation assumes it, and one connection among many never counts.
  const noise = isNoisy || levels.length < 3 ? NOISE : Number(clients >= 20);
  // Among a few clients, such as three Kafka brokers, each one matters.
  return Math.min(noise + 2 * median, Math.floor((clients + 6) / 10));
}

function stepsOf(values: readonly number[]): number[] {
  return values.slice(1).map((value, index) => Math.abs(value - (values[index] ?? value)));
}
