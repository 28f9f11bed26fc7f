/** Quorum status of a client's request that is lost, is stuck, or waits for ReadIndex. */
import { canServe, modelOf } from '../availability/index.ts';
import { diagnoseRequest } from '../diagnosis/index.ts';
import { outlookOf } from '../facts/fate.ts';
import { requestProgressOf } from '../facts/requestProgress.ts';
import { pendingWriteOutcomeOf, requestStateOf } from '../facts/requestState.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { shortKey, shortValue } from '../frame/keyChanges.ts';
import type { RequestStatus } from './types.ts';

/** The requests that have reached a member and have no response, oldest first. */
export function requestStatuses(frame: Frame): readonly RequestStatus[] {
  const waiting = frame.calls.filter(({ state, answer, kind }) => state === 'open' && answer === undefined && kind !== 'watch');
  return waiting.flatMap((call) => requestStatus(frame, call) ?? []);
}

function requestStatus(frame: Frame, call: CallFrame): RequestStatus | undefined {
  const member = frame.members[call.member - 1];
  const state = requestStateOf(frame, call);
  if (member === undefined || state === undefined || state.type === 'notConnected') return undefined;
  const progress = requestProgressOf(frame, call);
  const outcome = pendingWriteOutcomeOf(frame, call);
  const isSafe = outcome === 'open' && call.index > 0 && outlookOf(frame, call) === 'safe';
  const safety = progress.completes === 'no' ? 'safeButBlocked' : 'safe';
  const kind = call.kind === 'get' ? 'read' : 'write';
  // A request that only waits for an election is left to the election's own status.
  const needsAction = ['forwarded', 'readApply'].includes(state.type) || canServe(modelOf(frame), member, kind) === 'no';
  return {
    type: 'request',
    call: { kind: call.kind, key: shortKey(call.key), value: shortValue(call.value), deadline: call.deadline },
    member: member.name,
    state,
    ...progress,
    quorum: frame.quorum,
    diagnosis: progress.isStuck && needsAction ? diagnoseRequest(frame, member, kind, { call }) : undefined,
    outcome: isSafe ? safety : outcome,
  };
}
