import { bytes, count, plural } from '@vivarium/base';
import type { Effect, HeavySession, Problem, ProblemKind, TxnMark } from '@vivarium/host';
import { clock, countOf, hex, type MissingRange, opOf } from './finding-texts.ts';

type Names = readonly string[];

const list = (names: Names): string => new Intl.ListFormat('en').format(names);
const is = (names: Names, one: string, other: string): string =>
  `${list(names)} ${names.length === 1 ? one : other}`;
const missing = (range: MissingRange): string => {
  const number = countOf(range);
  if (number === 1) return `transaction ${hex(range.upTo)}`;
  return `${number === null ? 'the' : count(number)} transactions after ${hex(range.after)}, up to ${hex(range.upTo)}`;
};

/** For each kind of problem: a few words to draw beside the file, and the cause, given the file's name. */
const problems: Record<ProblemKind, readonly [string, (file: string, problem: Problem) => string]> = {
  'log-empty': ['empty', (file) => `${file} is empty`],
  'log-header': ['truncated header', (file) => `${file} has a truncated header`],
  'log-magic': ['corrupt header', (file) => `${file} does not have a valid transaction log header`],
  'log-torn': ['incomplete record', (file) => `${file} has an incomplete record`],
  'log-hole': ['zeros in place of a record', (file) => `${file} has zeros in place of a record`],
  'log-length': ['corrupt record', (file) => `a record in ${file} has an invalid length`],
  'log-checksum': ['checksum mismatch', (file) => `a record in ${file} has a checksum mismatch`],
  'log-oversized': [
    'oversized record',
    (file, { length = 0 }) => `${file} contains a ${bytes(length)} transaction, which exceeds jute.maxbuffer`,
  ],
  'log-short': ['corrupt record', (file) => `a record in ${file} contains only part of a transaction`],
  'log-malformed': ['corrupt record', (file) => `a record in ${file} does not contain a valid transaction`],
  'log-path': ['corrupt record', (file) => `a transaction in ${file} has an invalid path`],
  'snapshot-unfinished': ['incomplete', (file) => `${file} is incomplete`],
  'snapshot-magic': ['corrupt header', (file) => `${file} does not have a valid snapshot header`],
  'snapshot-checksum': ['checksum mismatch', (file) => `${file} has a checksum mismatch`],
  'snapshot-malformed': ['corrupt', (file) => `${file} is corrupt`],
  'snapshot-oversized': [
    'oversized znode',
    (file, { length = 0 }) => `${file} contains a ${bytes(length)} znode, which exceeds jute.maxbuffer`,
  ],
  gap: ['follows a gap', (file) => `transactions are missing before ${file}`],
  order: ['repeated zxids', (file) => `${file} repeats earlier zxids`],
  'no-snapshot': ['no snapshot', (file) => `there is no snapshot to replay ${file} onto`],
  'no-data': ['no data', (file) => `${file} has neither a snapshot nor a log`],
  'snapshot-ahead': ['ahead of the logs', (file) => `${file} contains changes that are not in any log`],
  'stray-file': ['not written by ZooKeeper', (file) => `ZooKeeper mistakes ${file} for one of its own files`],
  misplaced: [
    'in the wrong directory',
    (file) => `${file} is in the wrong directory (dataDir vs. dataLogDir)`,
  ],
  myid: ['not a number', (file) => `${file} does not contain a valid number`],
  'epoch-text': ['not a number', (file) => `${file} does not contain a valid number`],
  'epoch-behind': [
    'epoch too old',
    (file, { found, needed }) => `${file} contains ${found}, but the last zxid is from epoch ${needed}`,
  ],
  'accepted-behind': [
    'epoch too old',
    (file, { found, needed }) =>
      `${file} ${found === undefined ? 'is missing' : `contains ${found}`}, but currentEpoch is ${needed}`,
  ],
};

/** `stopsLater`: only releases after 3.4 do not start. */
type Outcome = Effect | 'stopsLater';

const leads: Record<Outcome, (copy: string) => string> = {
  stopsLater: (copy) => `${copy} cannot start on ZooKeeper 3.9:`,
  stops: (copy) => `${copy} cannot start:`,
  loses: (copy) => `${copy} can start but will lose data:`,
  drops: (copy) => `${copy} will drop its incomplete last record:`,
  skips: (copy) => `${copy} will start from an older snapshot:`,
  risks: (copy) => `${copy} can start, but its tree may be incorrect:`,
  none: (copy) => `${copy} has corrupt data that does not affect startup:`,
};

const consequences: Record<Outcome, string> = {
  stopsLater:
    'ZooKeeper 3.9 will exit on startup. ZooKeeper 3.4 will start and silently lose the missing data.',
  stops: 'ZooKeeper will exit on startup.',
  loses: 'ZooKeeper will start without an error and serve a tree that is missing these transactions.',
  drops:
    'This is normal after a crash, and the write was never acknowledged. However, if the file was truncated later, the end of the log has been lost.',
  skips: 'Startup will take longer because more transactions must be replayed. No data is lost.',
  risks: 'ZooKeeper will start, but its tree may be in a state that never existed.',
  none: 'ZooKeeper does not need this part of the file to start.',
};

export const en = {
  problems,
  leads,
  consequences,
  sentence: (lead: string, rest: string) => `${lead} ${rest}`,
  stop: '.',
  emptyTree: 'ZooKeeper will start with an empty tree and report no error.',
  standalone: 'An ensemble member will exit on startup. A standalone server ignores this file.',
  heavy: {
    lead: (copy: string) => `${copy} will fail after its next startup:`,
    rest: ({ ephemerals }: HeavySession) =>
      `a session has ${count(ephemerals)} ephemeral znodes, too many to delete in one transaction`,
    consequence: 'When the session expires, the leader will log a transaction that no member can read.',
    example: 'Example znode',
  },
  digest: {
    rest: (file: string) => `it does not match the digest in ${file}`,
    consequence:
      'Transactions may be missing at the end of an epoch, or the files may come from two different members. ZooKeeper logs a digest mismatch but takes no action, and the mismatch may be a false alarm.',
  },
  differs: {
    lead: (copy: string, other: string) => `${copy} and ${other} disagree:`,
    rest: (zxid: number) => `their trees differ at ${hex(zxid)}`,
    consequence: 'Clients get different results from different members, and syncing will not correct this.',
  },
  forked: {
    lead: (copy: string, other: string) => `${copy} and ${other} may have different histories:`,
    rest: (copy: string, zxid: number) =>
      `the transactions on ${copy} after ${hex(zxid)} are missing from the other copy`,
    consequence:
      'The member will discard these transactions when it joins. This is harmless only if they were never acknowledged, for example after a leader crash.',
  },
  refusal: {
    lead: (copy: string) => `Vivarium’s server cannot start from ${copy}:`,
    also: (names: Names) => `Unlike Apache ZooKeeper, Vivarium’s server cannot start from ${list(names)}.`,
    consequence:
      'Apache ZooKeeper can start from these files. Vivarium’s server needs another member’s data, a backup, or a copy made by "vivarium repair".',
  },
  setAside: {
    lead: (copy: string) => `${copy} may be missing transactions that were set aside during startup:`,
    leadPassed: (copy: string) => `${copy} has caught up since transactions were set aside during startup:`,
    rest: (file: string, records: number) =>
      `${file} contains ${plural(records, 'complete transaction', 'complete transactions')}`,
    consequence:
      'These transactions came after a corrupt part of a log. If the corruption was caused by a power failure, they were never acknowledged; if it was caused by a disk failure, they may have been. Delete the file when you no longer need them.',
    consequencePassed: 'A leader has since resent these transactions, so you can delete the file.',
  },
  rows: {
    file: 'File',
    place: 'Location',
    byte: (byte: number) => `at byte ${count(byte)}`,
    written: (written: number, length: number) =>
      `: ${count(written)} of ${count(length)} bytes were written`,
    size: 'Size',
    sizes: (size: number, limit: number) => `${count(size)} bytes; ZooKeeper reads at most ${count(limit)}`,
    content: 'Content',
    record: 'Transaction',
    previous: 'Last complete record',
    txn: (txn: TxnMark) => `${hex(txn.zxid)}, ${opOf(txn)} at ${clock(txn.timeMs)}`,
    missing: 'Missing',
    range: missing,
    why: 'ZooKeeper error',
  },
  labels: {
    newest: 'Newest copy',
    intact: 'Can start',
    lossy: 'Loses data',
    broken: 'Cannot start',
    log: 'Single log',
  },
  headline: {
    one: (copy: string) => `${copy} can start.`,
    all: (copies: number) => `${copies === 2 ? 'Both' : `All ${copies}`} copies can start.`,
    last: (zxid: number) => `Its last zxid is ${hex(zxid)}.`,
    newest: (copy: string) => `${copy} is the newest.`,
    equal: (zxid: number) => `They all end at ${hex(zxid)}.`,
    broken: (names: Names) => `${list(names)} cannot start:`,
    at: (copy: string, rest: string) => `on ${copy}, ${rest}`,
    log: (copy: string) => `${copy} is a single log.`,
    logRest: 'A member cannot start from a log alone.',
    logLead: (copy: string) => `${copy} is corrupt:`,
  },
  coverage: 'every record was read',
  checks: {
    snapshots: 'Snapshots are loadable',
    logs: 'Logs are complete',
    checksums: 'Checksums of complete records',
    gaps: 'Gaps in zxids',
    sizes: 'Records are within jute.maxbuffer',
    epochs: 'Epoch files match the last zxid',
    digest: 'Tree matches its digest',
    same: (copy: string) => `Tree matches ${copy}`,
    of: (good: number, all: number) => `${count(good)} of ${count(all)}`,
    match: 'match',
    wrong: (number: number) => `${count(number)} invalid`,
    none: 'none',
    yes: 'yes',
    no: 'no',
    epoch: (epoch: string) => `epoch ${epoch}`,
    noFiles: 'no such files',
    noDigest: 'no digest to check',
    noTree: 'no tree',
    noOverlap: 'no zxid in common',
    sameAt: (zxid: number) => `same at ${hex(zxid)}`,
    differsAt: (zxid: number) => `differs at ${hex(zxid)}`,
  },
  loss: {
    none: 'no transactions are lost',
    acknowledged: 'no acknowledged transactions are lost',
    compared: 'compare the copies to see what would be lost',
    session: 'only one session’s ephemeral znodes are removed',
    after: (zxid: number) => `transactions after ${hex(zxid)} are lost`,
    unknown: 'the extent of data loss is unknown',
  },
  advice: {
    nothing: 'No repair is needed.',
    nothingWhy:
      'ZooKeeper can start from these files. If it fails to start, check its log for another cause, such as a full disk or directory permissions.',
    doubt: 'Check the tree before starting ZooKeeper.',
    doubtWhy:
      'ZooKeeper can start from these files, but its tree may differ from the one it had before. Use a copy from another member if possible.',
    setAside: 'Check whether you need the transactions that were set aside.',
    setAsideWhy:
      'ZooKeeper can start from these files but does not read the set-aside file. An ensemble member recovers only the transactions that its leader has.',
    whole: 'Open the entire data directory.',
    wholeWhy: 'Whether a member can start also depends on its snapshots and other logs.',
    settings: (names: Names) => `Correct the files on ${list(names)}.`,
    settingsWhy: 'The data is intact.',
    limit: 'Increase jute.maxbuffer.',
    limitWhy:
      'The data is intact but exceeds the default limit. If your servers already have a higher limit, pass it with --jute-maxbuffer.',
    sync: (names: Names) => `${is(names, 'needs', 'need')} a copy of the other members’ data.`,
    syncWhy: (fit: Names) => `${is(fit, 'is', 'are')} intact and can form a quorum.`,
    syncIfWhy:
      'This works only if the other members are serving requests. Their data directories were not opened.',
    seed: (copy: string) => `All members need the tree from ${copy}.`,
    seedWhy: (copy: string) =>
      `${copy} is intact and has the newest data, but there are not enough intact members for a quorum.`,
    repair: (copy: string) => `A repaired copy of ${copy} is needed.`,
    repairWhy: (copy: string) =>
      `None of the intact copies contains everything that can still be read from ${copy}.`,
    sessionWhy: (size: number) =>
      `To prevent the ensemble from failing again, the repair closes the session that has too many ephemeral znodes. To avoid changing any files, set -Djute.maxbuffer=${size} permanently on every member instead.`,
    restore: 'A backup is needed.',
    restoreWhy:
      'A tree cannot be built from these files: no snapshot can be loaded, and the logs do not go back to the first transaction.',
    choose: 'Decide which tree is correct.',
    forkedWhy:
      'The copies have different histories, and some acknowledged writes may exist only on a minority of members.',
    chooseWhy: 'The copies differ at the same zxid, and the files do not show which one is wrong.',
    lastResort: (copy: string) =>
      `Create a repaired copy of ${copy} only if no other copy can run. The plan lists what will be lost.`,
    advised: 'Before anything is written, the plan lists what will be lost.',
  },
  steps: {
    unopened:
      'A member whose files were not opened may have newer data, so use "vivarium repair" only if that member’s disk is lost. Open the data directories of all members together, with one argument per member:',
    history:
      'Do not start a member from these files if another member has lost its data in the meantime. To check that their histories match, open the data directories of all members together:',
    forked: (copy: string, zxid: number) =>
      `Do not start ${copy} yet: it has transactions after ${hex(zxid)} that are not in the newest copy. If another member has lost its files, these may be acknowledged writes, and starting this member would discard them.`,
    twoTrees: (names: Names) =>
      `Do not start ${list(names)} from these files, and do not delete the files. The copies differ, and if the majority of members lost their disks, the majority is wrong.`,
    open: 'Open the directory that contains this log.',
    stray: (copy: string, file: string) => `On ${copy}, ${file} does not belong in version-2.`,
    look: 'Review the data on the Tree page and compare it with what your applications expect.',
    room: (names: Names, size: number) =>
      `On ${list(names)}, check that the dataDir disk has at least ${bytes(size)} free.`,
    repair:
      'This command lists the transactions that a new data directory would be missing. Run it without --dry-run to create the directory.',
    salvage: (file: string) =>
      `This command builds a tree that includes the transactions after the corrupt part of ${file}. Run it without --dry-run to create a new directory, which you can open and compare with the live tree.`,
    client:
      'Change the application to spread its ephemeral znodes across multiple sessions or use shorter paths. Otherwise, this will happen again.',
    myid: (copy: string) =>
      `On ${copy}, set myid to the member’s server number from zoo.cfg, using digits only.`,
    misplaced: (copy: string) =>
      `On ${copy}, the log files belong in dataLogDir/version-2 and the snapshots in dataDir/version-2.`,
    newest: (copy: string) =>
      `Open the data directories of all members together. If one is newer than ${copy}, use that one instead.`,
    sameEnsemble: 'Check that all of these directories belong to the same ensemble.',
    limit: (size: number) =>
      `Every member needs -Djute.maxbuffer=${size} or higher. If one already has a higher limit, pass that value with --jute-maxbuffer when you open the files.`,
    side: (copy: string, znodes: number, zxid: number) => `${copy}: znodes ${znodes}, zxid ${hex(zxid)}.`,
    choose: (sides: Names) =>
      `${sides.join(' ')} Compare the trees on the Tree page and choose which one to keep. Two trees cannot be merged.`,
  },
  repair: {
    summary: (zxid: number, lost: number, isMore: boolean) =>
      `The copy contains the tree at ${hex(zxid)}. ${
        lost > 0
          ? `${plural(lost, 'readable transaction is', 'readable transactions are')} lost${isMore ? ', along with others that cannot be read' : ''}.`
          : isMore
            ? 'Only unreadable transactions are lost.'
            : 'No transactions are lost.'
      }`,
    built: (snapshot: string | null) =>
      `It is a single snapshot built from ${snapshot === null ? 'the logs alone' : `${snapshot} and the logs after it`}. Earlier history remains in the original.`,
    epochs: (current: number, accepted: number) =>
      `currentEpoch is ${current}, and acceptedEpoch is ${accepted}.`,
    raised: (zxid: number) =>
      `Its zxid is raised to ${hex(zxid)} so that no client or member mistakes it for the old history.`,
    ended: ({ ephemerals, path }: HeavySession) =>
      `One session is closed and its ${count(ephemerals)} ephemeral znodes, such as ${path}, are removed, because its expiration would take down the ensemble again.`,
    folded: (zxid: number) =>
      `The changes from oversized transaction ${hex(zxid)} are kept, because a snapshot does not need to store that record.`,
    inexact:
      'The tree may not be exact: it contains parts of lost transactions or does not match its digest.',
    damaged: (file: string, byte: number) => `The record at byte ${count(byte)} of ${file} cannot be read.`,
    missing: (range: MissingRange) => `No file contains ${missing(range)}.`,
    more: (number: number) => `${plural(number, 'more section')} cannot be read.`,
    afterBreak: 'follows a corrupt or missing transaction',
    leftOut: 'oversized, skipped',
    setAside: 'set aside during startup',
    failedTxn: 'depends on a missing transaction',
    salvaged: (number: number) =>
      `It includes ${plural(number, 'transaction', 'transactions')} from after the corrupt section, so the tree may be in a state that never existed.`,
    skipped: (log: string, records: number) =>
      `Like Apache ZooKeeper, the repair skips the corrupt end of ${log} and continues with the later logs.${records === 0 ? '' : ` The ${plural(records, 'complete transaction', 'complete transactions')} from the skipped section can be found in a set-aside-… file in the copy.`}`,
    unconfirmed:
      'The tree may not be exact: there is no digest to confirm that the skipped transactions had no effect.',
    orphan: (path: string) =>
      `The ephemeral znode ${path} is omitted because the transaction that created its session is missing.`,
    salvageable: (file: string) =>
      `To keep the transactions after the corrupt section, add --salvage ${file} to "vivarium repair".`,
    notSalvageable: (file: string, others: Names) =>
      `${file} is not one of this member’s logs or set-aside files. ${others.length === 0 ? 'No file has transactions after a corrupt section.' : `You can salvage ${list(others)}.`}`,
    noEarlierTree: (file: string) =>
      `There is no snapshot from before the corruption in ${file}. Add an older snapshot and its logs, or list the transactions with "vivarium log print".`,
    noTree:
      'A tree cannot be built from these files: no snapshot can be loaded, and the logs do not go back to the first transaction. Use another member’s files or a backup.',
    notOversized: (zxid: string, others: Names) =>
      `${zxid} is not an oversized transaction, and omitting any other kind could corrupt the tree. ${others.length === 0 ? 'These files have no oversized transactions.' : `Oversized: ${list(others)}.`}`,
    tooLarge: (path: string, size: number) =>
      `${path} is ${count(size)} bytes, which is too large for ZooKeeper to load. Use --without to omit the transaction that wrote it, or raise the limit both on the servers and with --jute-maxbuffer.`,
    exists: (to: string) =>
      `${to} already exists, and a repair never overwrites files. Specify a new directory.`,
    inside: (to: string) =>
      `${to} is inside the source files, which are never modified. Specify a directory elsewhere.`,
    failed: (to: string, cause: string) =>
      `Could not write ${to}: ${cause}. Free up space or specify another directory.`,
  },
  unreadable: (cause: string) =>
    `The files could not be read: ${cause}. If the member is running, copy its data directory and open the copy.`,
};

export type FileTexts = typeof en;
