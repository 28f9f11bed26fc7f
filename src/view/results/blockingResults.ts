/** The results of commands that keep running, which change with the playhead: `lock`, `elect` and `watch`. */

import { keyText } from '../../base/index.ts';
import type { CommandResult, ResultContext } from '../frame/commandResult.ts';
import { exactTime, hasPassed } from '../frame/discreteState.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { type LockSession, observedElection } from '../frame/lockContenders.ts';
import { holderOf, lockStatusOf } from '../selectors/lockStatus.ts';
import { storeLagOf } from '../selectors/storeLag.ts';
import { requestedRangeOf } from './requestedRange.ts';
import { timeOf } from './staleness.ts';

/** The state of the command that a call belongs to. Undefined if the call's own result says all there is. */
export function blockingResultOf(frame: Frame, call: number): CommandResult | undefined {
  const session = frame.lockSessions?.find(({ calls, renewalCall }) => renewalCall === call || calls.includes(call));
  return session === undefined ? (watchResult(frame, call) ?? observerResult(frame, call)) : lockResult(frame, session, call);
}

/** The results of the contenders whose keys an entry has changed, which no response may have reported. */
export function contenderResults(frame: Frame, index = 0): readonly CommandResult[] {
  const changes = frame.changesAt.get(index) ?? [];
  return (frame.lockSessions ?? []).flatMap((session) => {
    const ownKey = keyText(session.key);
    return (changes.some(({ key }) => key === ownKey) && lockResult(frame, session, session.calls[0] ?? 0)) || [];
  });
}

function lockResult(frame: Frame, session: LockSession, call: number): CommandResult | undefined {
  const endOf = (id: number | undefined) => {
    const result = frame.callIndex.byCall.get(id ?? 0)?.result;
    return result !== undefined && result.at <= frame.time ? result : undefined;
  };
  const first = endOf(session.calls[0]);
  const last = endOf(session.calls.at(-1));
  // A waiter cancels its own watch when the key before it is deleted.
  const hasFailed = last?.type === 'failed' && (last.cause !== 'canceled' || session.step !== 'wait');
  if (first?.type !== 'txn' || hasFailed || (session.step === 'release' && call === session.calls.at(-1) && !last))
    return undefined;
  const status = lockStatusOf(frame, session);
  if (status === undefined) return undefined;
  const generation = frame.newCluster?.generation ?? 0;
  const leftAt = status.state === 'left' ? timeOf(frame.callIndex.log.appliedAt, generation, status.departure.index) : 0;
  const { client, member, request, begunAt, range, revision, entry } = first;
  const at = Math.max((endOf(call) ?? first).at, hasPassed(frame, leftAt) ? leftAt : exactTime(frame));
  return { type: 'lock', status, call, client, member, request, begunAt, at, range, revision, entry };
}

function observerResult(frame: Frame, call: number): CommandResult | undefined {
  const logged = frame.callIndex.byCall.get(call)?.result;
  const ended = logged !== undefined && logged.at <= frame.time ? logged : undefined;
  const own = ended ?? frame.calls.find(({ id, kind }) => id === call && kind === 'watch');
  const name = observedElection(own?.command);
  if (own === undefined || name === undefined || ended?.type === 'leaseGranted') return undefined;
  const { client, member, begunAt, command } = own;
  // It cancels its own watch whenever the winner changes.
  const isRunning = frame.calls.some((each) => each.client === client && each.command === command && each.state === 'open');
  if (!isRunning && ended?.type !== 'get') return undefined;
  const context = { call, client, member, begunAt, at: ended?.at ?? begunAt, range: undefined, revision: 0, entry: undefined };
  return { type: 'observer', name, winner: holderOf(frame, name), request: 'range', ...context };
}

function watchResult(frame: Frame, call: number): CommandResult | undefined {
  const watch = frame.calls.find(({ id, kind, state }) => id === call && kind === 'watch' && state === 'open');
  const lag = watch?.answer && storeLagOf(frame, watch.member);
  return watch && lag && { type: 'watchBehind', ...lag, ...watchContext(watch) };
}

type WatchCall = Pick<CallFrame, 'id' | 'client' | 'member' | 'begunAt'>;

/** The state of an open watch, for the headline; a label shows its latest event instead. Undefined until it is created. */
export function watchStateOf({ callIndex, faults, time }: Frame, watch: WatchCall): CommandResult | undefined {
  const ended = callIndex.byCall.get(watch.id);
  const open = callIndex.log.open.get(watch.id);
  const start = (ended ?? open)?.watch;
  const range = open?.request.type === 'watch' ? open.request : ended?.result.range;
  if (start === undefined || range === undefined || start.at > time) return undefined;
  const replayed = start.replays.reduce((sum, { at, count }) => (at <= time ? sum + count : sum), 0);
  const isPaused = faults.pausedClients.includes(watch.client);
  const clientFault = faults.isolatedClients.includes(watch.client) ? 'isolated' : isPaused ? 'paused' : undefined;
  const keys = requestedRangeOf(range);
  const isRevisionChosen = start.from !== start.revision + 1;
  return { type: 'watching', keys, isRevisionChosen, revision: start.from, replayed, clientFault, ...watchContext(watch) };
}

function watchContext({ id: call, client, member, begunAt }: WatchCall): Omit<ResultContext, 'revision'> {
  return { call, client, member, request: 'watch', begunAt, at: begunAt, range: undefined, entry: undefined };
}
