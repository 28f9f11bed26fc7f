/** Explains the result of a command as it was recorded, and the state of a lock or a watch at the playhead. */

import { explainActiveFaults } from '../facts/blockingFaults.ts';
import { alarmAt } from '../frame/alarms.ts';
import type { Change } from '../frame/changeTypes.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import type { LockSession } from '../frame/lockContenders.ts';
import { blockingResultOf, watchStateOf } from '../results/blockingResults.ts';
import { resultOf } from '../results/selectResult.ts';
import type { ClusterActivity, Finding } from './explanation.ts';
import type { Situation } from './situation.ts';

export function explainResult(
  change: Change & { readonly type: 'result' },
  activity: ClusterActivity,
  { frame, leader }: Situation,
): Finding | undefined {
  if (activity.type !== 'result') return { activity, why: { type: 'watchNeedsLeader' } };
  const { result } = activity;
  // A command that observes an election keeps running, so the current winner is read from the frame.
  if (result.type === 'observer')
    return findingOf(
      resultOf(frame, frame.calls.findLast(({ client, isBackground }) => client === result.client && !isBackground)?.id ?? 0),
    );
  if (
    result.type === 'failed' &&
    result.error === 'mvcc: database space exceeded' &&
    leader &&
    alarmAt(frame, leader) === 'nospace'
  )
    return { activity, why: { type: 'alarm', alarm: 'nospace' } };
  const skipped = frame.changeList.findLast((each) => each.type === 'watchSkipped' && each.writeCall === change.ended);
  if (skipped?.type === 'watchSkipped' && ['put', 'delete', 'txn'].includes(result.type))
    return { activity, why: { type: 'condition', condition: skipped } };
  const hasTransferFailed = result.type === 'failed' && result.request === 'moveLeader' && result.cause === 'timeout';
  if (hasTransferFailed && result.member === leader?.ordinal && leader.changedAt <= result.begunAt)
    return { activity, why: explainActiveFaults(frame) ?? { type: 'transferTimeout' } };
  return { activity, why: { type: 'result', result, request: result.type === 'failed' ? change.state : undefined } };
}

/** Explains the latest typed watch that passes the test. Under a workload its lag changes too fast to read. */
export function explainWatch(frame: Frame, test: (watch: CallFrame) => boolean): Finding | undefined {
  const watch = frame.calls.findLast((call) => call.watched !== undefined && call.state === 'open' && test(call));
  const lag = watch?.watch?.latestChange === 0 && frame.faults.workload === undefined ? resultOf(frame, watch.id) : undefined;
  return watch && findingOf(lag ?? watchStateOf(frame, watch));
}

export function explainLock(frame: Frame, session: LockSession | undefined): Finding | undefined {
  return findingOf(blockingResultOf(frame, session?.calls[0] ?? 0));
}

function findingOf(result: CommandResult | undefined): Finding | undefined {
  return result && { activity: { type: 'result', result }, why: { type: 'result', result, request: undefined } };
}
