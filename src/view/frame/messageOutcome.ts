/** Defines what has become of messages that the user has dropped, delayed or repeated. `../changes` derives it. */
import type { FlightKind } from './messageTypes.ts';

/** These are the outcomes of a message that arrives late or twice, the most instructive first. */
export const ARRIVAL_OUTCOMES = [
  /** The receiver was in a later term, and did not respond. */
  'oldTerm',
  /** The receiver was in a later term, and told the sender so. */
  'rejectedOldTerm',
  'electionOver',
  'notLeader',
  /** The leader had committed the acknowledged entries without this follower. */
  'afterCommit',
  /** The candidate or leader already had this vote or acknowledgement. */
  'counted',
  'hasEntries',
  /** The receiver granted a vote that it had granted before. */
  'sameVote',
  /** The receiver did not grant its vote, for one of these three reasons. */
  'voted',
  'newerLog',
  'hearsLeader',
  /** The message was an AppendEntries without entries, or a rejection that the leader had moved past. */
  'nothingNew',
  /** The message was a ReadIndex response, and every read at its receiver had ended. */
  'noRead',
  'down',
  /** The message was sent to an earlier process of the receiver. */
  'restarted',
  'timerReset',
  /** No other outcome applies. */
  'handled',
] as const;

/** These are the outcomes of a lost message, the most instructive first. */
export const LOSS_OUTCOMES = [
  'notResent',
  /** The candidate timed out and began another campaign. */
  'retried',
  'campaignFailed',
  'resent',
  /** The other members' votes made a majority. */
  'otherVotes',
  /** The next message of the same kind arrived. It comes before `otherAcks`, whose majority it may have made. */
  'next',
  'otherAcks',
  /** A later message brought the commit index. */
  'laterCommit',
  'notNeeded',
] as const;

export type ArrivalOutcome = (typeof ARRIVAL_OUTCOMES)[number];
export type LossOutcome = (typeof LOSS_OUTCOMES)[number];

export type MessageFate =
  | { readonly fault: 'lost'; readonly outcome: LossOutcome }
  | { readonly fault: 'late' | 'repeated'; readonly outcome: ArrivalOutcome };

/** This is the data of one sentence, about one message or about several with the same outcome. */
export type MessageOutcome = MessageFate & {
  readonly type: 'messageOutcome';
  /** The kind is `other` if the messages are of several kinds. */
  readonly kind: FlightKind;
  readonly senders: readonly string[];
  readonly receivers: readonly string[];
  readonly isSeveral: boolean;
  /** This has the first message of each of a few links. */
  readonly messages: readonly SettledMessage[];
  /** The term of the messages and that of their receivers, unless either differs among them. */
  readonly terms: { readonly message: number; readonly receiver: number } | undefined;
  /** Further late or repeated messages of the same fault had other outcomes. */
  readonly isMixed: boolean;
  /** The fault stays in effect, and this is only its first outcome since the latest action. */
  readonly isRule: boolean;
};

export interface SettledMessage {
  readonly flight: number;
  /** The message arrived, or its loss was made up for, at this time. */
  readonly settledAt: number;
  /** This message took the place of a lost one. */
  readonly next?: number | undefined;
}
