/** Finds the receipts of delayed or repeated messages that changed nothing. The reason is the member's own check. */
import { type CausalEvent, type EventLog, type EventOf, MILLISECOND, messageCode, type SimTime } from '../../sim/index.ts';
import { outcomeOf } from '../changes/mergeOutcomes.ts';
import { flightKindOf } from '../fold/flights.ts';
import type { ArrivalOutcome, MessageOutcome } from '../frame/messageOutcome.ts';

/** Of the messages that are ignored alike within this time, such as those of one release, only the first is a step. */
const SAME_BURST = 50 * MILLISECOND;
/** A copy of a vote is recognized for this long after the vote was counted. */
const MAX_COPY_DELAY = 300 * MILLISECOND;

/** Returns a function to call with each event in order. */
export function createIgnoredReceiptReader(log: EventLog): (event: CausalEvent) => MessageOutcome | undefined {
  const seenAt = new Map<string, SimTime>();
  function isRepeated(key: readonly unknown[], at: SimTime, within: SimTime): boolean {
    const before = seenAt.get(key.join()) ?? Number.NEGATIVE_INFINITY;
    seenAt.set(key.join(), at);
    return at - before < within;
  }
  return (event) => {
    if (event.kind !== 'receive') return undefined;
    const { at, from, to, flight, message, check, before } = event;
    const isRecounted = check.type === 'voteCounted' && isRepeated([from, to, message.type, message.term], at, MAX_COPY_DELAY);
    const outcome = isRecounted && check.result === 'pending' ? 'counted' : ignoredOutcomeOf(event);
    const fault = outcome && faultOf(log, event);
    if (outcome === undefined || fault === undefined || isRepeated([from, to, outcome], at, SAME_BURST)) return undefined;
    const described = { kind: flightKindOf(messageCode(message)), from, to, term: message.term };
    return outcomeOf({ fault, outcome }, described, { flight, settledAt: at }, before.term);
  };
}

export function ignoredOutcomeOf({ check, message, before, after, replies }: EventOf<'receive'>): ArrivalOutcome | undefined {
  const hasEntries = message.entries.length > 0;
  switch (check.type) {
    case 'staleTerm':
      return replies.length > 0 ? 'rejectedOldTerm' : 'oldTerm';
    case 'wrongRole':
      if (message.type === 'MsgVoteResp' || message.type === 'MsgPreVoteResp') return 'electionOver';
      return message.type === 'MsgAppResp' || message.type === 'MsgHeartbeatResp' ? 'notLeader' : undefined;
    case 'staleAck':
      return 'counted';
    case 'staleRejection':
      return 'nothingNew';
    case 'belowCommit':
      if (!hasEntries) return 'nothingNew';
      return message.index + message.entries.length <= before.commit ? 'hasEntries' : undefined;
    case 'appendAccepted':
      if (hasEntries) return check.appended === 0 ? 'hasEntries' : undefined;
      return after.commit === before.commit ? 'nothingNew' : undefined;
    default:
      return undefined;
  }
}

/** A message is also read late by a member that was paused, which is no fault of the message. */
function faultOf(log: EventLog, { at, cause, flight }: EventOf<'receive'>): 'late' | 'repeated' | undefined {
  const sent = cause === null ? undefined : log.get(cause);
  if (sent?.kind !== 'message') return undefined;
  if (sent.isCopy) return 'repeated';
  return at > sent.arrivesAt && (log.flightOf(flight, sent.at)?.faults.length ?? 0) > 0 ? 'late' : undefined;
}
