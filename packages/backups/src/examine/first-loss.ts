import { stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import {
  apacheStart,
  chainsOf,
  type Problem,
  type ScannedFile,
  scanFolder,
  usableChains,
  WITHOUT_LIMIT,
} from '@vivarium/host';
import type { HistoryFiles, StoredFile } from '@vivarium/observe';
import { en } from './en.ts';
import { countOf } from './finding-texts.ts';
import { hidesLater } from './standing.ts';

/** The first place at which a member's files lack transactions. */
export interface Loss {
  /** The last transaction before it. */
  readonly lastGood: number;
  /** Names the file and the damage, in the words of `vivarium open`. */
  readonly cause: string;
  /** Number of transactions that are known to follow; null if there are some that cannot be counted. */
  readonly count: number | null;
  /** True for an incomplete last record, which was never acknowledged. */
  readonly isTorn: boolean;
  /** True if `vivarium repair` skips the damage, and so reaches a later tree. */
  readonly isSkippable?: boolean;
}

/**
 * Examines the files that lead from a snapshot to `until`, as `vivarium open` and `vivarium repair` do. Returns null if
 * they lack nothing.
 * @param from the snapshot; null to begin with the first log
 */
export async function firstLoss(
  files: HistoryFiles,
  from: StoredFile | null,
  until: number,
  signal: AbortSignal,
): Promise<Loss | null> {
  const fromZxid = from?.zxid ?? 0;
  const firstLog = Math.max(
    0,
    files.logs.findLastIndex(({ zxid }) => zxid <= fromZxid),
  );
  // The log after `until` is not needed, but its name can reveal a gap before it.
  const endLog = files.logs.findIndex(({ zxid }) => zxid > until) + 1 || undefined;
  const listed = {
    snapshotFolder: dirname(from?.path ?? files.logs[0]?.path ?? ''),
    snapshots: await sized(files.snapshots.filter(({ zxid }) => zxid >= fromZxid && zxid <= until)),
    logs: await sized(files.logs.slice(firstLog, endLog)),
    ...{ misplaced: [], texts: {}, isLoneLog: false },
  };
  // A restore writes a snapshot, so no record is too large for it.
  const options = { ...WITHOUT_LIMIT, onRead: () => signal.throwIfAborted() };
  const scan = await scanFolder(listed, options);
  const lastGood = chainsOf(scan)[0]?.last ?? fromZxid;
  if (lastGood >= until) return null;
  const { problems, lastZxid } = apacheStart(scan);
  const hiding = problems.filter((problem) => isCause(problem, lastGood));
  const cause = hiding.find(({ effect }) => effect !== 'drops') ?? hiding[0];
  if (cause === undefined) return null;
  const upTo = Math.max(lastZxid, ...hiding.map(({ missing }) => missing?.upTo ?? 0));
  const [repaired] = await usableChains(scan, options);
  return {
    lastGood,
    cause: en.problems[cause.kind][1](basename(cause.file), cause),
    count: upTo > lastGood ? countOf({ after: lastGood, upTo }) : null,
    isTorn: cause.effect === 'drops' && lastZxid <= lastGood,
    isSkippable: repaired !== undefined && repaired.last > lastGood,
  };
}

function isCause(problem: Problem, lastGood: number): boolean {
  const { kind, effect, previous } = problem;
  // Damage before the first record of a log has no previous transaction to be placed by.
  const isUnplaced = previous === null && effect !== 'none' && kind !== 'log-empty' && kind !== 'log-header';
  return isUnplaced || hidesLater(problem, lastGood);
}

function sized(files: readonly StoredFile[]): Promise<ScannedFile[]> {
  return Promise.all(
    files.map(async ({ name, path, zxid }) => ({ name, path, zxid, bytes: (await stat(path)).size })),
  );
}
