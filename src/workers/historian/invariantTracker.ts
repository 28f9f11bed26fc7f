/**
 * Runs the invariant monitor on the historian's replay. The monitor must see a run from time 0, so in a resumed run it follows the
 * backfill, and then catches up with what has been played meanwhile.
 */
import {
  advanceInline,
  cloneInlineRun,
  type InlineRun,
  loadJournal,
  type Monitor,
  type ReleasedOutput,
  SECOND,
} from '../../sim/index.ts';
import type { MonitorUpdate } from '../shared/protocol.ts';

type MonitorCode = typeof import('./monitorChunk.ts');

export interface InvariantTracker {
  readonly monitor: Monitor;
  readonly invariantReport: MonitorCode['invariantReport'];
  readonly clientHistoryAt: MonitorCode['clientHistoryAt'];
  readonly writesAfterSnapshot: MonitorCode['writesAfterSnapshot'];
  check(released: ReleasedOutput): void;
  /** Continues from the end of the backfill to the time of `current`, and follows `current` from then on. */
  catchUp(backfilled: InlineRun, current: InlineRun): void;
  /** The findings that have changed since the last call. */
  takeUpdate(): MonitorUpdate;
}

/** @param run must stay at time 0 until this resolves */
export async function loadInvariantTracker(run: InlineRun): Promise<InvariantTracker> {
  const { checkReleased, clientHistoryAt, createMonitor, firstExceptions, invariantReport, watchRun, writesAfterSnapshot } =
    await import('./monitorChunk.ts');
  const monitor = createMonitor(run);
  const findings = () => ({
    violations: monitor.findings.violations,
    panics: monitor.panics,
    exceptions: firstExceptions(monitor.findings),
  });
  let sent = findings();
  return {
    monitor,
    invariantReport,
    clientHistoryAt,
    writesAfterSnapshot,
    check: (released) => checkReleased(monitor, released),
    catchUp(backfilled, current) {
      const copy = cloneInlineRun(backfilled);
      const { now, journal } = current.kernel;
      loadJournal(copy.kernel, journal.slice(copy.kernel.journal.length));
      watchRun(monitor, copy);
      while (copy.kernel.now < now) checkReleased(monitor, advanceInline(copy, Math.min(now, copy.kernel.now + SECOND)));
      watchRun(monitor, current);
    },
    takeUpdate() {
      const before = sent;
      sent = findings();
      const { exceptions } = sent;
      const isSame =
        exceptions.excusedAt === before.exceptions.excusedAt && exceptions.undecidedAt === before.exceptions.undecidedAt;
      return {
        ...(!isSame && { exceptions }),
        ...(sent.violations !== before.violations && { violations: sent.violations }),
        ...(sent.panics !== before.panics && { panics: sent.panics }),
      };
    },
  };
}
