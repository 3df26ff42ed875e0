export * from './access/audit.ts';
export * from './access/me.ts';
export * from './access/right.ts';
export * from './activity/own-changes.ts';
export * from './applications/change-effects.ts';
export * from './applications/kraft.ts';
export * from './applications/own-lock.ts';
export * from './applications/recipe-summary.ts';
export * from './backups/backup-moment.ts';
export * from './backups/file-problem-text.ts';
export * from './clients/host-of.ts';
export * from './clients/session.ts';
export * from './clients/session-late.ts';
export * from './clients/session-search.ts';
export * from './clients/watch.ts';
export * from './connections/capabilities.ts';
export * from './connections/connection.ts';
export * from './connections/demo-started.ts';
export * from './connections/storage.ts';
export * from './ensemble/control.ts';
export * from './ensemble/keeper.ts';
export * from './ensemble/link-counts.ts';
export type * from './ensemble/member-condition.ts';
export * from './ensemble/reason.ts';
export * from './ensemble/series.ts';
export * from './ensemble/words.ts';
export type * from './failover/client-recovery.ts';
export * from './failover/failover.ts';
export * from './faults/call-fault-text.ts';
export * from './faults/fault.ts';
export * from './faults/fault-text.ts';
export * from './faults/limit-text.ts';
export * from './faults/problem-text.ts';
export * from './faults/problem-text-en.ts';
export * from './faults/problem-text-zh.ts';
export * from './jobs/git-modules.ts';
export * from './jobs/ticked-rows.ts';
export * from './jobs/transfer.ts';
export * from './jobs/upload-text.ts';
export * from './jobs/written-paths.ts';
export * from './limits.ts';
export * from './routes/all-routes.ts';
export * from './routes/route.ts';
export * from './routes/route-types.ts';
export * from './tree/acl.ts';
export * from './tree/acl-equality.ts';
export * from './tree/digest-id.ts';
export * from './tree/node.ts';
export * from './tree/outline-node.ts';
export * from './tree/quota.ts';
export * from './tree/search.ts';
export * from './tree/sequence-counter.ts';
export * from './writes/confirmations.ts';
export * from './writes/guard.ts';
export * from './writes/shell.ts';
export * from './writes/write.ts';

// These modules also have schemas that only the route tables use, so their public values are named.

export type * from './access/access.ts';
export type * from './activity/activity.ts';
export {
  ACTIVITY_PAGE,
  activityPage,
} from './activity/activity.ts';
export type * from './activity/latest-events.ts';
export type * from './activity/notice.ts';
export { noticeView } from './activity/notice.ts';
export type * from './activity/past.ts';
export { DIFFERENCES_MAX } from './activity/past.ts';
export type * from './activity/txn.ts';
export {
  VERSION_BYTES_MAX,
  VERSIONS_MAX,
} from './activity/txn.ts';
export type * from './applications/application-page.ts';
export type * from './applications/applications.ts';
export { applicationList } from './applications/applications.ts';
export type * from './applications/recipes.ts';
export type * from './backups/backups.ts';
export { backupId, backupSource, backupTrigger } from './backups/backups.ts';
export type * from './backups/file-problem.ts';
export type * from './backups/files.ts';
export type * from './backups/opened-copy.ts';
export type * from './clients/load.ts';
export type * from './clients/session-page.ts';
export type * from './connections/data-sources.ts';
export type * from './connections/demo.ts';
export type * from './connections/ensembles.ts';
export type * from './connections/served-ensemble.ts';
export type * from './ensemble/ensemble.ts';
export type * from './ensemble/live-status.ts';
export type * from './ensemble/non-members.ts';
export type * from './ensemble/status-report.ts';
export type { VerdictView } from './ensemble/verdict.ts';
export type * from './failover/outage-clients.ts';
export { outageClients } from './failover/outage-clients.ts';
export type * from './failover/outages.ts';
export type * from './health/alerts.ts';
export type * from './health/fix-steps.ts';
export type * from './health/health.ts';
export type * from './health/maintenance.ts';
export * from './health/planned-work.ts';
export type * from './jobs/bulk.ts';
export type * from './jobs/compare.ts';
export { compareBody } from './jobs/compare.ts';
export type * from './jobs/edit.ts';
export type * from './jobs/job.ts';
export {
  jobKind,
  jobView,
} from './jobs/job.ts';
export * from './jobs/job-counts.ts';
export type * from './jobs/plan.ts';
export type * from './jobs/plan-ticks.ts';
export type * from './local-text.ts';
export type * from './stream.ts';
export {
  PAGE_MESSAGE_RIGHTS,
  pageMessage,
  serverMessage,
} from './stream.ts';
export type * from './tree/changes.ts';
export type * from './tree/children.ts';
export type * from './tree/matches.ts';
export type * from './tree/outline.ts';
