import { isWithin } from '@vivarium/jute';
import { sequenceParentOf } from '../../store/change-levels.ts';
import type { LoggedZnode } from '../../store/event-log.ts';

type Line = Omit<LoggedZnode, 'level'>;

/** Whether all changes of a line are at or below `path`. */
export function isLineWithin(line: Pick<Line, 'path'>, path = '/'): boolean {
  return path === '/' || (line.path !== null && isWithin(line.path, path));
}

/** Whether a line that counts changes above `path`, without their names, can include some at or below it. */
export function mayInclude(line: Line, path: string): boolean {
  if (!line.isBelow || isLineWithin(line, path)) return false;
  if (line.path === null) return true;
  return line.isSequential ? sequenceParentOf(path) === line.path : isWithin(path, line.path);
}

/** Returns the share of a line's changes that fall into a time range, assuming that they are evenly spread. */
export function shareWithin({ firstAtMs, atMs }: Line, fromMs: number, toMs: number): number {
  if (firstAtMs >= fromMs && atMs <= toMs) return 1;
  const overlapMs = Math.min(atMs, toMs) - Math.max(firstAtMs, fromMs);
  return overlapMs <= 0 ? 0 : overlapMs / (atMs - firstAtMs);
}

/** Counts the changes of lines in a time range. The result is an estimate if a line reaches beyond the range. */
export function countWithin(
  lines: readonly Line[],
  fromMs: number,
  toMs: number,
): { readonly count: number; readonly isEstimate: boolean } {
  let count = 0;
  let isEstimate = false;
  for (const line of lines) {
    const share = shareWithin(line, fromMs, toMs);
    count += line.count * share;
    isEstimate ||= share < 1;
  }
  return { count: Math.round(count), isEstimate };
}
