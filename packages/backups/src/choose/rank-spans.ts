import { covers, extended, isAfter, SKEW_MS, type Span } from '../store/spans.ts';
import { isOtherTree } from '../verify/tree-changes.ts';
import type { RestoreMoment } from './restore-point.ts';

/**
 * Returns the extended spans from which a moment could be restored, best first: those that cover it, then those that
 * come closest. Among equals, the later backup has less to replay.
 *
 * @param spans of one ensemble, newest first
 */
export function rankSpans(spans: readonly Span[], wanted: RestoreMoment): Span[] {
  const candidates = extended(spans).filter(({ from }) => !isAfter(from, wanted));
  // A tree that was lost begins again with low zxids, so the time does not say which backup is nearest to a zxid.
  const isByZxid = wanted !== null && !('timeMs' in wanted);
  const reachOf = (span: Span): number => {
    if (wanted !== null && covers(span, wanted)) return Number.MAX_SAFE_INTEGER;
    if (isByZxid) return span.until.zxid;
    // A backup from cron has the time of another clock, which must not put it ahead of later transactions.
    const longer = candidates.find((other) => other.until.zxid > span.until.zxid && contains(other, span));
    return Math.min(span.completeMs, (longer?.completeMs ?? Infinity) - 1);
  };
  return candidates
    .map((span) => ({ span, reach: reachOf(span) }))
    .sort((a, b) => b.reach - a.reach)
    .map(({ span }) => span);
}

/** Whether a span can restore the last tree that was stored with another. */
export function contains(span: Span, { backup, stored }: Span): boolean {
  const { from, until, completeMs } = span;
  if (stored.zxid < from.zxid || stored.zxid > until.zxid || isOtherTree(span.backup, backup)) return false;
  // An earlier zxid at a much later time is that of an ensemble that was set back.
  return stored.zxid === until.zxid || stored.timeMs <= completeMs + SKEW_MS;
}

/** Returns a span in which the wanted zxid belongs to another transaction than in `taken`. */
export function rivalOf(taken: Span, spans: readonly Span[], wanted: RestoreMoment): Span | undefined {
  if (wanted === null || 'timeMs' in wanted) return undefined;
  const zxid = 'zxid' in wanted ? wanted.zxid : wanted.before - 1;
  return spans
    .filter(({ from, stored }) => from.zxid <= zxid && zxid <= stored.zxid)
    .find((span) => repeatsZxids(taken, span) || repeatsZxids(span, taken));
}

/** Whether `later` begins after the end of `earlier` with zxids that were used: the tree was lost, or set back. */
function repeatsZxids({ backup, stored }: Span, later: Span): boolean {
  const { zxid, timeMs } = later.from;
  return isOtherTree(backup, later.backup)
    ? zxid <= stored.zxid && timeMs > stored.timeMs
    : zxid < stored.zxid && timeMs > stored.timeMs + SKEW_MS;
}
