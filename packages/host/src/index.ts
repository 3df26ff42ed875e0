export { loadClientTls } from './config/client-config.ts';
export { loadClientConnection } from './config/client-connection.ts';
export { folderWarnings } from './config/data-folders.ts';
export { readZooConfig, zooConfigFrom } from './config/read-zoo-config.ts';
export { trailingComments } from './config/trailing-comments.ts';

export { checkChosenSettings } from './embedded/chosen-settings.ts';
export {
  ControlError,
  EmbeddedEnsemble,
} from './embedded/embedded-ensemble.ts';
export type { EnsembleSize } from './embedded/layout.ts';
export { type ApacheStart, apacheStart } from './inspect/apache-start.ts';
export { type Chain, chainsOf, passesThrough } from './inspect/chain.ts';
export { type HeavySession, type TreeFacts, treeOf } from './inspect/chain-tree.ts';
export type { Effect, Problem, ProblemKind } from './inspect/problem.ts';
export { type LostRecord, lackedTails, type RepairedState, repairedState } from './inspect/repaired-state.ts';
export { setAsideIn } from './inspect/salvage.ts';
export { lengthLimitOf, listFolder, MAX_BUFFER_DEFAULT, scanFolder } from './inspect/scan-folder.ts';
export { WITHOUT_LIMIT } from './inspect/scan-log.ts';
export type { FolderScan, Run, ScannedFile, ScanOptions, TailScan, TxnMark } from './inspect/scan-types.ts';
export { type ServerRefusal, serverRefusal } from './inspect/server-refusal.ts';
export { type StoredZnode, storedZnodes, znodesOf } from './inspect/stored-znodes.ts';
export { usableChains } from './inspect/usable-chains.ts';

export { lineLogger, printable, stderrLogger } from './server/logger.ts';
export type { RunningServer } from './server/running-server.ts';
export { operatorMessage, StartError } from './server/start-error.ts';
export { startServer } from './server/start-server.ts';
export { storageFolders } from './storage/data-directory.ts';
export { type FreshTree, makeFresh, writeFreshFolder } from './storage/fresh-folder.ts';
export { inspectSnapshot, type SnapshotFacts } from './storage/inspect-snapshot.ts';
export { printLog, printSnapshot } from './storage/print-files.ts';
export { readUnpacked } from './storage/read-file.ts';
export { recoverDirectory } from './storage/recover-directory.ts';
export { SpooledTree } from './storage/spooled-tree.ts';
export { TreeBuilder } from './storage/tree-builder.ts';
export { snapshotChunks } from './storage/write-tree.ts';

export { FULL_VERSION, VIVARIUM_VERSION } from './version.ts';
