/** Public API of the simulation. */
export { type Caller, type Callers, createCallers } from './callers.ts';
export * from './checkers/index.ts';
export {
  completeHistory,
  copyAt,
  createHistory,
  detailedHistory,
  digestsAt,
  type EndedWatch,
  followRun,
  type History,
  historyFrom,
  type LeaseThen,
  type LineThen,
  leasesAt,
  linesAt,
  type MemberThen,
  memberAt,
  memberNames,
  type NamesThen,
  namesAt,
  namesOf,
  type StoreThen,
  storeAt,
  type WatchThen,
  type Witness,
  watchesAt,
} from './history.ts';
export {
  bootHost,
  type ChangeNote,
  cloneHost,
  type Delivery,
  type EntryNote,
  type Host,
  type HostConfig,
  type HostLine,
  type HostResult,
  hostDigest,
  hostLines,
  runHost,
  type StoreNote,
} from './host/index.ts';
export {
  actInline,
  advanceInline,
  cloneInlineRun,
  createInlineRun,
  digestsInline,
  type InlineRun,
  leaderInline,
} from './inlineDriver.ts';
export {
  act,
  advance,
  type ClientNews,
  createKernel,
  type EntryRecord,
  ETCD_RULES,
  forgetJournal,
  type Kernel,
  type KernelRules,
  loadJournal,
  memberCount,
  nextEvent,
  type Pacing,
  type Released,
  type Thrown,
  takeReleased,
  type Work,
  withdrawCalls,
} from './kernel/index.ts';
export { callText } from './run/callText.ts';
export type * from './run/action.ts';
export * from './run/initialCluster.ts';
export * from './run/scenario.ts';
export * from './run/trace.ts';
export { hostOf, kernelOf, runOf, type StoredHost, type StoredKernel, type StoredRun, storedHost, storedRun } from './serializeCluster.ts';
export {
  type CallEnd,
  type CallSpec,
  type Client,
  type ClientEffect,
  type ClientEvent,
  createClient,
  type FailedAttempt,
} from './world/client/state.ts';
export { beginCall, cancelCall, clientEvent } from './world/client.ts';
export { connectedParts, isCut, isLinked, linkIndex, linkTable, pairIndex, SILENCE } from './world/linkTable.ts';
