export { History, type HistoryEntry } from './event-buffer.ts';
export { lacksWrites } from './facts/fold-round.ts';
export { isDropped, isPodName, isUnobserved } from './facts/member-facts.ts';
export { foldEvent } from './fold-event.ts';
export { interruptedOutageOf } from './history/continued-outage.ts';
export { hasLostQuorum } from './history/ensemble-outages.ts';
export { isClientTotalLow } from './history/fold-client-recovery.ts';
export { SPANS_KEPT } from './history/fold-unobserved.ts';
export { changesOf, formerAddressesOf } from './history/state-changes.ts';
export { isOneOfUnknown, judgeStop, type StopSafety, votersInSync } from './judgement/stop-safety.ts';
export { verdictOf } from './judgement/verdict.ts';
export { answersOf, hasWitness } from './judgement/witnesses.ts';
export type { ClientRecovery } from './model/client-recovery.ts';
export { CLIENTS_MOVING_MS, clientCountOf, sumOfCounts, totalClientsOf } from './model/clients.ts';
export {
  type Condition,
  isAnswering,
  isInDoubt,
  isInferred,
  isInSync,
  isMute,
  isOut,
  isSilent,
  isStale,
  isUnreachable,
  type Judged,
  type StateName,
  servesClients,
  stateName,
} from './model/condition.ts';
export type { RemovedMember } from './model/ensemble-view.ts';
export {
  type EarlierRecords,
  EMPTY_VIEW,
  type EnsembleView,
  isFailingOver,
  type MemberView,
  type UnobservedSpan,
  unknownMember,
} from './model/ensemble-view.ts';
export type {
  ConfiguredMember,
  CutLink,
  DataSourceName,
  DataSourceState,
  EnsembleEventBody,
  EventBody,
  EventStamp,
  FailureKind,
  MemberStatus,
  Mode,
  PeerState,
  ThreadState,
  TimelineEvent,
  VoteFacts,
} from './model/event.ts';
export {
  type Bounds,
  electionMsOf,
  FAILOVER_MARKS_MAX,
  FAILOVERS_KEPT,
  type FailoverMark,
  type FailoverRecord,
  gapBoundsOf,
  type InterruptedOutage,
  isElection,
  isVague,
  wasAlreadyOut,
} from './model/failover.ts';
export type { LaneFigures, MonitorFigures, TimedCount } from './model/figures.ts';
export {
  isOutageOf,
  OUTAGES_KEPT,
  type Outage,
  type OutageDraft,
  type OutageEnding,
  outageState,
  outageTime,
  withEnd,
} from './model/outage.ts';
export { estimateOutage, type OutageEstimate } from './model/outage-estimate.ts';
export { isVoter, neededOf, Quorum } from './model/quorum.ts';
export { isCut } from './model/reach.ts';
export { faultKey, type StandingFault } from './model/standing-fault.ts';
export type { StateChange } from './model/state-change.ts';
export { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from './model/time-units.ts';
export { hasQuorum, isPartlySeen, marginOf, type Verdict } from './model/verdict.ts';
export { type CastFacts, compareVotes } from './model/vote-order.ts';
export {
  BEHIND_MS,
  BLIP_MS,
  ELECTION_MS,
  LATE_MS,
  PROMPT_MS,
  READ_MS,
  SHORT_STOP_MS,
  STRAGGLERS_MS,
  TICK_MS,
  WITNESS_MS,
} from './model/waiting-times.ts';
export { zhStates } from './readers/chinese-states.ts';
export { isTotalUnchanged } from './readers/client-totals.ts';
export {
  type Consequence,
  type Control,
  type ControlledEnsemble,
  consequenceOf,
  cutsAfter,
} from './readers/consequence.ts';
export {
  type DrawnLanes,
  type LaneChange,
  stateAt,
  type WriteState,
  withoutRepeats,
} from './readers/drawn-lanes.ts';
export { countedState, type DrawnState, drawnState } from './readers/drawn-state.ts';
export { enStates } from './readers/english-states.ts';
export { liveLanes } from './readers/live-lanes.ts';
export { countedLanes, ledSince, recordedLanes } from './readers/recorded-lanes.ts';
export { hasWaitedForSyncLimit, type SeenCause, seenCause } from './readers/seen-cause.ts';
export {
  isDownUnlessRestarted,
  lacksOtherAddresses,
  type ServiceState,
  serviceStateOf,
} from './readers/service-state.ts';
export { startBoundsOf } from './readers/start-bounds.ts';
export { type StateWords, stateClause, type Tense } from './readers/state-words.ts';
export { zhReasons } from './reason/chinese-reasons.ts';
export { englishReason, textOf } from './reason/english-reasons.ts';
export { foreignProtocolOf } from './reason/foreign-protocol.ts';
export {
  isStoppedOnRequest,
  type Reason,
  type ReasonCode,
  type ReasonOf,
  type ReasonTexts,
  type StorageAction,
} from './reason/reason.ts';
export { clientExpiries } from './sessions/client-expiries.ts';
export type { RestoredSighting } from './sessions/listed-sessions.ts';
export type { SessionCoverage } from './sessions/session-coverage.ts';
export {
  currentExpiries,
  currentSessionEnds,
  type ExpiryCount,
  expiriesAround,
  mayHaveExpired,
  type SessionEnd,
  type SessionEndCause,
  sessionsOf,
} from './sessions/session-end.ts';
export { SessionFold, type SessionRecords } from './sessions/session-fold.ts';
export { ENDED_TOGETHER_MS, SLOW_REPLY_MS } from './sessions/session-times.ts';
export { hasMissedHeartbeat, isNearExpiry, silenceMs } from './sessions/silence.ts';
export { restoreOutages } from './stored/restore-outages.ts';
export { readHighestTotal, upgradeObservation, upgradeReason, upgradeRecovery } from './stored/upgrade.ts';
export { violations } from './trace.ts';
