/** Queries the historian at the playhead, throttled and with one request in flight at a time. */
import { useEffect, useRef, useState } from 'react';
import { deepEqual } from '../../../base/index.ts';
import type { RunHistory } from '../../../workers/index.ts';
import { useApp } from '../appContext.tsx';
import { useRun, useRunState } from '../hooks.ts';

/** Minimum real time between two queries of one panel. */
const THROTTLE_MS = 200;

const mountedQueries = new Map<QueryThrottle, RunHistory>();

/** Whether a component is still waiting for a result about this run. */
export function hasPendingQuery(run: RunHistory): boolean {
  return [...mountedQueries].some(([throttle, queried]) => queried === run && throttle.isPending());
}

/**
 * Repeats the query whenever `key` changes, at most five times a second. A result that equals the previous one keeps its identity.
 *
 * @param key the query's parameters, and the frame state on which its result depends
 * @param query is passed the time just after the playhead, so that the result includes events at the playhead
 * @param frameKey a further key that is read whenever the run publishes its state. Its changes cause no render by themselves
 * @returns undefined until the first result
 */
export function useHistoryQuery<T>(
  key: string,
  query: (run: RunHistory, time: number) => Promise<T>,
  frameKey?: (nowMs: number) => string,
): T | undefined {
  const run = useRun();
  const phase = useRunState((state) => state.phase);
  const [result, setResult] = useState<T | undefined>(undefined);
  const latestQuery = useRef(query);
  latestQuery.current = query;
  const throttle = useRef<QueryThrottle | undefined>(undefined);

  useEffect(() => {
    const created = createQueryThrottle(async () => {
      const next = await latestQuery.current(run, run.playhead() + 1);
      return () => setResult((before) => (deepEqual(before, next) ? before : next));
    });
    throttle.current = created;
    mountedQueries.set(created, run);
    return () => {
      mountedQueries.delete(created);
      throttle.current = undefined;
      created.dispose();
    };
  }, [run]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: queries again for each key, and for each run's new throttle
  useEffect(() => {
    if (phase === 'ready') throttle.current?.request();
  }, [key, phase, run]);

  const { scheduler } = useApp();
  useEffect(() => {
    if (frameKey === undefined || phase !== 'ready') return;
    let last: string | undefined;
    return scheduler.register((_, nowMs) => {
      const next = frameKey(nowMs);
      if (next !== last) throttle.current?.request();
      last = next;
    }, 'publish');
  }, [frameKey, phase, scheduler]);
  return result;
}

interface QueryThrottle {
  /** Runs the query now, or as soon as the throttle allows. */
  request(): void;
  isPending(): boolean;
  /** Stops querying and discards a pending result. */
  dispose(): void;
}

/** @param query resolves to a callback that applies the result, which is skipped if the throttle has been disposed meanwhile */
export function createQueryThrottle(query: () => Promise<() => void>): QueryThrottle {
  let isRequested = false;
  let isBusy = false;
  let isDisposed = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function runQuery(): void {
    timer = undefined;
    if (!isRequested || isBusy || isDisposed) return;
    isRequested = false;
    isBusy = true;
    query().then(
      (apply) => settle(apply),
      // The run has ended, or has failed and reports that itself.
      () => settle(undefined),
    );
    timer = setTimeout(runQuery, THROTTLE_MS);
  }

  function settle(apply: (() => void) | undefined): void {
    isBusy = false;
    if (isDisposed) return;
    apply?.();
    if (timer === undefined) runQuery();
  }

  return {
    request() {
      isRequested = true;
      if (timer === undefined) runQuery();
    },
    isPending: () => isRequested || isBusy,
    dispose() {
      isDisposed = true;
      clearTimeout(timer);
    },
  };
}
