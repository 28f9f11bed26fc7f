/**
 * Pauses a client as SIGSTOP pauses a process: its timers do not fire, it sends nothing, and responses queue up until it resumes.
 */
import type { ConsoleTarget, TargetHandle } from './consoleTarget.ts';

/** Requests that were sent before the pause still reach the cluster, and virtual time goes on. */
export interface PausableTarget extends ConsoleTarget {
  isPaused(): boolean;
  pause(): void;
  /** Runs everything that was queued, in order. */
  resume(): void;
}

/** Wraps a callback so that it is queued during a pause and dropped after a cancel. */
type Defer = <T>(callback: (value: T) => void) => (value: T) => void;

/** @param onLateStart reports the ID of a call that was made during a pause, and so had none when its handle was returned */
export function pausable(target: ConsoleTarget, onLateStart: (id: number) => void = () => {}): PausableTarget {
  let isPaused = false;
  const queue: (() => void)[] = [];

  const start = (begin: (defer: Defer) => TargetHandle): TargetHandle => {
    let isCancelled = false;
    let handle: TargetHandle | undefined;
    const defer: Defer = (callback) => (value) => {
      const run = (): void => {
        if (!isCancelled) callback(value);
      };
      if (isPaused || queue.length > 0) queue.push(run);
      else run();
    };
    if (isPaused)
      defer<void>(() => {
        handle = begin(defer);
        if (handle.id !== undefined) onLateStart(handle.id);
      })();
    else handle = begin(defer);
    return {
      id: handle?.id,
      cancel: () => {
        isCancelled = true;
        handle?.cancel();
      },
    };
  };

  return {
    now: () => target.now(),
    request: (call, onReply, onFailed = () => {}) => start((defer) => target.request(call, defer(onReply), defer(onFailed))),
    openStream: (stream, onEvent, onFailed = () => {}) =>
      start((defer) => target.openStream(stream, defer(onEvent), defer(onFailed))),
    sleep: (duration, onDone, renewedLease) => start((defer) => target.sleep(duration, defer<void>(onDone), renewedLease)),
    isPaused: () => isPaused,
    pause: () => {
      isPaused = true;
    },
    resume: () => {
      isPaused = false;
      while (!isPaused && queue.length > 0) queue.shift()?.();
    },
  };
}
