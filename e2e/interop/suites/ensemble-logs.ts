/** Matches the numbers in a log line, which differ between two identical runs. */
const numbers = /0x[0-9a-f]+|\b\d+\b/gi;
const digestMismatch = /digests? .*(mismatch|not match)/i;

/**
 * Counts the errors ("complaints") in the logs of an ensemble's Apache members by kind: lines of level ERROR, exceptions by class and
 * code location, and digest mismatches.
 */
export function tallyComplaints(logs: readonly string[], into: Map<string, number>): void {
  const sent = [...logs.join('\n').matchAll(/send zxid of db as (0x[0-9a-f]+)/g)].map(([, zxid]) => zxid);
  for (const log of logs) {
    const lines = log.split('\n');
    const isFalseAlarm = falseDigestAlarms(sent);
    for (const [index, line] of lines.entries()) {
      const complaint = isFalseAlarm(line) ? undefined : complaintIn(line, lines[index + 1] ?? '');
      if (complaint !== undefined) into.set(complaint, (into.get(complaint) ?? 0) + 1);
    }
  }
}

/**
 * Returns a test for the lines of one log, in order. The snapshot that an Apache leader sends is fuzzy and has no digest
 * (`ZKDatabase.serializeSnapshot`), so its learner reports a mismatch for each replayed transaction that the snapshot
 * already contains. A tree that really differs also mismatches after the sync.
 *
 * @param sent the zxids of the snapshots that Apache leaders have sent
 */
function falseDigestAlarms(sent: readonly (string | undefined)[]): (line: string) => boolean {
  let isSyncing = false;
  let syncedZxid = -1n;
  return (line) => {
    const saved = /Snapshotting: (0x[0-9a-f]+)/.exec(line)?.[1];
    if (isSyncing && saved !== undefined) syncedZxid = BigInt(saved);
    if (saved !== undefined || /Reading configuration|Peer state changed: looking/.test(line))
      isSyncing = false;
    else isSyncing ||= sent.includes(/Getting a snapshot from leader (0x[0-9a-f]+)/.exec(line)?.[1]);
    if (!digestMismatch.test(line)) return false;
    // The summary of repeated mismatches is logged only at the next match.
    const last = /Last value:(\d+)/.exec(line)?.[1];
    return isSyncing || (last !== undefined && BigInt(last) <= syncedZxid);
  };
}

/** Exceptions that a member logs whenever a peer is killed. The code location that throws them depends on timing. */
const ofKills =
  /^(java\.net\.\w+|java\.nio\.channels\.\w+|java\.io\.(IO|EOF)Exception|java\.lang\.Interrupted\w+|EndOfStream\w+|javax\.management\.\w+)$/;

/** Errors that Apache 3.8.0 sometimes logs even in an all-Apache ensemble, because of races at a leader change. */
const knownOfApache: readonly RegExp[] = [
  // After a member changes its role, the old threads may still use a leader, follower or socket field that is null.
  /NullPointerException in org\.apache\.zookeeper\.server\.quorum\./,
  /ERROR .*ZooKeeperCriticalThread - Severe unrecoverable error, from thread : (Sync|(Follower|Observer)RequestProcessor)/,
  /ERROR .*LearnerHandler - (Unexpected exception in LearnerHandler|Exception while sending packets)/,
  /ERROR .*LearnerHandler - Unhandled scenario for peer sid: # fall back to use snapshot/,
  /ERROR .*NIOServerCnxn - Error sending data synchronously/,
  /ERROR .*Learner - (Unexpected exception, retries exceeded|Failed connect to)/,
  // An election connection was closed at once: the other member was killed, or both had connected to each other.
  /ERROR .*QuorumCnxManager - Failed to send last message\. Shutting down thread/,
  // After a leader change, the log thread may still write a transaction of the previous epoch. The member then logs
  // this error at its next start.
  /ERROR .*FileTxnSnapLog - #\(highestZxid\) > #\(next log\)/,
  // A member was killed while it wrote to its log.
  /ERROR .*persistence\.Util - Last transaction was partial/,
];

function complaintIn(line: string, next: string): string | undefined {
  const text = line.replace(/^\[.*?\] (?=(?:ERROR|WARN|INFO) )/, '').replaceAll(numbers, '#');
  if (digestMismatch.test(line)) return `digest: ${text}`;
  if (/^\[.*?\] ERROR /.test(line)) return knownOfApache.some((known) => known.test(text)) ? undefined : text;
  const exception = /^(?:Caused by: )?([\w.]+(?:Exception|Error))\b/.exec(line)?.[1];
  if (exception === undefined || ofKills.test(exception)) return undefined;
  const found = `${exception} in ${/^\s*at ([\w.$/]+)\(/.exec(next)?.[1] ?? ''}`;
  return knownOfApache.some((known) => known.test(found)) ? undefined : found;
}

/** Returns the lines of an Apache log that show how a member left the ensemble. */
export function partings(log: string): string[] {
  const parting = / ERROR |GOODBYE|Exception when following the leader|Shutting down|shutdown Follower/i;
  return log.split('\n').filter((line) => parting.test(line));
}

/** Returns the kinds of logged errors that do not occur in `usual`, the run with only Apache's members. */
export function newComplaints(
  usual: ReadonlyMap<string, number>,
  found: ReadonlyMap<string, number>,
): string[] {
  return [...found.keys()].filter((kind) => !usual.has(kind));
}
