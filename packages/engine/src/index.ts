export { englishReason, type Reason, type StorageAction } from '@vivarium/timeline';
export {
  logFiles,
  logName,
  type NamedFile,
  packingOf,
  SNAPSHOT_TEMPORARY_PREFIX,
  type SnapshotPacking,
  snapshotFiles,
  snapshotName,
  tailFiles,
  tailName,
  zxidOfLog,
  zxidOfSnapshot,
} from './log/file-names.ts';
export { type HistoryEntry, type HistoryRange, HistoryStretch } from './log/history-stretch.ts';
export { LogError } from './log/log-error.ts';
export { i32At, lastNonZero, RECORD_HEAD_BYTES, UNSYNCED_LIMIT_BYTES } from './log/log-tail.ts';
export { planPurge, SNAPSHOTS_RETAINED_MIN } from './log/purge.ts';
export { isSuccessor, logsAfter, planRecovery } from './log/recovery.ts';
export { REPLACEMENT_NAME, type Replacement, replacementText, unfinishedCut } from './log/replacement.ts';
export { Replay, type SyncedPart } from './log/replay.ts';
export { Cut, isRebuilt, planSettlement, planTruncation, type Rebuilt } from './log/settlement.ts';
export { SnappyUnpacker } from './log/snappy.ts';
export { SnapshotError } from './log/snapshot-error.ts';
export { type SnapshotContent, SnapshotReader } from './log/snapshot-reader.ts';
export { SnapshotWriter } from './log/snapshot-writer.ts';
export { countStranded, type LogFileEnd, TxnLogReader } from './log/txn-log-reader.ts';
export { appendRecord, END_OF_RECORD, RECORD_OVERHEAD_BYTES, zxidOfEntry } from './log/txn-record.ts';
export { EnsembleMember } from './member/ensemble-member.ts';
export { FOUR_LETTER_COMMANDS } from './member/four-letter-words.ts';
export { Member } from './member/member.ts';
export { committedEvent, txnName, txnPaths } from './pipeline/commit-event.ts';
export { nextZxid } from './pipeline/next-zxid.ts';
export { entryBytesMax, type MemberConfig, SESSIONLESS_TIMEOUT_MS } from './ports/config.ts';
export { type Histogram, quantileOf } from './ports/histogram.ts';
export type {
  ConnectionId,
  DiskReport,
  Instant,
  LinkId,
  MemberInput,
  MemberPortName,
  Ticket,
} from './ports/input.ts';
export { LatencyCounter } from './ports/latency-counter.ts';
export type { Notice } from './ports/notice.ts';
export {
  type ClientOrder,
  type DiskOrder,
  type LinkOrder,
  type LogAppend,
  Outbox,
  type QuorumDiskOrder,
} from './ports/outbox.ts';
export { Prng } from './ports/prng.ts';
export type { RecoveredState } from './ports/recovered-state.ts';
export type { SaslLogins } from './ports/sasl.ts';
export type {
  ConnectionView,
  LatencySummary,
  MemberView,
  QuotaView,
  SessionView,
  WatchView,
} from './ports/view.ts';
export type { Notification } from './quorum/election/notification.ts';
export { ProbeDialogue } from './quorum/election/probe-dialogue.ts';
export { faultSentence } from './quorum/faults/fault-sentence.ts';
export { firstDifference } from './quorum/faults/server-lines.ts';
export { type MemberAddress, type Membership, membershipText } from './quorum/membership.ts';
export type { PeerConfig } from './quorum/peer-owner.ts';
export type { ObserverView, QuorumView } from './quorum/quorum-view.ts';
export { readMembership } from './quorum/read-membership.ts';
export { EPOCH_FILES, EPOCH_TEMPORARY, EpochError, settledEpochs } from './quorum/settled-epochs.ts';
export { ObserverTap, type TapPorts } from './quorum/tap/observer-tap.ts';
export type { LearnerTraffic } from './quorum/zab/learner-handler.ts';
export type { Epochs, QuorumTimes } from './quorum/zab/role-ports.ts';
export { type AuthId, allows, fixAcl } from './tree/acl.ts';
export { applyTxn } from './tree/apply-txn.ts';
export { BytePattern } from './tree/byte-pattern.ts';
export { DataTree, NO_NODE, type NodeId } from './tree/data-tree.ts';
export { treeDigest } from './tree/digest.ts';
export { ownerKind, ttlMsOf } from './tree/owner-index.ts';
export { NO_LISTENER } from './tree/tree-listener.ts';
export { readEntry, type SubBody, type TxnBody, type TxnEntry, writeTxn } from './tree/txn.ts';
