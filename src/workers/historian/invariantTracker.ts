/**
 * Runs the invariant monitor on the historian's replay. The monitor must see a run from time 0, so in a resumed run it follows the
 * backfill, and then catches up with what has been played meanwhile.
 */
import {
  advanceInline,
  checkReleased,
  cloneInlineRun,
  createMonitor,
  firstExceptions,
  type InlineRun,
  loadJournal,
  type Monitor,
  type ReleasedOutput,
  SECOND,
  watchRun,
} from '../../sim/index.ts';
import type { MonitorUpdate } from '../shared/protocol.ts';

export interface InvariantTracker {
  readonly monitor: Monitor;
  check(released: ReleasedOutput): void;
  /** Continues from the end of the backfill to the time of `current`, and follows `current` from then on. */
  catchUp(backfilled: InlineRun, current: InlineRun): void;
  /** The findings that have changed since the last call. */
  takeUpdate(): MonitorUpdate;
}

/** @param run must be at time 0 */
export function createInvariantTracker(run: InlineRun): InvariantTracker {
  const monitor = createMonitor(run);
  const findings = () => ({
    violations: monitor.findings.violations,
    panics: monitor.panics,
    exceptions: firstExceptions(monitor.findings),
  });
  let sent = findings();
  return {
    monitor,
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
