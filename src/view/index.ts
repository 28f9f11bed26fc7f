/** Public API of `view`. */
export { callWords } from './formatCall.ts';
export { type Chronicle, chronicle, createChronicle } from './timelineBuilder.ts';
export { refusalIn, refusedBy } from './explain/voteRejections.ts';
export type { Explanation, Note, Refused, Said, Why, Work } from './explain.ts';
export { explain } from './explain.ts';
export * from './stageSelectors.ts';
export { otherToAsk, refusedUntil, type Wish } from './frame/chooseEndpoint.ts';
export { committedTerm, endOf, type Fate, fateOf, isDoomed, wayOf } from './frame/entryFate.ts';
export type * from './frame/frame.ts';
export { type IslandPower, islandOf, islandPower } from './frame/islands.ts';
export { type CutState, cutPairs, cutState, isCut, isLinked, isWalled } from './frame/links.ts';
export type { Crown, LogCell, LogGrid, LogGroup, LogRow, LogWindow, StripCell, TermRun } from './frame/logGrid.ts';
export {
  crownOf,
  fillAt,
  isCompacted,
  logGrid,
  logWindow,
  newestIndex,
  termRuns,
} from './frame/logGrid.ts';
export { logEnd, logTerm, topLeader } from './frame/lookup.ts';
export {
  canDecide,
  catchUp,
  freePlace,
  idleState,
  isPresent,
  type MemberState,
  memberState,
  presentOrdinals,
  quorumHalves,
  type Standing,
  standingOf,
  transferOf,
  votersOf,
} from './frame/membership.ts';
export { foundersConfig, hasQuorum } from './frame/quorum.ts';
export { hears, reaches, reachesQuorum, votersReached } from './frame/reachability.ts';
export { refusalsOf } from './frame/recentVoteRefusals.ts';
export { type Alarm, alarmAt, type MakeRoom, roomNeeded } from './frame/alarms.ts';
export { entryText } from './frame/entryTexts.ts';
export { apartFrom, type Trouble, troubleOf } from './frame/diagnoseMember.ts';
export {
  entryOfRevision,
  type KeyRibbon,
  type KeyRow,
  keyRibbon,
  keyRows,
  type MadeBy,
  oldestReadable,
  type PastKey,
  type PastStore,
  type PastVersion,
  type RibbonBar,
  revisionOfEntry,
  storeMember,
  versionAt,
} from './keys.ts';
export { type LeaseClock, leaseClock, type PastLease, type PastLeases } from './leases.ts';
export {
  jsonLine,
  LINE_LEVELS,
  type LineFilter,
  type LineLevel,
  type MemberNames,
  nameMembers,
  type PastLine,
  type PastLines,
  passesFilter,
  prettyField,
} from './serverLog.ts';
export * from './quorumStatus/index.ts';
export { earliestDeadline, GEAR_FACTOR, type Gear, gearOf, type Stride, strideOf } from './autoSpeed.ts';
export { clonePicture, createPicture, createPictureContext, growPicture, type Picture, type PictureContext } from './viewCheckpoint.ts';
export { createProjector, type Projector, project, projectorRevision } from './projector.ts';
export { complete, createRetraced, type Retraced, recall, retrace } from './restoreRecording.ts';
export { createRecording, type Increment, type Recording, record, recordedRow, rowsUpTo } from './recording.ts';
export { heardByOthers, newestOf, type Rivals, rivalsOf, withTimersDue } from './electionTimers.ts';
export {
  type AwayWatch,
  type OpenWatch,
  type PastEndedWatch,
  type PastWatch,
  type PastWatches,
  type WatchPosition,
  watchConcerns,
  watchPosition,
} from './watches.ts';
