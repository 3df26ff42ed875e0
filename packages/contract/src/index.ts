export * from './acl.ts';
export * from './acl-equality.ts';
export * from './audit.ts';
export * from './backup-moment.ts';
export * from './call-fault-text.ts';
export * from './capabilities.ts';
export * from './change-effects.ts';
export type * from './client-recovery.ts';
export * from './connection.ts';
export * from './control.ts';
export * from './demo-started.ts';
export * from './digest-id.ts';
export * from './failover.ts';
export * from './fault.ts';
export * from './fault-text.ts';
export * from './file-problem-text.ts';
export * from './guard.ts';
export * from './host-of.ts';
export * from './keeper.ts';
export * from './kraft.ts';
export * from './limit-text.ts';
export * from './limits.ts';
export * from './link-counts.ts';
export * from './me.ts';
export type * from './member-condition.ts';
export * from './node.ts';
export * from './outline-node.ts';
export * from './own-changes.ts';
export * from './own-lock.ts';
export * from './problem-text.ts';
export * from './problem-text-en.ts';
export * from './problem-text-zh.ts';
export * from './quota.ts';
export * from './reason.ts';
export * from './recipe-summary.ts';
export * from './right.ts';
export * from './routes/all-routes.ts';
export * from './routes/route.ts';
export * from './routes/route-types.ts';
export * from './search.ts';
export * from './sequence-counter.ts';
export * from './series.ts';
export * from './session.ts';
export * from './session-late.ts';
export * from './session-search.ts';
export * from './shell.ts';
export * from './storage.ts';
export * from './ticked-rows.ts';
export * from './transfer.ts';
export * from './upload-text.ts';
export * from './watch.ts';
export * from './words.ts';
export * from './write.ts';
export * from './written-paths.ts';

// These modules also have schemas that only the route tables use, so their public values are named.

export type * from './access.ts';
export { accessAnswer, accessPage, accessQuery } from './access.ts';
export type * from './activity.ts';
export {
  ACTIVITY_PAGE,
  activityPage,
  activityQuery,
  activityWrites,
  aliasBody,
  aliasResult,
  foldGroups,
  foldQuery,
  writesQuery,
} from './activity.ts';
export type * from './alerts.ts';
export { alertMessage, alertsView, alertTestBody, alertTestResult, alertView } from './alerts.ts';
export type * from './application-page.ts';
export type * from './applications.ts';
export { applicationList } from './applications.ts';
export type * from './backups.ts';
export { backupId, backupSource, backupTrigger } from './backups.ts';
export type * from './bulk.ts';
export { aclTreeBody, copyPlanBody, copyTreeBody, deletePlanBody, deleteTreeBody } from './bulk.ts';
export type * from './children.ts';
export type * from './compare.ts';
export { compareBody } from './compare.ts';
export type * from './data-sources.ts';
export { connectionView } from './data-sources.ts';
export type * from './demo.ts';
export {
  demoPauseBody,
  demoRemoveBody,
  demoSwitchBody,
  demoView,
  lastScenario,
  scenarioBody,
  scenarioView,
} from './demo.ts';
export type * from './edit.ts';
export type * from './ensemble.ts';
export {
  clientView,
  cutLink,
  ensembleView,
  eventView,
  memberView,
  modeView,
  reasonView,
  standingView,
  unobservedSpan,
  voteView,
  znodeChange,
} from './ensemble.ts';
export type * from './ensembles.ts';
export {
  addEnsembleBody,
  addEnsembleResult,
  connectionOptions,
  ensembleCard,
  ensembleHours,
  ensembleList,
  removeEnsembleBody,
} from './ensembles.ts';
export type * from './file-problem.ts';
export type * from './files.ts';
export type * from './fix-steps.ts';
export type * from './health.ts';
export { findingLevel, muteView } from './health.ts';
export type * from './job.ts';
export {
  approveBody,
  jobBody,
  jobFileQuery,
  jobItem,
  jobItems,
  jobItemsQuery,
  jobKind,
  jobList,
  jobQuery,
  jobResult,
  jobState,
  jobView,
  resumeBody,
} from './job.ts';
export * from './job-counts.ts';
export type * from './latest-events.ts';
export type * from './load.ts';
export type * from './local-text.ts';
export type * from './matches.ts';
export type * from './non-members.ts';
export type * from './notice.ts';
export { noticeView } from './notice.ts';
export type * from './opened-copy.ts';
export type * from './outages.ts';
export type * from './outline.ts';
export { outlineView } from './outline.ts';
export type * from './past.ts';
export {
  DIFFERENCES_MAX,
  moment,
  momentQuery,
  momentView,
  pastChanges,
  pastChangesQuery,
  pastChildrenQuery,
  pastMembers,
  pastNodeQuery,
  pastSteps,
  presentOrPast,
  restoreBody,
} from './past.ts';
export type * from './plan.ts';
export type * from './plan-ticks.ts';
export type * from './recipes.ts';
export { followedRecipe, foundQuery, foundRecipes, recipeQuery, recipeView } from './recipes.ts';
export type * from './session-page.ts';
export type * from './stream.ts';
export {
  change,
  PAGE_MESSAGE_RIGHTS,
  pageMessage,
  resetMessage,
  serverMessage,
  ticketResult,
} from './stream.ts';
export type * from './txn.ts';
export {
  historyQuery,
  nodeHistory,
  txnView,
  VERSION_BYTES_MAX,
  VERSIONS_MAX,
} from './txn.ts';
export { type VerdictView, verdictView } from './verdict.ts';
