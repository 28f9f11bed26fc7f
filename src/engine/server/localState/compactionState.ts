/** Member state for running compactions and for the automatic compactor (`autoCompaction.ts`). */
import type { UnaryResponse } from '../api/index.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { AutoCompaction } from '../process/serverFlags.ts';

export const HOUR = 3_600_000_000;
/** Checks per compaction interval. etcd: retryDivisor. */
const CHECKS_PER_INTERVAL = 10;
/** etcd: revInterval, 5 min. */
const REVISION_INTERVAL = 300_000_000;

export interface Compaction {
  /** Virtual µs at which the running compaction began. */
  startedAt: number;
  waits: readonly PhysicalWait[];
  /** Undefined if auto-compaction is disabled. */
  compactor: Compactor | undefined;
}

/** An applied physical compaction whose client is waiting for it to finish. */
export interface PhysicalWait {
  readonly call: CallId;
  readonly revision: number;
  readonly response: UnaryResponse;
  /** When the call began and when it was applied, in virtual µs. */
  readonly startedAt: number;
  readonly appliedAt: number;
}

/** State of the automatic compactor. Times are in virtual µs. */
export interface Compactor {
  /** Time of the next check; undefined while a proposed compaction is pending. */
  readonly nextCheckAt: number | undefined;
  /** The revision at each recent check, oldest first. Periodic mode only. */
  readonly samples: readonly number[];
  /** Revision of the last successful compaction. */
  readonly lastRevision: number;
  /** Time of the last successful compaction, or of the process start. Periodic mode only. */
  readonly lastSuccess: number;
  /** The first full period has elapsed. Periodic mode only. */
  readonly hasFirstPeriodElapsed: boolean;
}

export function createCompaction(now: number): Compaction {
  return { startedAt: now, waits: [], compactor: undefined };
}

/** Creates the compactor after log replay. Returns undefined if auto-compaction is disabled. */
export function createCompactor(config: AutoCompaction | undefined, now: number, revision: number): Compactor | undefined {
  if (config === undefined) return undefined;
  const samples = config.mode === 'periodic' ? [revision] : [];
  return {
    nextCheckAt: now + compactorCheckInterval(config),
    samples,
    lastRevision: 0,
    lastSuccess: now,
    hasFirstPeriodElapsed: false,
  };
}

/** Virtual µs between checks: 5 min in revision mode, otherwise a tenth of the period, up to 6 min. */
export function compactorCheckInterval(config: AutoCompaction): number {
  return config.mode === 'revision' ? REVISION_INTERVAL : Math.min(config.period, HOUR) / CHECKS_PER_INTERVAL;
}
