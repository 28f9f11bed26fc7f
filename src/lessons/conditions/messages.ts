/** Raft's message types, as lessons name them. */
import type { FlightKind, Frame } from '../../view/index.ts';

export const MESSAGE_KINDS: Readonly<Record<string, readonly FlightKind[]>> = {
  MsgApp: ['append', 'commit'],
  MsgAppResp: ['ack', 'reject'],
  MsgHeartbeat: ['heartbeat'],
  MsgHeartbeatResp: ['heartbeatAck'],
  MsgPreVote: ['preVote'],
  MsgPreVoteResp: ['preVoteGranted', 'preVoteRefused'],
  MsgVote: ['vote'],
  MsgVoteResp: ['voteGranted', 'voteRefused'],
  MsgSnap: ['snapshot'],
  MsgTimeoutNow: ['timeoutNow'],
  MsgProp: ['forward'],
  MsgReadIndex: ['readIndex'],
  MsgReadIndexResp: ['readIndexAnswer'],
};

/** For steps only: a challenge's conditions are not evaluated at every message. */
export const MESSAGE_FUNCTIONS = { inFlight: { parameters: ['message'], result: 'number', isOptional: true } } as const;

/** The number of messages of a type that have been sent, and have neither arrived nor been lost. */
export function countInFlight({ flights, time }: Frame, type: string): number {
  return flights.filter(
    ({ kind, sentAt, lostAt, arrivesAt }) => MESSAGE_KINDS[type]?.includes(kind) && sentAt <= time && time < (lostAt ?? arrivesAt),
  ).length;
}
