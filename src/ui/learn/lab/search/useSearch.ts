/** Runs one counterexample search at a time. Its workers end on Cancel, and when the component unmounts. */
import { useEffect, useRef, useState } from 'react';
import { loadSearch, type SavedRun, type SearchState, type Stall, type UnsafeSwitch } from '../../../../workers/index.ts';

export const SEARCH_TIMEOUT_MS = 120_000;

export type SearchStatus =
  | { readonly phase: 'idle' | 'notLoaded' }
  | { readonly phase: 'searching'; readonly tries: number; readonly elapsedMs: number }
  | Extract<SearchState, { phase: 'shrinking' }>
  | { readonly phase: 'found'; readonly tries: number; readonly run: SavedRun; readonly stall: Stall | undefined }
  | { readonly phase: 'notFound' | 'cancelled'; readonly tries: number }
  | { readonly phase: 'failed'; readonly error: string };

export interface Search {
  readonly status: SearchStatus;
  /** Each search takes the next seed, from 1. */
  start(): void;
  cancel(): void;
}

export function useSearch(unsafe: readonly UnsafeSwitch[], explain: (stall: Stall) => string): Search {
  const [status, setStatus] = useState<SearchStatus>({ phase: 'idle' });
  const seed = useRef(0);
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);

  async function run(signal: AbortSignal): Promise<void> {
    setStatus({ phase: 'searching', tries: 0, elapsedMs: 0 });
    const loaded = await loadSearch().catch(() => undefined);
    if (signal.aborted) return;
    if (loaded === undefined) return setStatus({ phase: 'notLoaded' });
    const startMs = performance.now();
    const cancel = loaded.startSearch({ unsafe, seed: ++seed.current }, SEARCH_TIMEOUT_MS, {
      onState(state) {
        if (state.phase === 'shrinking') setStatus(state);
        else if (state.phase === 'found')
          setStatus({
            phase: 'found',
            tries: state.found,
            run: loaded.runOfCounterexample(state.counterexample, '', explain),
            stall: state.counterexample.stall,
          });
        else setStatus({ phase: state.phase, tries: state.tries, elapsedMs: performance.now() - startMs });
      },
      onFailure: ({ failure, isMissing }) =>
        setStatus(isMissing ? { phase: 'notLoaded' } : { phase: 'failed', error: failure.split('\n', 1).join('') }),
    });
    signal.addEventListener('abort', cancel);
  }

  return {
    status,
    start() {
      running.current?.abort();
      running.current = new AbortController();
      void run(running.current.signal);
    },
    cancel() {
      running.current?.abort();
      setStatus({ phase: 'cancelled', tries: 'tries' in status ? status.tries : 0 });
    },
  };
}
