/** Selector hooks for the run and the stores. A component re-renders only when its selected value changes. */

import { useCallback, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { StoreApi } from 'zustand/vanilla';
import type { Language } from '../../i18n/index.ts';
import type { Frame } from '../../view/index.ts';
import { type Run, type RunState, type Site, sitesOf } from '../../workers/index.ts';
import { useApp, useRun } from './appContext.tsx';
import type { Arrangement } from './arrangement/arrange.ts';
import type { Painter, PaintRate } from './rendering/frameScheduler.ts';
import type { Activity } from './stores/activity.ts';
import { type Branches, ORIGINAL_BRANCH } from './stores/branches.ts';
import type { Mentions } from './stores/mentions.ts';
import type { OverlayState } from './stores/overlay.ts';
import type { PageState } from './stores/pageState.ts';
import type { Recent } from './stores/recentRuns.ts';
import type { Runs } from './stores/runs.ts';
import type { Selection } from './stores/selection.ts';
import type { SequenceView } from './stores/sequence.ts';
import type { Settings } from './stores/settings.ts';
import type { StageToolState } from './stores/stageTool.ts';
import type { Toasts } from './stores/toasts.ts';
import { userStateOf } from './stores/userState.ts';

type Equal<T> = (a: T, b: T) => boolean;
type ReadableStore<S> = Pick<StoreApi<S>, 'subscribe' | 'getState'>;

export { useRun };

export function useRuns<T>(select: (runs: Runs) => T, equal?: Equal<T>): T {
  return useStore(useApp().runs, select, equal);
}

export function useActivity<T>(select: (activity: Activity) => T): T {
  return useRuns((runs) => select(runs.activity));
}

export function useRecent<T>(select: (recent: Recent) => T): T {
  return useStore(useApp().recent, select);
}

/** Whether a run has a frame to show. It has none while it replays to its opening time; a failed run still has its past. */
export function hasVisibleFrame(run: Run): boolean {
  const { phase } = run.state();
  return phase === 'ready' || (phase === 'starting' ? run.playhead() : run.live()) > 0;
}

/** Changes when the cluster is replaced, but not when the user switches branches. */
export function useClusterKey(): number {
  return useRuns((runs) => runs.clusterKey);
}

/** Selects from the run's discrete state: playing, speed, pending actions, … */
export function useRunState<T>(select: (state: RunState) => T, equal?: Equal<T>): T {
  const run = useRun();
  return useSelected(run.subscribe, run.state, select, equal);
}

/** While the user drags the playhead, nothing is animated, and the texts for screen readers wait for the drag to end. */
export function useIsScrubbing(): boolean {
  return useRunState((state) => state.isScrubbing === true);
}

/**
 * Selects from the drawn frame whenever its discrete state changes. Its time and heartbeats may be earlier ones: compare the time
 * with `hasPassed`, or use {@link useTimedFrame} or {@link usePainter}. Pass `equal` (e.g. zustand's `shallow`) if `select` builds
 * objects.
 */
export function useFrame<T>(select: (frame: Frame) => T, equal?: Equal<T>): T {
  const run = useRun();
  return useSelected(run.subscribe, run.discreteFrame, select, equal);
}

/** The same with the exact time and heartbeats while paused. During playback it is no more frequent. */
export function usePublishedFrame<T>(select: (frame: Frame) => T, equal?: Equal<T>): T {
  const run = useRun();
  return useSelected(run.subscribe, run.publishedFrame, select, equal);
}

export function useSettings<T>(select: (settings: Settings) => T, equal?: Equal<T>): T {
  return useStore(useApp().settings, select, equal);
}

export function useLanguage(): Language {
  return useSettings((settings) => settings.language);
}

export function useSelection<T>(select: (selection: Selection) => T, equal?: Equal<T>): T {
  return useStore(useApp().selection, select, equal);
}

export function useMentions<T>(select: (mentions: Mentions) => T, equal?: Equal<T>): T {
  return useStore(useApp().mentions, select, equal);
}

export function useToasts<T>(select: (toasts: Toasts) => T, equal?: Equal<T>): T {
  return useStore(useApp().toasts, select, equal);
}

export function useStageTool<T>(select: (tool: StageToolState) => T, equal?: Equal<T>): T {
  return useStore(useApp().stageTool, select, equal);
}

export function usePageState<T>(select: (page: PageState) => T, equal?: Equal<T>): T {
  return useStore(useApp().pageState, select, equal);
}

export function useOverlay<T>(select: (overlay: OverlayState) => T, equal?: Equal<T>): T {
  return useStore(useApp().overlay, select, equal);
}

export function useBranches<T>(select: (branches: Branches) => T, equal?: Equal<T>): T {
  return useStore(useApp().branches, select, equal);
}

/** Undefined: the user has made no branch. Acting at a lesson's stop does not count, although it starts one. */
export function useBranchCount(): number | undefined {
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const branches = useBranches(({ tree }) => tree?.branches);
  return isInLesson && branches?.every(({ from = ORIGINAL_BRANCH }) => from === ORIGINAL_BRANCH) ? undefined : branches?.length;
}

export function useArrangement<T>(select: (arrangement: Arrangement) => T, equal?: Equal<T>): T {
  return useStore(useApp().arrangement, select, equal);
}

export function useSequenceView<T>(select: (view: SequenceView) => T, equal?: Equal<T>): T {
  return useStore(useApp().sequence, select, equal);
}

/**
 * Registers a callback that draws outside React whenever something may have changed. The latest `painter` is called.
 *
 * @param rate how often it is called during playback
 */
export function usePainter(painter: Painter, rate: PaintRate = 'publish'): void {
  const { scheduler } = useApp();
  const [failure, setFailure] = useState<{ readonly error: unknown }>();
  if (failure !== undefined) throw failure.error; // to the region's error boundary
  const newest = useRef(painter);
  useEffect(() => {
    newest.current = painter;
    scheduler.painterChanged();
  }, [painter, scheduler]);
  useEffect(
    () =>
      scheduler.register(
        (run, nowMs) => newest.current(run, nowMs),
        rate,
        (error) => setFailure({ error }),
      ),
    [scheduler, rate],
  );
}

/**
 * Like {@link useFrame}, for data that also changes with time alone. The frame is that of the latest publish tick, so a render
 * between ticks selects the same value. Otherwise a query keyed by the time would be repeated by the render of its own result.
 */
export function useTimedFrame<T>(select: (frame: Frame) => T, equal?: Equal<T>): T {
  const run = useRun();
  const { scheduler } = useApp();
  const subscribe = useCallback(
    (listener: () => void) => {
      const ends = [run.subscribe(listener), scheduler.register(listener, 'publish')];
      return () => void ends.map((end) => end());
    },
    [run, scheduler],
  );
  return useSelected(subscribe, run.timedFrame, select, equal);
}

/**
 * True until the first trace rows arrive, which may never happen. Meanwhile the members are drawn but inert, and the other regions
 * are empty.
 */
export function useIsStarting(): boolean {
  const run = useRun();
  return useRunState(() => !hasVisibleFrame(run));
}

/** A challenge belongs to the run, so a file or a link can have one in any activity. */
export function useHasChallenge(): boolean {
  return useRunState(({ annotations }) => annotations.challenge !== undefined);
}

/** Subscribes to a media query. */
export function useMedia(query: string): boolean {
  const app = useApp();
  const media = useMemo(() => app.media(query), [app, query]);
  return useSyncExternalStore(
    useCallback(
      (listener: () => void) => {
        media.addEventListener('change', listener);
        return () => media.removeEventListener('change', listener);
      },
      [media],
    ),
    () => media.matches,
  );
}

/** Selects from a zustand store. Unlike zustand's own hook, it takes a function that compares the selected values. */
export function useStore<S>(store: ReadableStore<S>): S;
export function useStore<S, T>(store: ReadableStore<S>, select: (state: S) => T, equal?: Equal<T>): T;
export function useStore<S>(store: ReadableStore<S>, select = (state: S): unknown => state, equal?: Equal<unknown>): unknown {
  return useSelected(store.subscribe, store.getState, select, equal);
}

/** @param source returns the same object until the state changes */
export function useSelected<S, T>(
  subscribe: (listener: () => void) => () => void,
  source: () => S,
  select: (state: S) => T,
  equal: Equal<T> = Object.is,
): T {
  // Memoized, because React compares snapshots by identity and reads them several times per change.
  const last = useRef<{ readonly from: S; readonly selector: (state: S) => T; readonly value: T } | undefined>(undefined);
  const snapshot = (): T => {
    const from = source();
    const known = last.current;
    if (known !== undefined && known.from === from && known.selector === select) return known.value;
    const found = select(from);
    // Selecting can reveal that a frame is out of date.
    if (source() !== from) return snapshot();
    const value = known !== undefined && equal(known.value, found) ? known.value : found;
    last.current = { from, selector: select, value };
    return value;
  };
  return useSyncExternalStore(subscribe, snapshot, snapshot); // the third argument is for server rendering
}

/** The members' sites, by ordinal − 1; empty for a network without sites. */
export function useSites(): readonly Site[] {
  const { scenario } = useRun();
  return useMemo(() => sitesOf(scenario), [scenario]);
}

/** The calls up to this one are the page's example, or belong to an earlier topic of the companion. */
export function useExampleCalls(): number {
  const run = useRun();
  return usePageState(({ exampleCalls }) => exampleCalls?.get(run)) ?? run.exampleCalls;
}

/** The virtual time at which the user last cleared the screen; 0 = never. */
export function useClearedAt(): number {
  return useStore(userStateOf(useRun()), ({ clearedAt }) => clearedAt) ?? 0;
}
