/** Explains the progress of the user's open command. */

import { requestProgressOf } from '../facts/requestProgress.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { isAutomaticCall } from '../frame/keepAlives.ts';
import { observedElection } from '../frame/lockContenders.ts';
import { typedCommandOf } from '../frame/typedCommand.ts';
import { resultOf } from '../results/index.ts';
import type { Finding } from './explanation.ts';
import { explainTransfer } from './members.ts';
import type { Situation } from './situation.ts';

/** Explains the open request of the command that began with the call `first`, unless it waits for other clients by design. */
export function explainCommand(first: number, situation: Situation): Finding | undefined {
  const { frame, isWithheld } = situation;
  const { log, byCall } = frame.callIndex;
  const ended = byCall.get(first)?.result;
  const client = (log.open.get(first) ?? ended)?.client;
  const call = frame.calls.findLast((each) => each.id >= first && each.client === client && isAwaited(frame, each));
  if (call === undefined) {
    // The command may be between two of its requests, as `lock` is after its lease is granted.
    const isLatest = frame.calls.findLast((each) => each.client === client)?.id === first;
    if (resultOf(frame, first)?.type === 'running') return inProgress(ended?.typed ?? '', first);
    const command = ended?.type === 'leaseGranted' && isLatest && ended.command;
    return command ? inProgress(command.split(' ')[0] ?? '', first) : undefined;
  }
  if (call.changes === 'leader')
    return { ...inProgress('move-leader', call.id), why: situation.leader && explainTransfer(frame, situation.leader) };
  const { wait, ...progress } = requestProgressOf(frame, call, isWithheld);
  return {
    activity: { type: 'command', command: typedCommandOf(frame, call), call: call.id, ...progress },
    why: wait ?? { type: 'none' },
  };
}

function inProgress(command: string, call: number): Finding {
  return { activity: { type: 'command', command, call, phase: 'asked', completes: 'yes', claims: [] }, why: { type: 'none' } };
}

function isAwaited(frame: Frame, call: CallFrame): boolean {
  const { state, watch, partOf, command, isBackground } = call;
  if (state !== 'open' || watch !== undefined || isBackground || observedElection(command) !== undefined) return false;
  return partOf === undefined ? !isAutomaticCall(frame, call) : partOf.step === 'enqueue' || partOf.step === 'release';
}
