/** Quorum status of a linearizable read (ReadIndex) that waits for the leader to confirm its leadership. */
import type { Flight, Frame, MemberFrame } from '../frame/frame.ts';
import { stuckCall } from './blocked.ts';
import type { QuorumStatusData } from './types.ts';

/** Infers the read's phase from the messages in flight. A serializable read is answered immediately and never appears here. */
export function readIndexStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const call = frame.calls.find(
    (each) => each.kind === 'get' && each.state === 'open' && each.answer === undefined && each.arrivesAt <= frame.time,
  );
  if (call === undefined) return undefined;
  const isInFlight = (matches: (flight: Flight) => boolean) =>
    frame.flights.some((flight) => flight.lostAt === undefined && matches(flight));
  const phase = isInFlight((flight) => flight.kind === 'readIndexAnswer' && flight.to === call.member)
    ? 'answers'
    : isInFlight((flight) => flight.carriesRead)
      ? 'confirms'
      : isInFlight((flight) => flight.kind === 'readIndex' && flight.from === call.member)
        ? 'asks'
        : undefined;
  if (phase === undefined) return undefined;
  const member = frame.members[call.member - 1]?.name ?? '';
  return { type: 'read', call: stuckCall(call), leader: leader.name, member, phase, others: frame.quorum - 1 };
}
