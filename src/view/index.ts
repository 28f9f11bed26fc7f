/** Public API of `view`. */

export type {
  Baseline,
  CheckedInvariant,
  EntrySummary,
  EventRef,
  ExcusedDamage,
  Fact,
  FactOf,
  HistoryOperation,
  Invariant,
  InvariantReport,
  InvariantStatus,
  LogPosition,
  LostEntries,
  ResponseDetail,
  StoreSummary,
  UnsafeSwitch,
  Violation,
} from '../sim/index.ts';
export {
  CHAOS_KINDS,
  callLabel,
  canDuplicate,
  DEFAULT_WORKLOAD,
  drawChaos,
  exitErrorOf,
  hasLink,
  isWorkloadCall,
  type LinkMessageType,
  linksWithRules,
  MAX_WORKLOAD_KEYS,
  MAX_WORKLOAD_RATE,
  RAFT_MESSAGE_TYPES,
  WORKLOAD_CLIENT,
  WORKLOAD_KEY_PREFIX,
  WORKLOAD_TIMEOUT,
  type Workload,
} from '../sim/index.ts';
export { type ActionOutcome, outcomesOf, type RunOutcomes } from './actionOutcomes.ts';
export * from './availability/index.ts';
export { ONE_ACTION } from './changes/changeList.ts';
export { isCutOrHeal, networkEffectOf } from './changes/networkChanges.ts';
export { phaseRowOf } from './choosePhaseRow.ts';
export * from './clientHistory/index.ts';
export { appliedValue, isOutdated } from './data/appliedStore.ts';
export { type DataCell, type DataColumn, type DataRow, type DataTable, dataTable } from './data/dataTable.ts';
export { latestOwnKeys } from './data/givenKeys.ts';
export * from './diagnosis/index.ts';
export * from './electionTimers.ts';
export { exchangeAt, type SequenceExchange } from './exchange/exchange.ts';
export type { ExchangePhase, Repair } from './exchange/exchangeFacts.ts';
export { type ChangeRow, changeRowsOf } from './explain/changeRows.ts';
export { type Now, type NowPart, nowOf, statedParts } from './explain/now.ts';
export type { ClusterActivity, Explanation, LeaderStatus, Rationale } from './explainHeadline.ts';
export { explain, type HeadlineOptions, headlineSubjectOf } from './explainHeadline.ts';
export { isCurrent, isLatest, isOnlyWaiting } from './facts/currentDemo.ts';
export { type ElectionObstacle, electionObstacleOf } from './facts/electionObstacle.ts';
export { committedTerm, fateOf, isReplaced, revisionOfEntry } from './facts/fate.ts';
export { type MissedLeader, missedLeaderOf } from './facts/formerLeader.ts';
export { lateOutcomeAt } from './facts/lateOutcome.ts';
export {
  actsAsLeader,
  expiringTimers,
  firstTimer,
  highestTermLeader,
  latestLeaderWithQuorum,
  leadersAmong,
  leaderWithQuorum,
} from './facts/leader.ts';
export { type Obstacle, type UnreachableVoters, unreachableVoters } from './facts/memberObstacle.ts';
export { requestStateOf, type WriteOutcome, writeOutcomeOf } from './facts/requestState.ts';
export { hasStalled } from './facts/requestStory.ts';
export type { MemberShortage } from './facts/shortage.ts';
export { voteTallyOf } from './facts/tallies.ts';
export { type FlightSummary, summarizeFlights, topicOf } from './flightSummaries.ts';
export { cutsOn } from './fold/faults/links.ts';
export { repairOf } from './fold/faults/messages.ts';
export { activeFaultsOf, describeAction, describeFault, undoFault } from './fold/faults/table.ts';
export { STOP_WORKLOAD } from './fold/faults/workload.ts';
export { HOLD_POINT } from './fold/flights.ts';
export { type WatchResult, watchResultAt } from './fold/readResults.ts';
export { recordedRow } from './fold/rowStore.ts';
export {
  createRecording,
  type Increment,
  type Recording,
  record,
  rowsUpTo,
} from './fold/traceRecording.ts';
export { formatCallFrame } from './formatCall.ts';
export { alarmAt, nextSpaceRecoveryStep } from './frame/alarms.ts';
export type { CallPhase, RequestState } from './frame/callPhase.ts';
export type { Change, VoterShortage } from './frame/changeTypes.ts';
export { initialConfig } from './frame/configFrame.ts';
export { hasPassed, hasSameState, isValidAt, memoize, withHeartbeats } from './frame/discreteState.ts';
export {
  entryText,
  isLeaseExpiry,
  isLeaseRevoke,
  isPlaceholder,
  isPlaceholderSummary,
  isRequestOrInternalWrite,
} from './frame/entryTexts.ts';
export { isPaused, linkDelayOf } from './frame/faultSelectors.ts';
export type { MessageActionName } from './frame/faultTypes.ts';
export { type ActionDescription, type ActiveFault, NO_FAULTS } from './frame/faultTypes.ts';
export { progressOf } from './frame/flightProgress.ts';
export type * from './frame/frame.ts';
export {
  type CutState,
  cutPairs,
  cutState,
  groupsAcross,
  isCut,
  isLinked,
  isWalled,
  type Sides,
  sidesOfWall,
} from './frame/links.ts';
export { contenderOf } from './frame/lockContenders.ts';
export type { LockDeparture, LockOwner, LockStatus } from './frame/lockTypes.ts';
export type { EntryKind, EntryText } from './frame/logTypes.ts';
export { highestTerm, logEnd, logTerm } from './frame/lookup.ts';
export { clockRateOf, syncTimeOf, timingOf, wallClockErrorOf } from './frame/machineSelectors.ts';
export {
  freeSlot,
  idleState,
  isPresent,
  type MemberState,
  type MembershipStatus,
  memberState,
  membershipStatusOf,
  presentOrdinals,
  votersOf,
} from './frame/membership.ts';
export type { ArrivalOutcome, LossOutcome, MessageOutcome } from './frame/messageOutcome.ts';
export { describeMessageFault, rulesBetween, withNamedLinks } from './frame/messageRules.ts';
export { MESSAGE_TYPE_OF } from './frame/messageTypes.ts';
export { countLinks, groupsIn } from './frame/networkChange.ts';
export { areTogether, type Groups, type NetworkShape, networkOf, networkShape } from './frame/networkShape.ts';
export type { NetworkEffect } from './frame/networkTypes.ts';
export { hasQuorum, type QuorumTally, tallyOf } from './frame/quorum.ts';
export { refusalsOf } from './frame/recentVoteRefusals.ts';
export { stopLabelOf } from './frame/stopLabel.ts';
export { tablesOn } from './frame/tablesAt.ts';
export * from './frame/timeline.ts';
export { lateAfter } from './frame/timing.ts';
export { typedCommandOf } from './frame/typedCommand.ts';
export { type UnplacedMembers, unplacedMembersOf } from './frame/unplacedMembers.ts';
export { hasBusyClients, meanLatency, workloadSamples } from './frame/workload.ts';
export { frameAfter, isDrawnAtOnce } from './frameAfter.ts';
export { createFrameBuilder, type FrameBuilder, frameBuilderRevision, project } from './frameBuilder.ts';
export { endpointAbility, type IslandAbility, islandAbility } from './groupLabels.ts';
export * from './inspect/index.ts';
export { singleMessageFault, timeOfBroadcast, timeOnLink } from './inspect/messageTarget.ts';
export { isDeletedInHeadline, keyInQuestion } from './keyInQuestion.ts';
export { type KnownKeys, knownKeysAt, type WatchAction, withoutMarks } from './knownKeys.ts';
export { type HeadlineReader, type HeadlineWording, largeLineOf } from './largeLine.ts';
export {
  entriesAt,
  followedRange,
  headlineIndexes,
  importantIndexes,
  markedLeader,
  needsRepair,
  relevantRange,
  startUpEnd,
} from './logFocus.ts';
export { claimsOf } from './pageClaims.ts';
export { isPhaseDone, type PhaseRowData, type RowPhase } from './phases/phaseRow.ts';
export { type PhaseTimes, phaseTimesOf } from './phases/phaseTimes.ts';
export { type PhaseVisit, visitedRow, visitTimeOf } from './phases/visitPhase.ts';
export {
  DB_FILE,
  DEFAULT_INITIAL_CLUSTER,
  encodeRestoreRecord,
  machineAt,
  peersOf,
  readRestoredDirectory,
  WAL_NAME,
} from './procedures/dataDirectory.ts';
export { type FileRecord, filesBefore } from './procedures/fileHistory.ts';
export { createManualOperation, type ManualOperation, type SharedFiles } from './procedures/manualOperation.ts';
export { memberAddHints, type ProcedureHint, type ProcedureHintType, procedureHint } from './procedures/procedureHint.ts';
export { BACKUP_FILE, membersToRestore, restoreFaults } from './procedures/restoreFaults.ts';
export { type Recovery, recoveryOf } from './recovery.ts';
export * from './requests/index.ts';
export { appendBackfill, createBackfill, finishBackfill, restoreRecording } from './restoreRecording.ts';
export * from './results/index.ts';
export { isBetweenRequests, steadyResultOf } from './results/passingStates.ts';
export * from './rules/index.ts';
export * from './runSummary.ts';
export { catchUp } from './selectors/catchUp.ts';
export { betterEndpoint, type RequestRequirement, reconfigAllowedAt } from './selectors/chooseEndpoint.ts';
export { type DiscardedEntries, discardedEntries } from './selectors/discardedEntries.ts';
export { internalRuns } from './selectors/internalRuns.ts';
export { type LeaseCountdown, leaseCountdownsOf } from './selectors/leaseCountdowns.ts';
export type { LeaderMarkStyle, LogCell, LogGrid, LogRow } from './selectors/logGrid.ts';
export {
  fillAt,
  groupMembers,
  leaderMarkOf,
  logGrid,
  logWindow,
  newestIndex,
  type TermRun,
  termRuns,
} from './selectors/logGrid.ts';
export { lostWriteOf } from './selectors/lostWrite.ts';
export { type MiniCell, type MiniLogData, miniLogOf } from './selectors/miniLog.ts';
export { statedNetworkOf } from './selectors/statedNetwork.ts';
export { memberRevision, type StoreLag, storeLagOf } from './selectors/storeLag.ts';
export { mainVoteRejection, toVoteRejection } from './selectors/voteRejections.ts';
export { receivedEvents, watchResponseKind } from './selectors/watchDelivery.ts';
export * from './sequence/index.ts';
export * from './serverLogPanelData.ts';
export {
  choiceAfterAction,
  chooseSpeed,
  easeSpeed,
  initialChoice,
  isNewLine,
  type SpeedChoice,
  type SpeedInputs,
} from './speed/chooseSpeed.ts';
export { autoSpeedOf, earliestDeadline, speedModeOf, type Waits } from './speed/speedMode.ts';
export { stepLimitOf } from './speed/stepLimit.ts';
export * from './stageSelectors.ts';
export { nextStep, previousStep } from './steps/findStep.ts';
export { type PhaseTarget, phaseStep, phaseTargetOf, visitedPhaseOf } from './steps/phaseStep.ts';
export type { PlaybackStep, StepDecision, StepSubject } from './steps/step.ts';
export {
  type ComparisonSign,
  type CountMark,
  concernsStep,
  countedEntry,
  countOf,
  followersUnderRepair,
  type MarkedCell,
  markAt,
  type NextIndexMark,
  NO_STEP_MARKS,
  repairMarksOf,
  type StepMarks,
  stepMarksOf,
  withoutVerdicts,
} from './steps/stepMarks.ts';
export { stepQuestion } from './steps/stepQuestion.ts';
export { stepRowOf } from './steps/stepRow.ts';
export type { StepRule, StepUse } from './steps/stepUse.ts';
export * from './store/index.ts';
export { createTimelineBuilder, type TimelineBuilder, updateTimeline } from './timelineBuilder.ts';
export {
  cloneViewCheckpoint,
  createViewCheckpoint,
  createViewCheckpointContext,
  updateViewCheckpoint,
  type ViewCheckpoint,
} from './viewCheckpoint.ts';
export { type FirstViolation, firstViolations, invariantCaveatAt, latestViolation, violationTimes } from './violations.ts';
export { answerWhy } from './why/answerWhy.ts';
export type { WhySource } from './why/clusterState.ts';
export type { BallotRow, EventRow, Evidence, ReplicaRow } from './why/evidence.ts';
export { clusterQuestions, hasPendingFault, headlineQuestion } from './why/headlineQuestion.ts';
export { clusterOptionEffects } from './why/optionEffects.ts';
export type { EventReason, Reason, ReasonOf, StateReason, SummaryReason } from './why/reasons.ts';
export type { OptionEffect, WhyAnswer, WhyQuestion, WhyStatement, WhyStep, WhySubject } from './why/subject.ts';
export { type FoldedHistory, whySourceOf } from './whySource.ts';
