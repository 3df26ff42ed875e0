export { maskRulesOf } from './auth/access/rules.ts';
export { Accounts, accountName } from './auth/login/accounts.ts';
export { ApiTokens, isTokenName } from './auth/login/api-tokens.ts';
export { PASSWORD_MIN } from './auth/login/passwords.ts';
export { markOf } from './backups/backup-settings.ts';
export {
  type ComparisonOutcome,
  outcomeOf,
  outcomesBetween,
  outcomesOf,
  type ZnodesByOutcome,
} from './backups/compare/missing-writes.ts';
export { readCopy } from './backups/compare/read-copy.ts';
export { type BackupList, listBackups } from './backups/once/backup-list.ts';
export { type BackupOutcome, backUpOnce } from './backups/once/backup-once.ts';
export { type RestoredFolder, type RestoreOptions, restoreFolder } from './backups/restore/restore-folder.ts';
export { stagePoint } from './backups/restore/stage-point.ts';
export { apiError, FaultError, tooLarge } from './base/faults.ts';
export { namesOf } from './base/mask-pattern.ts';
export { RIGHTS } from './base/principal.ts';
export { factsOf, settingsOf } from './connections/find-served.ts';
export { describeStored, savedFile, savedIn } from './connections/read-saved.ts';
export { createDemo } from './features/demo/create-demo.ts';
export { localizeCommon } from './health/engine/localize.ts';
export { type CheckOptions, checkFiles, repairFiles } from './health/files/check-files.ts';
export { exitCodeOf, printReport, printSummary } from './health/report/print-report.ts';
export { runStatus } from './health/report/read-status.ts';
export type { Report } from './health/report/report.ts';
export { modeCell } from './health/report/status-report.ts';
export { KNOWN_RULES } from './health/rule-settings.ts';
export type { RouteRequest } from './http/call-route.ts';
export type { Services } from './main/assemble.ts';
export type { DashboardOptions } from './main/dashboard-options.ts';
export { type InProcessOptions, openInProcess } from './main/in-process.ts';
export { openFiles } from './main/open-files.ts';
export { type Dashboard, startDashboard } from './main/start-dashboard.ts';
export { serveTeam } from './main/team/serve-team.ts';
export { ZipWriter } from './read-jobs/export/zip-writer.ts';
export {
  type ConnectedEnsemble,
  connectedEnsemble,
  withWatch,
} from './source/connection/connected-ensemble.ts';
export type { CommandConnection, ConnectionDescription } from './source/connection/connection-description.ts';
export { explainConnection } from './source/connection/explain-connection.ts';
export { type ResolvedFile, resolveFile } from './source/connection/resolve-ensemble.ts';
export { discoveringChoice } from './source/ensemble/discovering-choice.ts';
export { openTunnel } from './source/tunnels/tunnels.ts';
export { explainFullDisk, openDataFolder, openFolderCopy } from './storage/state/data-folder.ts';
export { runningDashboard } from './storage/state/folder-lock.ts';
export { checkTeam } from './team/check-team.ts';
export { explainAccess } from './team/explain-access.ts';
export { readTeamFile } from './team/team-file.ts';
export { clientTree } from './tree/client-tree.ts';
export { bulkReader } from './tree/tree-reader.ts';
export { countOf } from './writes/jobs/job-counts.ts';
export { edgeNotes, reasonOf, WARNINGS, warningLines, withConfirmedPath } from './writes/plans/plan-text.ts';
export { type TerminalConsent, TerminalGuard } from './writes/shell/terminal-guard.ts';
export { patternMatcher, patternsBelow, relativePatterns } from './writes/transfer/exclude-patterns.ts';
export { DATA_FILE, isHiddenName, PARTIAL_COMMENT, PARTIAL_FILE } from './writes/transfer/folder-layout.ts';
export { ATTRIBUTES_FILE, KEEP_FILE } from './writes/transfer/git-files.ts';
export {
  formatLeftOut,
  type LeftOutLists,
  noteLeftOutPath,
  parseLeftOut,
} from './writes/transfer/left-out.ts';
export { placeBelow } from './writes/transfer/target-path.ts';
export { convertUpload } from './writes/transfer/upload-file.ts';
