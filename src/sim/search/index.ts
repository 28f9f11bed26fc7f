/** Public API of the counterexample search. */
export { SEARCH_GRACE_MS, type SearchState, startCoordinator } from './coordinator.ts';
export type { Counterexample } from './counterexample.ts';
export { runSearchTask, type SearchOptions, type SearchReport, type SearchTask } from './searchTask.ts';
export type { Stall, StallCause } from './stall.ts';
