import { type EnsembleView, type Gap, isEmbedded } from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import type { FailoverRecord } from '../model/failover.ts';
import { AFTERMATH_MS, HUNG_MS, PAUSE_MS } from '../model/waiting-times.ts';

/** Names the suspension as the cause of a new record, if this is the first loss of an embedded leader right after it. */
export function blameSuspension(record: FailoverRecord, view: EnsembleView): FailoverRecord {
  const { suspension, failovers } = view;
  if (suspension === undefined || !isEmbedded(view) || record.cause.kind !== 'leaderLost') return record;
  const isUsed = failovers.at(-1)?.suspension?.untilAtMs === suspension.untilAtMs;
  if (isUsed || record.startedAtMs - suspension.untilAtMs > AFTERMATH_MS) return record;
  const text = `Vivarium did not run for ${Math.round(suspension.forMs / 1_000)} s`;
  return { ...record, cause: { kind: 'suspended', member: null, text }, suspension };
}

/** Marks a new record of external members if their leader has not been seen to serve since a suspension. */
export function withUnseenStart(
  record: FailoverRecord,
  { suspension, evidence }: EnsembleView,
  { wallMs }: TimedEvent,
): FailoverRecord {
  if (suspension === undefined || evidence === undefined) return record;
  const wokeMs = suspension.sinceMs + suspension.forMs;
  if (evidence.servedMs >= wokeMs || wallMs - wokeMs > HUNG_MS) return record;
  // A silence that began just before was not noticed yet.
  const min = Math.min(suspension.sinceMs - PAUSE_MS, record.startedMs);
  return { ...record, suspension, startBoundsMs: { min, max: wallMs } };
}

/** Adds the view's new suspension to the record of an election that was running at that time. */
export function withSuspension(
  record: FailoverRecord,
  view: EnsembleView,
  event: TimedEvent,
): FailoverRecord {
  const { suspension } = view;
  if (suspension === undefined) return record;
  const { sinceMs, forMs } = record.suspension ?? { sinceMs: suspension.sinceMs, forMs: 0 };
  // External members went on while the monotonic clock stood still.
  const startedAtMs = isEmbedded(view) ? record.startedAtMs : event.atMs - (event.wallMs - record.startedMs);
  return { ...record, startedAtMs, suspension: { ...suspension, sinceMs, forMs: forMs + suspension.forMs } };
}

/**
 * Returns the wall-clock start of a record's write outage. Members in this process served nothing while it did not run;
 * of other members, that is unknown.
 */
export function gapStartMs({ suspension }: FailoverRecord, view: EnsembleView, gap: Gap): number {
  return suspension !== undefined && isEmbedded(view)
    ? Math.min(gap.sinceMs, suspension.sinceMs)
    : gap.sinceMs;
}

/** Returns the length of the write outage that `event` ends, ms. */
export function gapLengthMs(record: FailoverRecord, view: EnsembleView, gap: Gap, event: TimedEvent): number {
  const untilAtMs = event.sinceAtMs ?? event.atMs;
  if (record.suspension === undefined) return Math.max(0, untilAtMs - gap.sinceAtMs);
  // The monotonic clock may have stood still, so use the wall clock.
  return Math.max(0, event.wallMs - (event.atMs - untilAtMs) - gapStartMs(record, view, gap));
}
