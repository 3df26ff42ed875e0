import { grouped } from '@vivarium/base';
import type { BackupProblem, LocalText } from '@vivarium/contract';
import type { Position } from '@vivarium/observe';
import type { RestoreMoment } from '../choose/restore-point.ts';
import { treeTimeOf } from '../files/manifest.ts';
import { localizeBackup, transactionsLost, transactionsUnlisted } from '../verify/problems.ts';
import type { StoredBackup } from './backup-store.ts';
import { chainOf, type Piece, passes, startOf } from './pieces.ts';
import { isDamagedRecord } from './records.ts';

/** Age from which a copy of the transactions counts as late, ms. */
export const LATE_MS = 120_000;
/** Clocks of two machines may differ by so much, ms. */
export const SKEW_MS = 300_000;

/** The moments that a backup and its transactions can restore. Commands and pages ask nothing else about that. */
export interface Span {
  readonly backup: StoredBackup;
  /** Public keys of age, of which one secret key is needed; empty if it is not encrypted. */
  readonly recipients: readonly string[];
  readonly from: Position;
  /** The usable pieces that follow the backup without a gap. */
  readonly pieces: readonly Piece[];
  /** The last transaction that can be restored. */
  readonly until: Position;
  /** No write up to this time is missing. On a quiet ensemble, it is long after `until`. */
  readonly completeMs: number;
  /** How far the span once reached, by its records and the names of its pieces. */
  readonly stored: Position;
  /** Set if stored transactions cannot be restored, or cannot be listed. */
  readonly problem: BackupProblem | null;
}

/** Why pieces cannot be used, by their checksum. */
export type PieceFaults = ReadonlyMap<string, LocalText>;

/**
 * Returns the span of each backup, in the same order.
 *
 * @param listed the result of `listPieces`. List the backups first, or their records may be ahead of the pieces.
 * @param faults default: the damage that the place remembers
 */
export function spansOf(
  backups: readonly StoredBackup[],
  listed: readonly Piece[] | Error,
  faults: PieceFaults = rememberedFaults(backups),
): Span[] {
  if (listed instanceof Error)
    return backups.map((backup) => ({
      ...spanOf({ ...backup, records: [] }),
      backup,
      problem: startOf(backup) === null ? null : transactionsUnlisted(listed),
    }));
  const byBackup = grouped(listed, ({ id }) => id);
  return backups.map((backup) => spanOf(backup, byBackup.get(backup.manifest.id), faults));
}

/** Returns the span of one backup. `own` are the pieces that are stored with it. */
export function spanOf(
  backup: StoredBackup,
  own: readonly Piece[] = [],
  faults: PieceFaults = rememberedFaults([backup]),
): Span {
  const { manifest, records = [] } = backup;
  const start = startOf(backup);
  const from = { zxid: Number(manifest.zxid), timeMs: treeTimeOf(manifest) };
  const usable = own.filter(({ sha256 }) => !faults.has(sha256));
  const pieces = start === null ? [] : chainOf(start, usable);
  const until = pieces.at(-1)?.last ?? start ?? from;
  const fulfilled = records.filter(({ zxid }) => zxid <= until.zxid).reduce(further, from);
  // Another transaction may have followed within the millisecond of the last one.
  const completeMs = Math.max(fulfilled.timeMs, until.timeMs - 1);
  const stored = [...records, ...own.map(({ last }) => last)].reduce(further, from);
  const next = own.find(({ after, last }) => after <= until.zxid && until.zxid < last.zxid);
  const isLost = stored.zxid > until.zxid;
  const cause =
    (next && faults.get(next.sha256)) ?? localizeBackup((t) => (isLost ? t.pieceMissing : t.recordDamaged));
  const problem = isLost || records.some(isDamagedRecord) ? transactionsLost(until.zxid, cause) : null;
  const recipients = manifest.encryption?.recipients ?? [];
  return { backup, recipients, from, pieces, until, completeMs, stored, problem };
}

/** Whether the transactions of a span lead to the tree of another backup, so that those of that one continue them. */
export function leadsTo({ backup, until }: Pick<Span, 'backup' | 'until'>, next: Span): boolean {
  const [start, goal] = [startOf(backup), startOf(next.backup)];
  return start !== null && goal !== null && passes(start, until, goal);
}

/** Extends each span of one ensemble by those that it leads to, whose snapshots are then not needed. */
export function extended(spans: readonly Span[]): Span[] {
  const inOrder = spans.toSorted((a, b) => a.from.zxid - b.from.zxid);
  return spans.map((span) => {
    const pieces = [...span.pieces];
    let { until, completeMs, stored, problem } = span;
    for (const next of inOrder) {
      if (next === span || !leadsTo({ backup: span.backup, until }, next)) continue;
      for (const piece of next.pieces) if (piece.last.zxid > until.zxid) pieces.push(piece);
      if (next.until.zxid >= until.zxid) until = next.until;
      completeMs = Math.max(completeMs, next.completeMs);
      stored = further(stored, next.stored);
      problem = stored.zxid > until.zxid ? (next.problem ?? problem) : null;
    }
    return { ...span, pieces, until, completeMs, stored, problem };
  });
}

export function isAfter({ zxid, timeMs }: Position, wanted: RestoreMoment): boolean {
  if (wanted === null) return false;
  if ('timeMs' in wanted) return timeMs > wanted.timeMs;
  return 'zxid' in wanted ? zxid > wanted.zxid : zxid >= wanted.before;
}

/** Whether a span gives exactly the tree of a moment. A backup that was read while the tree changed has no moment. */
export function covers(
  { backup, from, until, completeMs }: Span,
  wanted: NonNullable<RestoreMoment>,
): boolean {
  const { isExact, loaded } = backup.manifest;
  if (isAfter(from, wanted) || (!isExact && Number(loaded?.highestZxid) > from.zxid)) return false;
  if ('timeMs' in wanted) return wanted.timeMs <= completeMs;
  return until.zxid >= ('zxid' in wanted ? wanted.zxid : wanted.before - 1);
}

/** Whether transactions that were stored are known to be missing or damaged. */
export function hasLoss({ stored, until }: Span): boolean {
  return stored.zxid > until.zxid;
}

/** Returns the span that transactions were last copied to. @param spans of one ensemble, newest first */
export function lastCopied(spans: readonly Span[]): Span | undefined {
  return spans.find(({ backup }) => (backup.records?.length ?? 0) > 0);
}

function further(a: Position, b: Position): Position {
  return { zxid: Math.max(a.zxid, b.zxid), timeMs: Math.max(a.timeMs, b.timeMs) };
}

function rememberedFaults(backups: readonly StoredBackup[]): PieceFaults {
  const damaged = backups.flatMap(({ damagedPieces = [] }) => damagedPieces);
  return new Map(damaged.map((sha256) => [sha256, localizeBackup((t) => t.pieceChanged)]));
}
