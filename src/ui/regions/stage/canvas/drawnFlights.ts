/** Which parts of the picture a message belongs to. */
import type { Flight, FlightKind } from '../../../../view/index.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';

/** A message is drawn if all of its parts are. */
const PARTS: Readonly<Record<FlightKind, readonly (keyof Drawn)[]>> = {
  append: ['appends'],
  snapshot: ['appends'],
  forward: ['appends'],
  commit: ['appends', 'commit'],
  ack: ['replies'],
  reject: ['replies'],
  heartbeat: ['heartbeats'],
  readIndex: ['heartbeats'],
  readIndexAnswer: ['heartbeats'],
  other: ['heartbeats'],
  heartbeatAck: ['heartbeats', 'replies'],
  preVote: ['votes'],
  preVoteGranted: ['votes'],
  preVoteRefused: ['votes'],
  vote: ['votes'],
  voteGranted: ['votes'],
  voteRefused: ['votes'],
  timeoutNow: ['votes'],
};
const MESSAGE_PARTS = [...new Set(Object.values(PARTS).flat())];

export function drawnFlights(flights: readonly Flight[], drawn: Drawn): readonly Flight[] {
  const isDrawn = (part: keyof Drawn) => drawn[part];
  return MESSAGE_PARTS.every(isDrawn) ? flights : flights.filter(({ kind }) => PARTS[kind].every(isDrawn));
}
