import type { ChangeCounts, ChangeGroup, ZnodeEntry } from '@vivarium/contract';
import { isWithin, parentOrNull } from '@vivarium/jute';
import type { UnwatchedPeriod } from '../../record/watch-changes.ts';
import { mayInclude, shareWithin } from './count-changes.ts';
import { type ChangeLine, type LineGroup, STEADY_GAP_MS } from './group-changes.ts';
import type { ListedWrite } from './list-parts.ts';
import type { Removal } from './removals.ts';

const LATEST_MAX = 20;
/** Shorter activity is a burst, not a steady stream, ms. */
const STEADY_MIN_MS = 15_000;
/** A stream has stopped after a pause of this many average intervals, but no sooner than `STOPPED_MIN_MS`. */
const STOPPED_INTERVALS = 3;
const STOPPED_MIN_MS = 15_000;
/** The rate is the average of at least this time and this many changes. */
const RATE_MS = 15_000;
const RATE_CHANGES = 10;

export interface GroupContext {
  /** Start of the time for which all changes are known. */
  readonly fromMs: number;
  /** Null if the time range has ended. */
  readonly nowMs: number | null;
  readonly gaps: readonly UnwatchedPeriod[];
  /** All lines that count changes without naming the znodes. The filters do not apply to them. */
  readonly folded: readonly ChangeLine[];
  /** The deletes that are counted in the rows of their sessions. */
  readonly removals: readonly Removal[];
}

/** Returns the entry for a group. A single transaction keeps its own entry, which names its client. */
export function groupEntry(group: LineGroup, context: GroupContext): ZnodeEntry | ListedWrite {
  const { path, isBelow, firstAtMs, atMs, lines } = group;
  const first = lines[0] as ChangeLine;
  if (lines.length === 1 && first.write !== undefined) return first.write;
  const total = countsOf(lines, () => 1);
  const op = lines.every((line) => line.op === first.op) ? first.op : null;
  const entry: ZnodeEntry = { kind: 'znode', op, path, isBelow, count: total.all, firstAtMs, atMs };
  const intervalMs = (atMs - firstAtMs) / Math.max(1, total.all - 1);
  const pauseMs = Math.min(STEADY_GAP_MS, Math.max(STOPPED_MIN_MS, STOPPED_INTERVALS * intervalMs));
  if (!isBelow && total.all < RATE_CHANGES) return entry;
  const isSteady = atMs - firstAtMs >= STEADY_MIN_MS && total.all >= RATE_CHANGES;
  const isOngoing = isSteady && context.nowMs !== null && context.nowMs - atMs <= pauseMs;
  const startsMs = [context.fromMs, ...context.gaps.map((gap) => gap.atMs).filter((ms) => ms <= firstAtMs)];
  const rateFromMs = rateStartOf(group, atMs - Math.max(RATE_MS, RATE_CHANGES * intervalMs));
  entry.group = {
    total,
    perSecond: isOngoing ? rateOf(group, rateFromMs) : null,
    mayBeOlder: isSteady && startsMs.some((startMs) => firstAtMs - startMs <= pauseMs),
    isPartial: isPartial(group, total, context) || (total.deleted > 0 && hasRemovals(group, context)),
    latest: latestOf(lines),
    rows: rowsOf(lines),
  };
  if (isOngoing) entry.group.rateOverMs = atMs - rateFromMs;
  if (isOngoing && isPartial({ ...group, firstAtMs: rateFromMs }, total, context))
    entry.group.isRatePartial = true;
  return entry;
}

function countsOf(lines: readonly ChangeLine[], shareOf: (line: ChangeLine) => number): ChangeCounts {
  const counts = { all: 0, created: 0, deleted: 0 };
  for (const line of lines) {
    const { op, count, created, deleted } = line;
    const share = shareOf(line);
    counts.all += share * count;
    counts.created += share * (created ?? (op === 'create' ? count : 0));
    counts.deleted += share * (deleted ?? (op === 'delete' ? count : 0));
  }
  return counts;
}

/** Returns the start of the period for the rate. It includes whole lines, because a line's changes may be uneven. */
function rateStartOf({ lines, firstAtMs }: LineGroup, latestMs: number): number {
  return lines.reduce(
    (fromMs, line) => (line.atMs >= latestMs ? Math.min(fromMs, line.firstAtMs) : fromMs),
    Math.max(firstAtMs, latestMs),
  );
}

function hasRemovals({ path, firstAtMs, atMs }: LineGroup, { removals }: GroupContext): boolean {
  return removals.some(
    (each) =>
      each.atMs >= firstAtMs &&
      each.atMs <= atMs &&
      each.paths.some((removed) => isWithin(removed, path ?? '/')),
  );
}

function rateOf({ lines, atMs }: LineGroup, fromMs: number): ChangeCounts {
  const seconds = (atMs - fromMs) / 1_000;
  return countsOf(lines, (line) => shareWithin(line, fromMs, atMs) / seconds);
}

function isPartial(group: LineGroup, total: ChangeCounts, { gaps, folded }: GroupContext): boolean {
  const { path, isBelow, firstAtMs, atMs } = group;
  if (gaps.some((gap) => gap.fromMs < atMs && gap.atMs > firstAtMs)) return true;
  if (path === null) return false;
  return folded.some((line) => {
    if (line.firstAtMs > atMs || line.atMs < firstAtMs || !mayInclude(line, path)) return false;
    if (line.isChildrenOnly && (isBelow || parentOrNull(path) !== line.path)) return false;
    const other = countsOf([line], () => 1);
    return (
      (hasValues(total) && hasValues(other)) || (total.created + total.deleted > 0 && line.op !== 'setData')
    );
  });
}

function hasValues({ all, created, deleted }: ChangeCounts): boolean {
  return all > created + deleted;
}

function latestOf(lines: readonly ChangeLine[]): ChangeGroup['latest'] {
  return lines
    .flatMap(({ op, path, isBelow, count, atMs }) =>
      isBelow || path === null ? [] : { op, path, count, atMs },
    )
    .sort((a, b) => b.atMs - a.atMs)
    .slice(0, LATEST_MAX);
}

function rowsOf(lines: readonly ChangeLine[]): ChangeGroup['rows'] {
  let from = Number.POSITIVE_INFINITY;
  let to = -1;
  for (const { rows } of lines) {
    if (rows === undefined) continue;
    from = Math.min(from, rows[0]);
    to = Math.max(to, rows[1]);
  }
  return to < 0 ? null : { from: String(from), to: String(to) };
}
