import { WINDOW_MS } from '../../record/seen-changes.ts';
import type { UnwatchedPeriod } from '../../record/watch-changes.ts';
import type { LoggedEvent } from '../../store/event-log.ts';
import type { TimedEntry } from './list-parts.ts';

/** Returns the times without a watch, oldest first. `open` is the one that has not ended. */
export function gapsOf(
  events: readonly LoggedEvent[],
  open: UnwatchedPeriod | null = null,
): UnwatchedPeriod[] {
  const found = events.flatMap((event) => {
    const { atMs } = event;
    if (event.kind === 'watching' && event.pausedMs !== null)
      return [{ fromMs: event.pausedMs, atMs, reachMs: atMs }];
    // The loss of the session is noticed only some time after a suspension.
    if (event.kind === 'notice' && event.facts?.what === 'suspended')
      return [{ fromMs: atMs - event.facts.forMs, atMs, reachMs: atMs + WINDOW_MS }];
    return [];
  });
  if (open !== null) found.push({ ...open, reachMs: open.atMs });
  const gaps: { fromMs: number; atMs: number }[] = [];
  let joinsUntilMs = 0;
  for (const { fromMs, atMs, reachMs } of found.sort((a, b) => a.fromMs - b.fromMs)) {
    const last = gaps.at(-1);
    if (last !== undefined && fromMs <= joinsUntilMs) last.atMs = Math.max(last.atMs, atMs);
    else gaps.push({ fromMs, atMs });
    joinsUntilMs = Math.max(joinsUntilMs, reachMs);
  }
  return gaps;
}

/** Returns the entries for the gaps that overlap a range. */
export function gapEntries(gaps: readonly UnwatchedPeriod[], fromMs: number, toMs: number): TimedEntry[] {
  return gaps.flatMap((gap): TimedEntry[] => {
    if (gap.atMs < fromMs || gap.fromMs > toMs) return [];
    const level = gap.atMs - gap.fromMs < WINDOW_MS ? 'routine' : 'notable';
    return [{ atMs: Math.min(gap.atMs, toMs), about: 'writes', level, told: { kind: 'gap', ...gap } }];
  });
}

/** Returns the time of the newest line of the watch that the log has lost; null if it has lost none. */
function droppedUntil(events: readonly LoggedEvent[]): number | null {
  const times = events.flatMap(({ kind, atMs }) => (kind === 'dropped' ? [atMs] : []));
  return times.length === 0 ? null : Math.max(...times);
}

/** Returns since when the log has all that the watch saw; null if there has been no watch. */
function recordedFrom(events: readonly LoggedEvent[]): number | null {
  return droppedUntil(events) ?? events.find(({ kind }) => kind === 'watching')?.atMs ?? null;
}

/** Whether the log has what the watch saw in some part of a range. */
export function wasWatched(
  events: readonly LoggedEvent[],
  open: UnwatchedPeriod | null,
  fromMs: number,
  toMs: number,
): boolean {
  if (toMs < (recordedFrom(events) ?? Infinity)) return false;
  const untilMs = Math.min(toMs, open?.atMs ?? toMs);
  return !gapsOf(events, open).some((gap) => gap.fromMs <= fromMs && gap.atMs >= untilMs);
}

/** Returns since when the tree has been watched without a break of a minute; null while it is not watched. */
export function watchedFrom(events: readonly LoggedEvent[], open: UnwatchedPeriod | null): number | null {
  const fromMs = recordedFrom(events);
  if (fromMs === null || open !== null) return null;
  return Math.max(fromMs, gapsOf(events).findLast((gap) => gap.atMs - gap.fromMs >= WINDOW_MS)?.atMs ?? 0);
}

/** Returns the start of the log. With `withSeen`, that is after the last line of the watch that it has lost. */
export function loggedFrom(events: readonly LoggedEvent[], withSeen: boolean): number | null {
  const firstMs = events[0]?.atMs ?? null;
  return withSeen && firstMs !== null ? Math.max(firstMs, droppedUntil(events) ?? 0) : firstMs;
}
