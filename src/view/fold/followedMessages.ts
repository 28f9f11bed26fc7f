/** The fold's state for the messages that a fault has touched, until their outcomes are listed. Its values are immutable. */
import type { Flight } from '../frame/frame.ts';
import type { ArrivalOutcome, MessageFate, MessageOutcome } from '../frame/messageOutcome.ts';

export interface FollowedMessage {
  readonly flight: Flight;
  readonly fault: MessageFate['fault'];
  /** The fault acted at this time. */
  readonly since: number;
  /** The messages of one group get one sentence. */
  readonly group: string;
  readonly isRule: boolean;
  /** A message that is about to arrive will have this outcome. */
  readonly expected?: ArrivalOutcome | undefined;
  /** This is the first message of the same kind that was sent after a lost one, and is still on its way. */
  readonly next?: Pick<Flight, 'id' | 'arrivesAt'> | undefined;
  /** The outcome is known, and waits for the rest of the group. */
  readonly settled?: MessageOutcome;
}

/** A fault that stays in effect may touch any number of messages. Only a few are followed after each action. */
export interface RuleSample {
  /** This is the id of the latest action in the list of changes. */
  readonly action: number;
  readonly count: number;
  /** One of the fault's outcomes has been listed, after this action or an earlier one. */
  readonly wasListed: boolean;
}
