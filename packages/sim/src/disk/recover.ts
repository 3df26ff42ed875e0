import {
  DataTree,
  LogError,
  type LogFileEnd,
  logsAfter,
  type NamedFile,
  planRecovery,
  REPLACEMENT_NAME,
  type RecoveredState,
  Replay,
  type SnapshotContent,
  SnapshotError,
  SnapshotReader,
  TxnLogReader,
  unfinishedCut,
  zxidOfEntry,
} from '@vivarium/engine';
import { type SessionId, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import type { SimDirectory } from './sim-directory.ts';

const CHUNK_BYTES = 64 * 1024;

/** State that the engine recovered from a data directory. */
export interface RecoveredDisk extends RecoveredState {
  readonly sessions: Map<SessionId, number>;
  /** Zxid of the first transaction that was not replayed because recovery stopped before it; null if none. */
  readonly beyond: Zxid | null;
  readonly snapshot: NamedFile | null;
  /**
   * Zxid to which the log must be truncated before the first write; usually null. It is set if a crash interrupted the
   * replacement of the log by a leader's snapshot (see `Replacement`).
   */
  readonly cutAt: Zxid | null;
  readonly logs: readonly (LogFileEnd & { readonly name: string })[];
}

/**
 * Recovers the state up to the zxid `wanted` without changing the directory. Throws LogError for files from which a
 * server must not start.
 */
export function recover(directory: SimDirectory, wanted = Number.MAX_SAFE_INTEGER as Zxid): RecoveredDisk {
  const names = directory.names();
  const note = directory.find(REPLACEMENT_NAME)?.contents();
  const cutAt = unfinishedCut(names, note === undefined ? null : new TextDecoder().decode(note));
  const until = Math.min(wanted, cutAt ?? wanted) as Zxid;
  const plan = planRecovery(names, names);
  let tree = new DataTree();
  let snapshot: NamedFile | null = null;
  let content: SnapshotContent | null = null;
  const skipped: NamedFile[] = [];
  for (const file of plan.snapshots.filter(({ zxid }) => zxid <= until)) {
    try {
      content = readSnapshot(directory.file(file.name).contents(), tree);
      snapshot = file;
      break;
    } catch (error) {
      if (!(error instanceof SnapshotError)) throw error;
      skipped.push(file);
    }
  }
  if (snapshot === null) tree = new DataTree();
  const sessions = new Map<SessionId, number>();
  for (const { sessionId, timeoutMs } of content?.sessions ?? []) sessions.set(sessionId, timeoutMs);
  const from = snapshot?.zxid ?? ZERO_ZXID;
  tree.lastProcessedZxid = from;
  const replay = new Replay(tree, sessions, snapshot === null ? null : from);
  // The logs must contain the zxid of each unreadable snapshot; otherwise they have a gap (see `Replay.missed`). A
  // snapshot at zxid 0 is exempt, because its tree is known to be empty.
  for (const file of skipped) if (file.zxid > ZERO_ZXID) replay.missed.add(file.zxid);
  const mayReplay = snapshot !== null || skipped.some((file) => file.zxid === ZERO_ZXID);
  const logs: (LogFileEnd & { name: string })[] = [];
  let passedOver: Zxid | null = null;
  for (const { name } of logsAfter(plan.logs, from)) {
    const end = readLog(directory.file(name).contents(), name, (entry, offset) => {
      if (!mayReplay) throw new LogError('noSnapshot', name, offset, 'transactions, but no snapshot');
      if (zxidOfEntry(entry) > until) passedOver ??= zxidOfEntry(entry);
      else replay.accept(entry, name, offset);
    });
    if (passedOver === null) replay.endLog(name, end);
    logs.push({ name, ...end });
  }
  const beyond = skipped.find((file) => replay.missed.has(file.zxid));
  if (beyond !== undefined) throw new LogError('noSnapshot', beyond.name, 0, 'it cannot be read');
  const { lastZxid, replayed, replayedBytes } = replay;
  return { tree, sessions, lastZxid, replayed, replayedBytes, beyond: passedOver, snapshot, cutAt, logs };
}

/** Loads a snapshot into an empty tree. Throws SnapshotError. */
export function readSnapshot(bytes: Uint8Array, tree: DataTree): SnapshotContent {
  const reader = new SnapshotReader(tree);
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) reader.push(bytes.subarray(at, at + CHUNK_BYTES));
  return reader.finish();
}

/** Visits each record of a log file. */
export function readLog(
  bytes: Uint8Array,
  name: string,
  visit: (entry: Uint8Array, offset: number) => void,
): LogFileEnd {
  const reader = new TxnLogReader(name);
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    reader.push(bytes.subarray(at, at + CHUNK_BYTES), visit);
  }
  return reader.finish();
}
