export { fixAcl } from '@vivarium/engine';
export { CANARY_PATH, Canary } from './canary.ts';
export type { OwnConnection } from './client-census.ts';
export { type Clock, repeat, systemClock } from './clock.ts';
export { configuredMembers, EVERYWHERE, readConfiguration } from './configured-members.ts';
export { type Discovery, discoverEnsemble, reachableMembers } from './discover-ensemble.ts';
export {
  EnsembleObserver,
  type EnsembleObserverOptions,
} from './ensemble-observer.ts';
export {
  type Answer,
  type Ask,
  askFourLetterWord,
  fourLetterWord,
  isRefused,
  notForwardedReason,
  proxyReason,
  readAnswer,
  type Where,
} from './four-letter-word.ts';
export { FileHistory, type FileState } from './history/file-history.ts';
export {
  type HistoryFiles,
  historyFilesAmong,
  listHistoryFiles,
  type StoredFile,
} from './history/history-files.ts';
export { HistoryReader } from './history/history-reader.ts';
export { highestZxid } from './history/load-snapshot.ts';
export { firstRecordAfter, type Position, positionOf, stretchAfter } from './history/log-stretch.ts';
export {
  DENY_ALL,
  hideIn,
  type PastTree,
  PastTrees,
  pastTreeOf,
} from './history/past-trees.ts';
export { subtreeSteps } from './history/subtree-steps.ts';
export { TreeHistory, type TreeHistoryOptions } from './history/tree-history.ts';
export { factsOf, type TxnFacts } from './history/txn-facts.ts';
export { type NodeChange, nodeChanges } from './history/txn-queries.ts';
export { type LinkedMember, MemberLinks, type MemberLinksOptions } from './member-links.ts';
export { parseFaults } from './parse-faults.ts';
export { parseConf, parseMntr, readNumber, wholeNumber } from './parse-key-values.ts';
export { parseSrvr } from './parse-srvr.ts';
export {
  ElectionProbe,
  type ElectionProbeOptions,
  PROBE_BUSY_MS,
  PROBE_IDLE_MS,
} from './probe/election-probe.ts';
export { watchStalls } from './process-stalls.ts';
export type { ChildrenAsked } from './replica/child-lists.ts';
export { ReplicaReader, type TextHit } from './replica/replica-reader.ts';
export type { ReplicaSession } from './replica/replica-sessions.ts';
export type { WalkedNode } from './replica/replica-walk.ts';
export { type LargeNode, type SubtreeCount, SubtreeCounts } from './replica/subtree-counts.ts';
export {
  type ComparedNode,
  childNames,
  comparedNode,
  TreeDifference,
} from './replica/tree-difference.ts';
export { TreeReplica, type TxnListener } from './replica/tree-replica.ts';
export { setUpFaults, type ToldList } from './set-up.ts';
export { type PolledMember, StatusPoller } from './status-poller.ts';
export { SUSPENDED_MS } from './suspension-watch.ts';
export { QuorumTap } from './tap/quorum-tap.ts';
export type { TapLag } from './tap/tap-lag.ts';
export {
  type TreeChange,
  TreeObserver,
} from './tree-observer.ts';
export { DeletedSubtrees } from './txn-index/deleted-subtrees.ts';
export { IndexFeed } from './txn-index/index-feed.ts';
export { INDEXED_OPS, type IndexedOpName, RowFlag } from './txn-index/indexed-op.ts';
export { TxnIndex } from './txn-index/txn-index.ts';
export { NO_PATH, type TxnSegment } from './txn-index/txn-segment.ts';
