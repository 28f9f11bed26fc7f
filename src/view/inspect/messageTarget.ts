/** Aims a fault at an inspected message: the fields that name it, and the time at which it can be reached. */
import { type LinkMessageType, type Links, RAFT_MESSAGE_TYPES, type SimTime } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import type { MessageDetails, MessageName } from './messageDetails.ts';

export function singleMessageFault({ from, to, type, flight }: MessageName): {
  readonly links: Links;
  readonly message: LinkMessageType;
  readonly id: number;
} {
  return { links: [[from, to]], message: RAFT_MESSAGE_TYPES.find((known) => known === type) ?? 'peer', id: flight };
}

/** The frame's time if the message is on its link then; otherwise the time just after it set out. */
export function timeOnLink({ time, flights }: Frame, { flight: id, departedAt }: MessageDetails): SimTime {
  const flight = flights.find((each) => each.id === id);
  const isOnLink = flight !== undefined && flight.lostAt === undefined && departedAt < time && time < flight.arrivesAt;
  return isOnLink ? time : departedAt + 1;
}

/** The frame's time if no other copy of the message's broadcast has arrived by then; otherwise the time just after they set out. */
export function timeOfBroadcast({ time, flights }: Frame, { sentAt, otherCopies }: MessageDetails): SimTime {
  return sentAt < time && otherCopies.every(({ flight }) => flights.some(({ id }) => id === flight)) ? time : sentAt + 1;
}
