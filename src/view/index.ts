/** Public API of `view`. */
export { callWords } from './callWords.ts';
export { type Chronicle, chronicle, createChronicle } from './chronicle.ts';
export { refusalIn, refusedBy } from './explain/refusals.ts';
export type { Explanation, Note, Refused, Said, Why, Work } from './explain.ts';
export { explain } from './explain.ts';
export * from './facts.ts';
export { otherToAsk, refusedUntil, type Wish } from './frame/asking.ts';
export { committedTerm, endOf, type Fate, fateOf, isDoomed, wayOf } from './frame/fate.ts';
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
export { hears, reaches, reachesQuorum, votersReached } from './frame/reach.ts';
export { refusalsOf } from './frame/refused.ts';
export { type Alarm, alarmAt, type MakeRoom, roomNeeded } from './frame/stores.ts';
export { entryText } from './frame/texts.ts';
export { apartFrom, type Trouble, troubleOf } from './frame/trouble.ts';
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
} from './memberLog.ts';
export * from './needed/index.ts';
export { earliestDeadline, GEAR_FACTOR, type Gear, gearOf, type Stride, strideOf } from './pace.ts';
export { clonePicture, createPicture, createPictureContext, growPicture, type Picture, type PictureContext } from './picture.ts';
export { createProjector, type Projector, project, projectorRevision } from './projector.ts';
export { complete, createRetraced, type Retraced, recall, retrace } from './recall.ts';
export { createRecording, type Increment, type Recording, record, recordedRow, rowsUpTo } from './recording.ts';
export { heardByOthers, newestOf, type Rivals, rivalsOf, withTimersDue } from './timers.ts';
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
