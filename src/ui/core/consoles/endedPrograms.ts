/** The programs that the page has ended in a run, for the list of changes. The trace cannot tell them from a user's Ctrl-C. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SessionLine } from '../../../console/index.ts';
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
    lines.flatMap((line) =>
      // Lines that were carried over from another run have no time.
      line.kind === 'hint' && line.hint.code === 'endedByPage' && line.at > 0 ? { client, at: line.at, line: line.hint.line } : [],
    ),
  );
  endedProgramsOf(run).setState(
    ended.toSorted((a, b) => a.at - b.at),
    true,
  );
}
