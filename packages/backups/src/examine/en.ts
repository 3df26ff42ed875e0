import { bytes, count, plural } from '@vivarium/base';
import type { Effect, HeavySession, Problem, ProblemKind, TxnMark } from '@vivarium/host';
import { clock, countOf, hex, type MissingRange, opOf } from './finding-texts.ts';

type Names = readonly string[];

const LIST = new Intl.ListFormat('en-GB');
const list = (names: Names): string => LIST.format(names);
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
  'log-header': ['ends inside its header', (file) => `${file} ends inside its header`],
  'log-magic': ['damaged header', (file) => `${file} does not begin like a transaction log`],
  'log-torn': ['incomplete record', (file) => `${file} has an incomplete record`],
  'log-hole': ['zeros in place of a record', (file) => `${file} has zeros in place of a record`],
  'log-length': ['damaged record', (file) => `a record in ${file} has an impossible length`],
  'log-checksum': ['wrong checksum', (file) => `a record in ${file} has a wrong checksum`],
  'log-oversized': [
    'oversized record',
    (file, { length = 0 }) =>
      `${file} has a transaction of ${bytes(length)}, more than jute.maxbuffer allows`,
  ],
  'log-short': ['damaged record', (file) => `a record in ${file} holds only part of a transaction`],
  'log-malformed': ['damaged record', (file) => `a record in ${file} holds no transaction`],
  'log-path': ['damaged record', (file) => `a transaction in ${file} has an impossible path`],
  'snapshot-unfinished': ['incomplete', (file) => `${file} is incomplete`],
  'snapshot-magic': ['damaged header', (file) => `${file} does not begin like a snapshot`],
  'snapshot-checksum': ['wrong checksum', (file) => `${file} has a wrong checksum`],
  'snapshot-malformed': ['damaged', (file) => `${file} is damaged`],
  'snapshot-oversized': [
    'oversized znode',
    (file, { length = 0 }) => `${file} has a znode of ${bytes(length)}, more than jute.maxbuffer allows`,
  ],
  gap: ['follows a gap', (file) => `transactions are missing before ${file}`],
  order: ['zxids repeat', (file) => `${file} repeats earlier zxids`],
  'no-snapshot': ['no snapshot', (file) => `there is no snapshot to replay ${file} onto`],
  'no-data': ['no data', (file) => `${file} has neither a snapshot nor a log`],
  'snapshot-ahead': ['ahead of the logs', (file) => `${file} contains changes that no log has`],
  'stray-file': ['not written by ZooKeeper', (file) => `ZooKeeper reads ${file} like one of its own files`],
  misplaced: ['in the wrong folder', (file) => `${file} is in the wrong one of dataDir and dataLogDir`],
  myid: ['no number', (file) => `${file} holds no plain number`],
  'epoch-text': ['no number', (file) => `${file} holds no plain number`],
  'epoch-behind': [
    'epoch too old',
    (file, { found, needed }) => `${file} says ${found}, but the last zxid is of epoch ${needed}`,
  ],
  'accepted-behind': [
    'epoch too old',
    (file, { found, needed }) =>
      `${file} ${found === undefined ? 'is missing' : `says ${found}`}, but currentEpoch is ${needed}`,
  ],
};

/** `stopsLater`: only releases after 3.4 do not start. */
type Outcome = Effect | 'stopsLater';

const leads: Record<Outcome, (copy: string) => string> = {
  stopsLater: (copy) => `${copy} cannot start on ZooKeeper 3.9:`,
  stops: (copy) => `${copy} cannot start:`,
  loses: (copy) => `${copy} starts, but loses data:`,
  drops: (copy) => `${copy} will drop its last, incomplete record:`,
  skips: (copy) => `${copy} starts from an older snapshot:`,
  risks: (copy) => `${copy} starts, but its tree may be wrong:`,
  none: (copy) => `${copy} has damage that does not affect its start:`,
};

const consequences: Record<Outcome, string> = {
  stopsLater: 'ZooKeeper 3.9 exits at its start. 3.4 starts, and loses what is missing without an error.',
  stops: 'ZooKeeper exits at its start.',
  loses: 'ZooKeeper starts without an error, and serves a tree that lacks these transactions.',
  drops:
    'Usual after a crash, and the write was not acknowledged. If the file was cut later, its end is lost.',
  skips: 'The start takes longer, because more of the logs is replayed. Nothing is lost.',
  risks: 'ZooKeeper starts, but its tree may be one that never existed.',
  none: 'ZooKeeper does not need this part of the file to start.',
};

export const en = {
  problems,
  leads,
  consequences,
  sentence: (lead: string, rest: string) => `${lead} ${rest}`,
  stop: '.',
  emptyTree: 'ZooKeeper starts without an error, with an empty tree.',
  standalone: 'A member of an ensemble exits at its start. A standalone server ignores this file.',
  heavy: {
    lead: (copy: string) => `${copy} will fail after its next start:`,
    rest: ({ ephemerals }: HeavySession) =>
      `a session has ${count(ephemerals)} ephemeral znodes, too many to end in one transaction`,
    consequence: 'When the session expires, the leader logs a transaction that no member can read.',
    example: 'One of its znodes',
  },
  digest: {
    rest: (file: string) => `it does not match the digest in ${file}`,
    consequence:
      'Transactions may be missing at the end of an epoch, or the files may be of two members. ZooKeeper only logs a digest mismatch, which can also be a false alarm.',
  },
  differs: {
    lead: (copy: string, other: string) => `${copy} and ${other} disagree:`,
    rest: (zxid: number) => `their trees differ at ${hex(zxid)}`,
    consequence: 'Clients get different answers from different members, and no sync corrects that.',
  },
  forked: {
    lead: (copy: string, other: string) => `${copy} and ${other} may have different histories:`,
    rest: (copy: string, zxid: number) =>
      `the transactions of ${copy} after ${hex(zxid)} are missing from the other`,
    consequence:
      'The member drops them when it joins. That is harmless only if they were never acknowledged, as after the crash of a leader.',
  },
  refusal: {
    lead: (copy: string) => `Vivarium's server refuses ${copy}:`,
    also: (names: Names) => `Unlike Apache's server, Vivarium's refuses ${list(names)}.`,
    consequence: `Apache's server starts on these files. Vivarium's needs the data of another member, a backup, or a copy from "vivarium repair".`,
  },
  setAside: {
    lead: (copy: string) => `${copy} may lack transactions that a start has set aside:`,
    leadPassed: (copy: string) => `${copy} has caught up since a start set transactions aside:`,
    rest: (file: string, records: number) =>
      `${file} holds ${plural(records, 'complete transaction', 'complete transactions')}`,
    consequence:
      'They followed damage in a log. After a power cut they were never acknowledged, but after a fault of the disk they may have been. Delete the file when you no longer need them.',
    consequencePassed: 'A leader has sent them again, so you can delete the file.',
  },
  rows: {
    file: 'File',
    place: 'Place',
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
    why: 'Why ZooKeeper stops',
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
    logRest: 'No member starts from a log alone.',
    logLead: (copy: string) => `${copy} is damaged:`,
  },
  coverage: 'every record was read',
  checks: {
    snapshots: 'Snapshots load',
    logs: 'Logs are complete',
    checksums: 'Checksums of complete records',
    gaps: 'Gaps in zxids',
    sizes: 'Records fit jute.maxbuffer',
    epochs: 'Epoch files fit the last zxid',
    digest: 'Tree matches its digest',
    same: (copy: string) => `Tree equals that of ${copy}`,
    of: (good: number, all: number) => `${count(good)} of ${count(all)}`,
    match: 'match',
    wrong: (number: number) => `${count(number)} wrong`,
    none: 'none',
    yes: 'yes',
    no: 'no',
    epoch: (epoch: string) => `epoch ${epoch}`,
    noFiles: 'no such files',
    noDigest: 'no digest to test',
    noTree: 'no tree',
    noOverlap: 'no zxid in common',
    sameAt: (zxid: number) => `same at ${hex(zxid)}`,
    differsAt: (zxid: number) => `differs at ${hex(zxid)}`,
  },
  loss: {
    none: 'no transaction is lost',
    acknowledged: 'no acknowledged transaction is lost',
    compared: 'a comparison shows what would be lost',
    session: 'only the ephemeral znodes of one session are removed',
    after: (zxid: number) => `transactions after ${hex(zxid)} are lost`,
    unknown: 'the loss is unknown',
  },
  advice: {
    nothing: 'Nothing needs repair.',
    nothingWhy:
      'ZooKeeper starts on these files. If it does not, its log names another cause, such as a full disk or the rights on the folder.',
    doubt: 'Check the tree before you start.',
    doubtWhy:
      'ZooKeeper starts on these files, but may not have the tree that it had. Prefer a copy from another member.',
    setAside: 'Check whether you need the transactions that were set aside.',
    setAsideWhy:
      'ZooKeeper starts on these files, but does not read that file. A member of an ensemble gets back only those transactions that its leader has.',
    whole: 'Open the whole data folder.',
    wholeWhy: 'Whether a member starts depends on its snapshots and its other logs too.',
    settings: (names: Names) => `Correct the files of ${list(names)}.`,
    settingsWhy: 'The data are intact.',
    limit: 'Raise jute.maxbuffer.',
    limitWhy:
      'The data are intact, but larger than the default allows. If your servers have a higher limit already, pass it with --jute-maxbuffer.',
    sync: (names: Names) => `${is(names, 'needs', 'need')} a copy of the other members' data.`,
    syncWhy: (fit: Names) => `${is(fit, 'is', 'are')} intact, and enough for a quorum.`,
    syncIfWhy: 'This works only while the other members serve. Their folders were not opened.',
    seed: (copy: string) => `All members need the tree of ${copy}.`,
    seedWhy: (copy: string) =>
      `${copy} is intact and has the newest data, but too few intact members are left for a quorum.`,
    repair: (copy: string) => `A repaired copy of ${copy} is needed.`,
    repairWhy: (copy: string) => `No intact copy has all that can still be read from ${copy}.`,
    sessionWhy: (size: number) =>
      `The repair ends the session whose ephemeral znodes are too many, so the ensemble does not fail again. To change no file instead, every member needs -Djute.maxbuffer=${size} permanently.`,
    restore: 'A backup is needed.',
    restoreWhy:
      'No tree can be built from these files: no snapshot loads, and the logs do not reach back to the first transaction.',
    choose: 'Decide which tree is right.',
    forkedWhy:
      'The histories of the copies differ, and a minority may be alone in having acknowledged writes.',
    chooseWhy: 'The copies differ at the same zxid, and the files do not show which one is wrong.',
    lastResort: (copy: string) =>
      `Only if no other copy can run: repair ${copy} into a copy. The plan lists what is lost.`,
    advised: 'The plan lists what is lost before anything is written.',
  },
  steps: {
    unopened:
      'A member whose files were not opened may have newer data, so use "vivarium repair" only if its disk is lost. Open the folders of all members together, with one argument for each member:',
    history:
      'Do not start a member on these files if another one has lost its data meanwhile. To see whether their histories agree, open the folders of all members together:',
    forked: (copy: string, zxid: number) =>
      `Do not start ${copy} yet: it has transactions after ${hex(zxid)} that the newest copy does not show. If another member has lost its files, they may be acknowledged writes, and a start would drop them.`,
    twoTrees: (names: Names) =>
      `Do not start ${list(names)} on these files, and keep them. The copies differ, and the majority is wrong if it has lost its disks.`,
    open: 'Open the folder that contains this log.',
    stray: (copy: string, file: string) => `On ${copy}, ${file} does not belong in version-2.`,
    look: 'Look at the tree on the Tree page, and compare it with what your applications expect.',
    room: (names: Names, size: number) =>
      `On ${list(names)}, check that the disk of dataDir has room for ${bytes(size)} more.`,
    repair:
      'This lists the transactions that a new data folder would lack. Without --dry-run, it writes that folder.',
    salvage: (file: string) =>
      `This builds the tree with the transactions behind the damage in ${file}. Without --dry-run, it writes a new folder, which you can open and compare with the live tree.`,
    client:
      'Make the application spread its ephemeral znodes over several sessions, or shorten their paths. Otherwise this happens again.',
    myid: (copy: string) => `On ${copy}, myid should hold its number from zoo.cfg, as plain digits.`,
    misplaced: (copy: string) =>
      `On ${copy}, the log files belong in version-2 of dataLogDir, and the snapshots in version-2 of dataDir.`,
    newest: (copy: string) =>
      `Open the folders of all members together. If one is newer than ${copy}, use that one instead.`,
    sameEnsemble: 'Check that all these folders belong to one ensemble.',
    limit: (size: number) =>
      `Every member needs -Djute.maxbuffer=${size} or more. If one has a higher limit already, open the files with that value as --jute-maxbuffer.`,
    side: (copy: string, znodes: number, zxid: number) => `${copy}: znodes ${znodes}, zxid ${hex(zxid)}.`,
    choose: (sides: Names) =>
      `${sides.join(' ')} Compare the trees on the Tree page, and choose the one that stays. Two trees cannot be merged.`,
  },
  repair: {
    summary: (zxid: number, lost: number, isMore: boolean) =>
      `The copy has the tree at ${hex(zxid)}. ${
        lost > 0
          ? `${plural(lost, 'readable transaction is', 'readable transactions are')} lost${isMore ? ', and further ones that cannot be read' : ''}.`
          : isMore
            ? 'Only transactions that cannot be read are lost.'
            : 'No transaction is lost.'
      }`,
    built: (snapshot: string | null) =>
      `It is one snapshot, built from ${snapshot === null ? 'the logs alone' : `${snapshot} and the logs after it`}. Earlier moments stay in the original.`,
    epochs: (current: number, accepted: number) =>
      `currentEpoch is ${current}, and acceptedEpoch is ${accepted}.`,
    raised: (zxid: number) =>
      `Its zxid is raised to ${hex(zxid)}, so that no client or member takes it for the old history.`,
    ended: ({ ephemerals, path }: HeavySession) =>
      `A session is ended, and its ${count(ephemerals)} ephemeral znodes, such as ${path}, are removed. Its expiry would stop the ensemble again.`,
    folded: (zxid: number) =>
      `The oversized transaction ${hex(zxid)} keeps its effect, because a snapshot needs no such record.`,
    inexact:
      'The tree may not be exact: it contains parts of lost transactions, or does not match its digest.',
    damaged: (file: string, byte: number) => `The record at byte ${count(byte)} of ${file} cannot be read.`,
    missing: (range: MissingRange) => `No file has ${missing(range)}.`,
    more: (number: number) => `${plural(number, 'further part')} cannot be read.`,
    afterBreak: 'follows a damaged or missing transaction',
    leftOut: 'oversized, left out',
    setAside: 'set aside by a start',
    failedTxn: 'needs a missing transaction',
    salvaged: (number: number) =>
      `It includes ${plural(number, 'transaction', 'transactions')} from behind the damage, so it may be a tree that never existed.`,
    skipped: (log: string, records: number) =>
      `Like Apache's server, it skips the damaged end of ${log}, and goes on with the later logs.${records === 0 ? '' : ` A file set-aside-… in the copy keeps the ${plural(records, 'complete transaction', 'complete transactions')} of that end.`}`,
    unconfirmed: 'The tree may not be exact: no digest shows that the skipped transactions had no effect.',
    orphan: (path: string) =>
      `The ephemeral znode ${path} is left out, because the start of its session is missing.`,
    salvageable: (file: string) =>
      `To keep the transactions behind the damage, add --salvage ${file} to "vivarium repair".`,
    notSalvageable: (file: string, others: Names) =>
      `${file} is neither a log of this member nor a file that it has set aside. ${others.length === 0 ? 'No file has transactions behind damage.' : `Salvage ${list(others)}.`}`,
    noEarlierTree: (file: string) =>
      `No snapshot from before the damage in ${file} is left. Put back an older snapshot with its logs, or list the transactions with "vivarium log print".`,
    noTree:
      'No tree can be built from these files: no snapshot loads, and the logs do not reach back to the first transaction. Use the files of another member, or a backup.',
    notOversized: (zxid: string, others: Names) =>
      `${zxid} is not an oversized transaction, and leaving out another one could break the tree. ${others.length === 0 ? 'These files have none.' : `Oversized: ${list(others)}.`}`,
    tooLarge: (path: string, size: number) =>
      `${path} has ${count(size)} bytes, which ZooKeeper cannot load. Leave out the transaction that wrote it with --without, or raise the limit on the servers and with --jute-maxbuffer.`,
    exists: (to: string) => `${to} exists, and a repair never overwrites anything. Name a new folder.`,
    inside: (to: string) =>
      `${to} is inside the opened files, which are never changed. Name a folder elsewhere.`,
    failed: (to: string, cause: string) =>
      `${to} was not written: ${cause}. Free some space, or name another folder.`,
  },
  unreadable: (cause: string) =>
    `The files could not be read: ${cause}. If the member runs, copy its folder and open the copy.`,
};

export type FileTexts = typeof en;
