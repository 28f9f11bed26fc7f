/** Quorum status of a linearizable read (ReadIndex) that waits for the leader to confirm its leadership. */
import { memberName } from '../../base/index.ts';
import { claimConfirmation, modelOf } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { stuckCall } from './blocked.ts';
import type { QuorumStatusData } from './types.ts';

/** The step of the ReadIndex round that is in flight, for a read whose member has asked `leader`. */
export function readIndexStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const call = frame.calls.find(
    ({ kind, state, answer, phase, member }) =>
      kind === 'get' &&
      state === 'open' &&
      answer === undefined &&
      phase.type === 'readIndex' &&
      frame.members[member - 1]?.leader === leader.ordinal,
  );
  if (call === undefined) return undefined;
  const phase = phaseInFlight(frame, call.member);
  if (phase === undefined) return undefined;
  const member = memberName(call.member);
  const claims = claimConfirmation(modelOf(frame), leader);
  return { type: 'read', call: stuckCall(call), leader: leader.name, member, phase, others: frame.quorum - 1, claims };
}

function phaseInFlight(frame: Frame, member: number): 'answers' | 'confirms' | 'asks' | undefined {
  const flights = frame.flights.filter(({ lostAt }) => lostAt === undefined);
  if (flights.some(({ kind, to }) => kind === 'readIndexAnswer' && to === member)) return 'answers';
  if (flights.some(({ carriesRead }) => carriesRead)) return 'confirms';
  return flights.some(({ kind, from }) => kind === 'readIndex' && from === member) ? 'asks' : undefined;
}
