/** The programs that the page has ended in a run, for the list of changes. The trace cannot tell them from a user's Ctrl-C. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { endedLineOf, type SessionLine } from '../../../console/index.ts';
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

/** Reads them from the consoles' hints, which are stored with the run. */
export function publishEndedPrograms(
  run: Run,
  sessions: readonly { readonly client: number; readonly lines: readonly SessionLine[] }[],
): void {
  const ended = sessions.flatMap(({ client, lines }) =>
    lines.flatMap((each) => {
      const line = endedLineOf(each);
      // Lines that were carried over from another run have no time.
      return line !== undefined && each.at > 0 ? { client, at: each.at, line } : [];
    }),
  );
  endedProgramsOf(run).setState(
    ended.toSorted((a, b) => a.at - b.at),
    true,
  );
}
