/**
 * Public API of `workers` for the main thread. It also re-exports the types, constants and pure functions that `ui` needs from
 * `runs`, `sim` and `engine/server`. Nothing that creates or advances a simulation belongs among those: the page uses `Run`.
 */
export type { RestoreOptions } from '../engine/server/index.ts';
export { readRestoreOptions } from '../engine/server/index.ts';
export type {
  ActionKind,
  ChallengeRules,
  ConsoleLine as KeptLine,
  FaultContext,
  Mark,
  MarkText,
  PicturePart,
  Question,
  QuickAction,
  ReadRun,
  RunChallenge,
  RunReadError,
  RunWithStandIns,
  SavedConsoleTab,
  SavedRun,
  ShownView,
} from '../runs/index.ts';
export {
  ACTION_KINDS,
  applySettings,
  CUSTOM_NETWORK,
  changedSettings,
  DEFAULT_ACTION_KINDS,
  DEFAULT_CHALLENGE_LIMIT,
  MAX_ANSWERS,
  MAX_CHALLENGE_LIMIT,
  MAX_CONDITION_LENGTH,
  MAX_HINTS,
  MAX_PRESET_TERM,
  MAX_TITLE_LENGTH,
  NETWORK_NAMES,
  NETWORK_PRESETS,
  replaceHiddenPasswords,
  resizeJournal,
  SETTINGS,
  type Setting,
  type SettingError,
  type SettingFlag,
  type Site,
  settingsOf,
  sitesOf,
  stopsOf,
  zoneOf,
} from '../runs/index.ts';
export { DEFAULT_PARTS, expandControls, HANDS_ON_PARTS, SIMPLE_PARTS } from '../runs/model/pictureParts.ts';
export type {
  Action,
  ClusterPreset,
  CrashOutcome,
  Exchange,
  Fault,
  JournalEntry,
  KindFields,
  Links,
  Scenario,
  SearchState,
  Stall,
  UnsafeSwitch,
  WallLine,
  WriteDurability,
} from '../sim/index.ts';
export {
  areLogsPossible,
  CLUSTER_PRESETS,
  clusterKindOf,
  conflictingSwitches,
  hasUnsafeSwitch,
  isStart,
  isUnsafeSwitch,
  MIDDLE_LINE,
  needsPaperCluster,
  PAGE_CLIENT,
  PRESET_FIELDS,
  type SwitchVerdict,
  switchesOf,
  switchVerdictOf,
  UNSAFE_SWITCHES,
  WRITE_PLAN,
  withSwitches,
} from '../sim/index.ts';
export { type ExhibitClient, startExhibitClient } from './exhibitClient.ts';
export type { ExhibitResults, ExhibitTask } from './exhibits/exhibitWorker.ts';
export { keepMembersInline } from './mainThread/busClient.ts';
export type { ClientBridgeState } from './mainThread/externalClients/clientBridge.ts';
export { prestartBus } from './mainThread/prestartBus.ts';
export type { SnapshotReadError, SnapshotSummary } from './mainThread/readSnapshot.ts';
export type { Run, RunHistory, RunPlayback, RunState } from './mainThread/runInterface.ts';
export { openEmptyRun, openFirstRun, openPlannedRun, openRestoredRun, openSavedRun, type RunPlan } from './openRun.ts';
export { PREBUILT_BATCH } from './prebuilt/prebuiltBatch.ts';
export { createRequestClient, type RequestOutcome } from './requestClient.ts';
export type { Checkpoint } from './shared/checkpoint.ts';
export { createWorker } from './shared/createWorker.ts';
export { ENGINE_ID } from './shared/engineId.ts';
export { firstOrigins, type OriginSpan } from './shared/origin.ts';
export { DEFAULT_RUN, defaultScenario, type ExampleCalls, plannedEntries, type RunAnnotations } from './shared/runSetup.ts';
export { SINGLE_FILE } from './shared/singleFile.ts';
export { isChunkError } from './shared/workerFailure.ts';

/** Lazy-loads the reader for files written by `snapshot save`. */
export const loadSnapshotReader = () => import('./mainThread/readSnapshot.ts');

/** Lazy-loads the counterexample search. */
export const loadSearch = () => import('./searchClient.ts');

/** Lazy-loads the workers that replay submissions. */
export const loadGraders = () => import('./graderClient.ts');
export type { Graders } from './graderClient.ts';

/** Lazy-loads the run format, for files and links. */
export const loadRunFormat = () => import('../runs/index.ts');

/** Lazy-loads the connection to the local server that served the page, if there is one. */
export const loadLocalServer = () => import('./mainThread/localServer.ts');

/** Lazy-loads the bridge that connects external clients to a run. */
export const loadExternalClients = () => import('./mainThread/externalClients/clientBridge.ts');
export { currentStep, previousStepTime } from './mainThread/stepTargets.ts';
