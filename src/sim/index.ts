/** Public API of the simulation. */

export * from './causality/index.ts';
export * from './chaos/randomFaults.ts';
export { drawLinks, drawPartition, shuffled } from './chaos/targets.ts';
export { isRefusal } from './checkers/clients/historyQuery.ts';
export * from './checkers/index.ts';
export { type Caller, type Callers, type ClientActivity, createCallers } from './consoleClients.ts';
export * from './driver/inlineDriver.ts';
export { type CallSpec, type ClientEffect, type ClientEvent, createClient } from './environment/client/state.ts';
export { beginCall, cancelCall, handleClientEvent } from './environment/client.ts';
export { connectedComponents, isCut, isLinked, linkIndex, linkTable, PEER_TIMEOUT, pairIndex } from './environment/linkTable.ts';
export {
  faultsOfMachine,
  type Machines,
  machineOf,
  monotonicTime,
  wallClockError,
  withMachineFault,
} from './environment/machine.ts';
export { linkOf } from './environment/network.ts';
export * from './exhibits/index.ts';
export { eventLogOf } from './historyEventLog.ts';
export * from './historyQueries.ts';
export {
  bootHost,
  type ChangeNote,
  type Delivery,
  type EntryNote,
  type Host,
  type HostConfig,
  type HostLine,
  type HostResult,
  hostDigest,
  hostLines,
  MAX_NOTED_VALUE_SIZE,
  noteOf,
  ordinalOf,
  runHost,
  type StatusNote,
  type StoreNote,
} from './host/index.ts';
export {
  act,
  advance,
  type ClientNotification,
  createKernel,
  type EntryRecord,
  isAtRowBudget,
  type Kernel,
  loadJournal,
  MAX_RUN_ROWS,
  type MemberException,
  memberCount,
  nextEvent,
  type QueuedDelivery,
  type ReleasedOutput,
  renewRowBudget,
  type SchedulingMode,
  takeReleased,
  trimJournal,
  type Work,
  withdrawCalls,
} from './kernel/index.ts';
export { lockQueuesAt } from './lockQueues.ts';
export {
  copyAt,
  createHistory,
  debugLevelHistory,
  type EndedWatch,
  type History,
  type HistoryObserver,
  historyFrom,
  prependHistory,
  type ReceivedEvent,
  replayHistory,
  runAt,
} from './replayHistory.ts';
export * from './run/action.ts';
export {
  COMMAND_NAMES,
  type CommandPart,
  callFlags,
  callLabel,
  callText,
  commandPartOf,
  enclosingCommand,
} from './run/callText.ts';
export { messageCode } from './run/classifyMessage.ts';
export * from './run/clusterKind.ts';
export { exitErrorOf } from './run/exitError.ts';
export * from './run/initialCluster.ts';
export { restoredClusterOf } from './run/initialCluster.ts';
export * from './run/messageFaults.ts';
export { plainPut } from './run/plainPut.ts';
export * from './run/rowFields.ts';
export * from './run/scenario.ts';
export * from './run/trace.ts';
export * from './run/unsafeSwitches.ts';
export {
  DEFAULT_WORKLOAD,
  isWorkloadCall,
  MAX_WORKLOAD_KEYS,
  MAX_WORKLOAD_RATE,
  WORKLOAD_CLIENT,
  WORKLOAD_KEY_PREFIX,
  WORKLOAD_TIMEOUT,
  workloadCallStart,
  workloadCallText,
} from './run/workload.ts';
export * from './search/index.ts';
export * from './serializeCluster.ts';
export { storageAfterCrash, storageOnDisk } from './storageAfterCrash.ts';
export { ETCD_RULES, type KernelRules, type PlainMemberConfig, rulesOf, withRules } from './unsafe/brokenRules.ts';
