import { LogWalk, logsRead, problemOf } from './log-walk.ts';
import type { Problem } from './problem.ts';
import type { FolderScan, SnapshotScan, TextName } from './scan-types.ts';
import { counterIn, epochIn, namedZxids } from './zxid-order.ts';

/** Apache tries at most this many snapshots. */
const CANDIDATES_MAX = 100;
const USUAL_NAME = /^(log\.[0-9a-f]+|snapshot\.[0-9a-f]+(\.gz|\.snappy)?)$/i;

/** The outcome of a start of Apache ZooKeeper 3.9.6 with default settings. */
export interface ApacheStart {
  readonly starts: boolean;
  /** The zxid that the server has after its start. */
  readonly lastZxid: number;
  /** In the order in which the server meets them. */
  readonly problems: readonly Problem[];
}

/** Source: Apache's FileTxnSnapLog.restore and FileSnap.deserialize. */
export function apacheStart(scan: FolderScan): ApacheStart {
  const { loaded, problems: ofSnapshots } = loadSnapshot(scan);
  // Without a snapshot, read all logs, to report their damage too.
  const from = loaded?.zxid ?? Math.max(0, (scan.logs[0]?.zxid ?? 0) - 1);
  const read = loaded === null ? scan.logs : logsRead(scan.logs, from);
  const walk = new LogWalk(from, namedZxids(scan));
  for (const log of read) walk.read(log, log === read.at(-1));
  const missing = walk.finish();
  const problems = [...settingProblems(scan), ...ofSnapshots, ...walk.problems];
  if (missing !== undefined) {
    const newer = scan.snapshots.find(({ zxid }) => zxid === missing.upTo);
    const skipped = ofSnapshots.find(({ file }) => file === newer?.path);
    const file = scan.logs.find(({ zxid }) => zxid > walk.last)?.path ?? scan.snapshotFolder;
    if (skipped === undefined) problems.push({ kind: 'gap', effect: 'loses', file, byte: null, missing });
    else Object.assign(skipped, { missing, effect: skipped.effect === 'stops' ? 'stops' : 'loses' });
  } else if (loaded !== null && loaded.reach > walk.last && counterIn(loaded.reach) > 0) {
    const ahead = { after: walk.last, upTo: loaded.reach };
    problems.push({ kind: 'snapshot-ahead', effect: 'risks', file: loaded.path, byte: null, missing: ahead });
  }
  problems.push(...epochProblems(scan, walk.last));
  for (const { name, path } of [...(loaded === null ? [] : [loaded]), ...read])
    if (!USUAL_NAME.test(name))
      problems.push({ kind: 'stray-file', effect: 'risks', file: path, byte: null });
  for (const log of scan.logs.filter((each) => !read.includes(each)))
    for (const part of log.parts) if (part.kind !== 'run') problems.push(problemOf(log, part));
  return { starts: problems.every(({ effect }) => effect !== 'stops'), lastZxid: walk.last, problems };
}

function loadSnapshot(scan: FolderScan): { loaded: SnapshotScan | null; problems: Problem[] } {
  const newestFirst = scan.snapshots.toSorted((a, b) => b.zxid - a.zxid);
  const tried = newestFirst.filter(({ isCandidate }) => isCandidate).slice(0, CANDIDATES_MAX);
  const loaded = tried.find(({ flaw }) => flaw === null) ?? null;
  // A folder without logs in which no snapshot even looks complete counts as a new one.
  const isTakenForNew = tried.length === 0 && scan.logs.length === 0;
  const problems = newestFirst.flatMap((snapshot, index): Problem[] => {
    const { flaw, path: file } = snapshot;
    if (flaw === null) return [];
    const isPassed = loaded === null || index < newestFirst.indexOf(loaded);
    const isStop = loaded === null || (flaw.isFatal === true && tried.includes(snapshot));
    const effect = isTakenForNew ? 'loses' : isStop ? 'stops' : 'skips';
    return [{ ...flaw, kind: `snapshot-${flaw.kind}`, file, effect: isPassed ? effect : 'none' }];
  });
  const folder = { file: scan.snapshotFolder, byte: null };
  if (newestFirst.length === 0 && !scan.isLoneLog)
    problems.push(
      isTakenForNew
        ? { kind: 'no-data', effect: 'loses', ...folder }
        : { kind: 'no-snapshot', effect: 'stops', file: scan.logs[0]?.path ?? folder.file, byte: null },
    );
  return { loaded, problems };
}

/** Parses a number as Java's Long.parseLong does: without blanks, and without a byte order mark. */
export function numberIn(line: string): number | null {
  if (!/^[+-]?\d+$/.test(line)) return null;
  return BigInt.asIntN(64, BigInt(line)) === BigInt(line) ? Number(line) : null;
}

function settingProblems({ texts: { myid }, misplaced: [misplaced] }: FolderScan): Problem[] {
  const problems: Problem[] = [];
  if (myid !== undefined && numberIn(myid.line) === null)
    problems.push({ kind: 'myid', effect: 'stops', file: myid.path, byte: 0, found: myid.line });
  if (misplaced !== undefined)
    problems.push({ kind: 'misplaced', effect: 'stops', file: misplaced, byte: null });
  return problems;
}

/** Source: Apache's QuorumPeer.loadDataBase. A standalone server has no epoch files, and so passes. */
function epochProblems({ texts, snapshotFolder }: FolderScan, lastZxid: number): Problem[] {
  const ofZxid = epochIn(lastZxid);
  const epochOf = (name: TextName): number | null => {
    const text = texts[name];
    return text === undefined ? ofZxid : numberIn(text.line);
  };
  const stop = (kind: Problem['kind'], name: TextName, needed?: number): Problem[] => {
    const text = texts[name];
    const place =
      text === undefined
        ? { file: `${snapshotFolder}/${name}`, byte: null }
        : { file: text.path, byte: 0, found: text.line };
    return [{ kind, effect: 'stops', ...place, ...(needed !== undefined && { needed }) }];
  };
  let current = epochOf('currentEpoch');
  if (current === null) return stop('epoch-text', 'currentEpoch');
  if (current < ofZxid) {
    if (texts['currentEpoch.tmp'] === undefined) return stop('epoch-behind', 'currentEpoch', ofZxid);
    current = epochOf('currentEpoch.tmp');
    if (current === null) return stop('epoch-text', 'currentEpoch.tmp');
  }
  const accepted = epochOf('acceptedEpoch');
  if (accepted === null) return stop('epoch-text', 'acceptedEpoch');
  return accepted < current ? stop('accepted-behind', 'acceptedEpoch', current) : [];
}
