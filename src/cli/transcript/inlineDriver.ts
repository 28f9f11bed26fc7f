/** Drives an inline run and the console programs that wait on it, in shared virtual time. */
import {
  actInline,
  advanceInline,
  type Caller,
  createCallers,
  type InlineRun,
  type ReleasedOutput,
  type SimTime,
} from '../../sim/index.ts';

export interface InlineDriver {
  readonly run: InlineRun;
  /** Creates a separate client for each process. */
  createTarget(): Caller;
  /** Advances virtual time to `until`, or until `isDone` returns true after an event. */
  advanceTo(until: SimTime, isDone?: () => boolean): void;
}

interface DriverHooks extends Pick<Parameters<typeof createCallers>[0], 'memberAdded'> {
  /** Is called before the programs get the advance's responses. */
  onAdvance?(released: ReleasedOutput, live: SimTime): void;
}

/** @param ordinalOf the member that listens at an address, 0 for none */
export function createInlineDriver(
  run: InlineRun,
  ordinalOf: (endpoint: string) => number,
  { onAdvance, ...hooks }: DriverHooks = {},
): InlineDriver {
  const live = () => run.kernel.now;
  const act = (action: Parameters<typeof actInline>[1]) => {
    actInline(run, action);
    return true;
  };
  const callers = createCallers({ live, act, ordinalOf, firstCall: 1, ...hooks });
  let clients = 0;
  return {
    run,
    createTarget: () => callers.of(++clients),
    advanceTo(until, isDone = () => false) {
      while (live() < until && !isDone()) {
        // An overdue sleeper is woken immediately.
        const next = Math.min(until, Math.max(live(), callers.nextWake(Number.NEGATIVE_INFINITY)));
        // Stopping at each trace row lets a waiting program continue in the microsecond after its response.
        const released = advanceInline(run, next, callers.isWaiting() ? 'row' : undefined);
        onAdvance?.(released, live());
        callers.dispatch(released.notifications, live(), released.actions);
      }
    },
  };
}
