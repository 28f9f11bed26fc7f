/**
 * The programs that the page has ended in a run, for the list of changes. The trace cannot tell them from a user's Ctrl-C. The
 * first screen loads this file, so it must not import the console.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Run } from '../../../workers/index.ts';

export interface EndedProgram {
  /** Virtual µs. */
  readonly at: number;
  readonly client: number;
  readonly line: string;
}

const stores = new WeakMap<Run, StoreApi<readonly EndedProgram[]>>();

export function endedProgramsOf(run: Run): StoreApi<readonly EndedProgram[]> {
  const store = stores.get(run) ?? createStore<readonly EndedProgram[]>(() => []);
  stores.set(run, store);
  return store;
}
