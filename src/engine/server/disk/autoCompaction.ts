/**
 * Automatic compaction, periodic or by revision count, which bounds the key history
 * (etcd-io/etcd:server/etcdserver/api/v3compactor). Every member runs the timer, but only the leader proposes compactions.
 */
import { goDuration } from '../../../base/index.ts';
import { currentRevision } from '../../kv/index.ts';
import { beginInternalWrite } from '../calls/writes.ts';
import { ANONYMOUS } from '../codec/loggedRequests.ts';
import { type Compactor, compactorCheckInterval, HOUR } from '../localState/compactionState.ts';
import type { InternalOutcome } from '../localState/writeState.ts';
import { writeServerLine } from '../logging/logger.ts';
import type { AutoCompaction } from '../process/serverFlags.ts';
import type { LineField, LineLevel } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';

/** Runs the compactor's check when it is due, and proposes a compaction if one is needed. */
export function tickCompactor(member: Member): void {
  const { compactor } = member.compaction;
  const config = member.config.options?.autoCompaction;
  if (compactor === undefined || config === undefined) return;
  if (compactor.nextCheckAt === undefined || member.now < compactor.nextCheckAt) return;
  const isPaused = member.clock.knownLeader !== member.config.id;
  const revision = isPaused ? undefined : dueRevision(member, config, compactor);
  if (revision === undefined) {
    // Checks stay exactly one interval apart, even if the tick that runs one is late.
    member.compaction.compactor = {
      ...compactor,
      nextCheckAt: compactor.nextCheckAt + compactorCheckInterval(config),
      samples: nextSamples(member, config, compactor),
    };
    return;
  }
  member.compaction.compactor = { ...compactor, nextCheckAt: undefined, hasFirstPeriodElapsed: true };
  logCompaction(member, 'info', `starting auto ${config.mode} compaction`, revision, config);
  beginInternalWrite(member, { type: 'compaction', revision, physical: false }, ANONYMOUS);
}

/** Logs the outcome of an automatic compaction and schedules the next check. */
export function onCompacted(member: Member, { request, startedAt, error }: InternalOutcome): void {
  const { compactor } = member.compaction;
  const config = member.config.options?.autoCompaction;
  if (compactor === undefined || config === undefined || request.type !== 'compaction') return;
  const { revision } = request;
  const isDone = error === undefined || error === 'compacted'; // another request compacted it first
  const rest = { nextCheckAt: member.now + compactorCheckInterval(config), samples: nextSamples(member, config, compactor) };
  if (isDone) {
    logCompaction(member, 'info', `completed auto ${config.mode} compaction`, revision, config, [
      ['took', goDuration(member.now - startedAt)],
    ]);
    member.compaction.compactor = { ...compactor, ...rest, lastRevision: revision, lastSuccess: member.now };
  } else {
    logCompaction(member, 'warn', `failed auto ${config.mode} compaction`, revision, config, [
      ['retry-interval', goDuration(compactorCheckInterval(config))],
      ['error', internalErrorText(error)],
    ]);
    member.compaction.compactor = { ...compactor, ...rest };
  }
}

/** The revision to compact at now, or undefined if no compaction is due. */
function dueRevision(member: Member, config: AutoCompaction, compactor: Compactor): number | undefined {
  if (config.mode === 'revision') {
    const revision = currentRevision(member.kv) - config.retention;
    return revision <= 0 || revision === compactor.lastRevision ? undefined : revision;
  }
  const interval = compactor.hasFirstPeriodElapsed ? Math.min(config.period, HOUR) : config.period;
  const [revision = 1] = compactor.samples;
  return member.now - compactor.lastSuccess < interval || revision === compactor.lastRevision ? undefined : revision;
}

/** Appends the current revision to the samples and drops those older than the retention period. */
function nextSamples(member: Member, config: AutoCompaction, { samples }: Compactor): readonly number[] {
  if (config.mode === 'revision') return samples;
  const maxSamples = Math.floor(config.period / compactorCheckInterval(config)) + 1;
  return [...samples, currentRevision(member.kv)].slice(-maxSamples);
}

function logCompaction(
  member: Member,
  level: LineLevel,
  message: string,
  revision: number,
  config: AutoCompaction,
  more: readonly LineField[] = [],
): void {
  const retention: LineField =
    config.mode === 'periodic'
      ? ['compact-period', goDuration(config.period)]
      : ['revision-compaction-retention', config.retention];
  writeServerLine(member, level, message, [['revision', revision], retention, ...more]);
}
