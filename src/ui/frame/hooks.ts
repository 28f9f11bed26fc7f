/** Narrow looks into run and stores. A component renders again only when what it selected has changed. */
import { useCallback, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { StoreApi } from 'zustand/vanilla';
import type { Frame } from '../../view/index.ts';
import type { Run, RunState } from '../../workers/index.ts';
import type { Arrivals } from '../stores/arrivals.ts';
import type { Branches } from '../stores/branches.ts';
import type { Desk } from '../stores/desk.ts';
import type { Panels } from '../stores/panels.ts';
import type { Recent } from '../stores/recent.ts';
import type { Restoring } from '../stores/restoring.ts';
import type { Runs } from '../stores/runs.ts';
import type { Selection } from '../stores/selection.ts';
import type { Settings } from '../stores/settings.ts';
import type { Toasts } from '../stores/toasts.ts';
import type { Verbs } from '../stores/verbs.ts';
import { useHouse } from './context.tsx';
import type { Painter, Turn } from './scheduler.ts';

export { PHONE } from './media.ts';

type Equal<T> = (a: T, b: T) => boolean;

/** The run on the page. */
export function useRun(): Run {
  return useRuns((runs) => runs.run);
}

export function useRuns<T>(select: (runs: Runs) => T, equal?: Equal<T>): T {
  return useStore(useHouse().runs, select, equal);
}

export function useRecent<T>(select: (recent: Recent) => T): T {
  return useStore(useHouse().recent, select);
}

/** Whether there is anything to tell of a run. On its way to where it opens nothing of it is shown, and one that has failed has its past. */
export function hasPicture(run: Run): boolean {
  const { phase } = run.state();
  return phase === 'ready' || (phase === 'starting' ? run.playhead() : run.live()) > 0;
}

/** Counts the runs of this page: another number is another cluster. */
export function useGeneration(): number {
  return useRuns((runs) => runs.generation);
}

/** From what changes in steps: playing, pace, waiting, … */
export function useRunState<T>(select: (state: RunState) => T, equal?: Equal<T>): T {
  const run = useRun();
  return useSelected(
    useCallback((listener: () => void) => run.subscribe(listener), [run]),
    run.state,
    select,
    equal,
  );
}

/**
 * From the picture at the playhead, looked at whenever the run's state changes (its `revision` counts what is discrete).
 * What moves every frame belongs to {@link usePainter}. Select narrowly; hand in `equal` (e.g. {@link shallow}) for fresh objects.
 */
export function useFrame<T>(select: (frame: Frame) => T, equal?: Equal<T>): T {
  const run = useRun();
  return useSelected(
    useCallback((listener: () => void) => run.subscribe(listener), [run]),
    run.told,
    select,
    equal,
  );
}

export function useSettings<T>(select: (settings: Settings) => T, equal?: Equal<T>): T {
  return useStore(useHouse().settings, select, equal);
}

export function useSelection<T>(select: (selection: Selection) => T, equal?: Equal<T>): T {
  return useStore(useHouse().selection, select, equal);
}

export function useToasts<T>(select: (toasts: Toasts) => T, equal?: Equal<T>): T {
  return useStore(useHouse().toasts, select, equal);
}

export function useVerbs<T>(select: (verbs: Verbs) => T, equal?: Equal<T>): T {
  return useStore(useHouse().verbs, select, equal);
}

export function useDesk<T>(select: (desk: Desk) => T, equal?: Equal<T>): T {
  return useStore(useHouse().desk, select, equal);
}

export function useRestoring<T>(select: (restoring: Restoring) => T, equal?: Equal<T>): T {
  return useStore(useHouse().restoring, select, equal);
}

export function useArrivals<T>(select: (arrivals: Arrivals) => T, equal?: Equal<T>): T {
  return useStore(useHouse().arrivals, select, equal);
}

export function useBranches<T>(select: (branches: Branches) => T, equal?: Equal<T>): T {
  return useStore(useHouse().branches, select, equal);
}

export function usePanels<T>(select: (panels: Panels) => T, equal?: Equal<T>): T {
  return useStore(useHouse().panels, select, equal);
}

/**
 * Draws or writes outside React, when something may have changed. The newest `painter` is the one that is called.
 *
 * @param turn how often, while time runs; words left out
 */
export function usePainter(painter: Painter, turn: Turn = 'words'): void {
  const { scheduler } = useHouse();
  const newest = useRef(painter);
  useEffect(() => {
    newest.current = painter;
    scheduler.renew();
  }, [painter, scheduler]);
  useEffect(() => scheduler.register((run, nowMs) => newest.current(run, nowMs), turn), [scheduler, turn]);
}

/**
 * The picture for whom nobody looks at: while time runs it is another one twice a second, for a voice reads no faster. Whenever time stands
 * it is that moment's.
 */
export function useSpokenFrame(): Frame {
  const run = useRun();
  const [frame, setFrame] = useState(() => run.told());
  const spokenAt = useRef(Number.NEGATIVE_INFINITY);
  usePainter((shown, nowMs) => {
    if (shown.state().playing && nowMs - spokenAt.current < SPEAK_EVERY) return;
    spokenAt.current = nowMs;
    setFrame(shown.frame());
  });
  return frame;
}

/** ms */
const SPEAK_EVERY = 500;

/** A number or text from the picture at the playhead that time alone may change as well. */
export function useMoment<T extends number | string | undefined>(select: (frame: Frame) => T): T {
  const run = useRun();
  const [, setSeen] = useState<T>();
  usePainter((shown) => setSeen(select(shown.frame())));
  return select(run.frame());
}

/** Whether two records or lists have the same fields, one level deep. */
export function shallow<T>(a: T, b: T): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => Object.is(item, b[i]));
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const left = Object.entries(a);
  const right = new Map(Object.entries(b));
  return left.length === right.size && left.every(([key, value]) => right.has(key) && Object.is(value, right.get(key)));
}

/** Whether a media query holds, followed. */
export function useMedia(query: string): boolean {
  const house = useHouse();
  const media = useMemo(() => house.media(query), [house, query]);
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

function useStore<S, T>(store: StoreApi<S>, select: (state: S) => T, equal?: Equal<T>): T {
  return useSelected(store.subscribe, store.getState, select, equal);
}

/** @param source the same object until something in it changes */
function useSelected<S, T>(
  subscribe: (listener: () => void) => () => void,
  source: () => S,
  select: (state: S) => T,
  equal: Equal<T> = Object.is,
): T {
  // The same object as long as it says the same, for React compares snapshots by identity; and it asks several times for one change.
  const last = useRef<{ readonly from: S; readonly by: (state: S) => T; readonly value: T } | undefined>(undefined);
  const snapshot = () => {
    const from = source();
    const known = last.current;
    if (known !== undefined && known.from === from && known.by === select) return known.value;
    const found = select(from);
    const value = known !== undefined && equal(known.value, found) ? known.value : found;
    last.current = { from, by: select, value };
    return value;
  };
  return useSyncExternalStore(subscribe, snapshot, snapshot); // the second is for a page that is rendered to a text
}
