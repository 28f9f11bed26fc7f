/** Public API of `workers` for the main thread. */
export type { RestoreOptions } from '../engine/server/index.ts';
export { readRestoreOptions } from '../engine/server/index.ts';
export type { ConsoleLine as KeptLine, ConsoleTab as KeptTab, KeptRun, Mark, ReadRun, RunRefusal, Saying } from '../runs/index.ts';
export { MOST_ANSWERS } from '../runs/index.ts';
export type { Action, CutCause, JournalEntry, Scenario, WallLine } from '../sim/index.ts';
export type { Checkpoint } from './shared/checkpoint.ts';
export { startEarly } from './main/prestartBus.ts';
export { ENGINE_ID } from './shared/engineId.ts';
export { FIRST_OPENING } from './prebuilt/prebuiltBatch.ts';
export { type About, type Examples, FIRST_RUN, plannedOf } from './shared/runSetup.ts';
export { openKeptRun, openPlannedRun, openRestoredRun, openRun, type RunPlan } from './openRun.ts';
export type { OutsideState } from './main/externalClients/clientBridge.ts';
export type { PastMember } from './shared/protocol.ts';
export type { Pace, Run, RunState } from './main/run.ts';
export type { EditedAs, SavedStore, SnapshotRefusal } from './main/readSnapshot.ts';

/** Lazy-loads the reader for files written by `snapshot save`. */
export const loadSnapshotReader = () => import('./main/readSnapshot.ts');

/** Lazy-loads the run format, for files and links. */
export const loadRunFormat = () => import('../runs/index.ts');

/** Lazy-loads the connection to the local server that served the page, if there is one. */
export const loadLocal = () => import('./main/localServer.ts');

/** Lazy-loads the bridge that connects external clients to a run. */
export const loadOutside = () => import('./main/externalClients/clientBridge.ts');
