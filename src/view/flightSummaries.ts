/** Summarizes what each message in flight says, and ranks the messages by how much they matter now. */

import { leaderWithQuorum } from './facts/leader.ts';
import { requestStateOf } from './facts/requestState.ts';
import { isPendingCall } from './frame/callFrame.ts';
import { entryTextOn } from './frame/entryTexts.ts';
import type { CallFrame, Flight, FlightKind, Frame } from './frame/frame.ts';
import type { EntryText } from './frame/logTypes.ts';
import { logTerm } from './frame/lookup.ts';
import { textsOn } from './frame/tablesAt.ts';
import type { RuleUse } from './rules/decision.ts';
import { decided, refusalUse } from './rules/uses.ts';
import { awaitsCommit, isChangingLeader } from './selectors/pendingWork.ts';

export interface FlightSummary {
  readonly flight: Flight;
  /** The last entries of an AppendEntries, at most two. */
  readonly entries: readonly EntryText[];
  /** The rule by which its sender refused a request, if the frame shows it. */
  readonly refusal: RuleUse | undefined;
  /** The call that it forwards. */
  readonly call: CallFrame | undefined;
  /** It is the HTTP response by which a follower confirms that a snapshot has arrived. */
  readonly isSnapshotReceipt: boolean;
}

type FlightTopic = 'election' | 'log' | 'read' | 'idle';

/** In descending order of importance. */
const TOPICS: Readonly<Record<FlightKind, FlightTopic>> = {
  timeoutNow: 'election',
  vote: 'election',
  voteRefused: 'election',
  voteGranted: 'election',
  snapshot: 'log',
  reject: 'log',
  append: 'log',
  forward: 'log',
  commit: 'log',
  ack: 'log',
  preVote: 'election',
  preVoteRefused: 'election',
  preVoteGranted: 'election',
  readIndex: 'read',
  readIndexAnswer: 'read',
  heartbeat: 'idle',
  heartbeatAck: 'idle',
  other: 'idle',
};
const KINDS = Object.keys(TOPICS);

/** The topic that the cluster is waiting for, unless that is the log, whose messages come first anyway. */
function awaitedTopic(frame: Frame): FlightTopic | undefined {
  if (isChangingLeader(frame)) return 'election';
  const leader = leaderWithQuorum(frame);
  if (leader === undefined || awaitsCommit(frame, leader)) return undefined;
  return frame.calls.some(
    (call) => isPendingCall(call) && call.answer === undefined && requestStateOf(frame, call)?.type === 'readIndex',
  )
    ? 'read'
    : undefined;
}

export function topicOf({ kind, carriesRead, isRedundant }: Flight): FlightTopic {
  if (isRedundant) return 'idle';
  return carriesRead ? 'read' : TOPICS[kind];
}

/** First the messages about what the cluster is waiting for, and last idle heartbeats. */
export function summarizeFlights(frame: Frame, flights: readonly Flight[]): readonly FlightSummary[] {
  const topics = new Set(flights.map(topicOf).filter((topic) => topic !== 'idle'));
  const subject = topics.size > 1 ? awaitedTopic(frame) : undefined;
  const tier = (flight: Flight) => (topicOf(flight) === subject ? 0 : topicOf(flight) === 'idle' ? 2 : 1);
  return flights
    .toSorted((a, b) => tier(a) - tier(b) || KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
    .map((flight) => ({
      flight,
      entries: flight.kind === 'append' ? entriesOf(frame, flight) : [],
      refusal: refusalIn(frame, flight),
      isSnapshotReceipt: isSnapshotReceipt(frame, flight),
      call:
        flight.kind === 'forward' ? frame.calls.find(({ phase }) => 'flight' in phase && phase.flight === flight.id) : undefined,
    }));
}

/** The trace has one code for all peer calls. This one ends the leader's wait, which begins when it sends the snapshot. */
function isSnapshotReceipt({ members, flights }: Frame, { kind, from, to }: Flight): boolean {
  if (kind !== 'other' || members[to - 1]?.progress[from - 1]?.state !== 'snapshot') return false;
  return !flights.some((each) => each.kind === 'snapshot' && each.to === from);
}

function entriesOf({ members, texts }: Frame, { from, index, count, entryTerm = 0 }: Flight): readonly EntryText[] {
  const sender = members[from - 1];
  if (sender === undefined) return [];
  const textAt = (term: number, at: number) => entryTextOn(textsOn({ texts }, sender), term, at, from) ?? [];
  // While the sender still has the last entry, it has the same one before it. Raft §5.3.
  const hasPrevious = count > 1 && logTerm(sender.log, index) === entryTerm;
  return [hasPrevious ? textAt(logTerm(sender.log, index - 1), index - 1) : [], textAt(entryTerm, index)].flat();
}

function refusalIn({ members }: Frame, { kind, from, to, term, index, entryTerm, refusal }: Flight): RuleUse | undefined {
  if (refusal !== undefined) return refusalUse(refusal, to);
  const leader = members[to - 1];
  if (leader === undefined) return undefined;
  // etcd answers a leader of an earlier term with an empty MsgAppResp, whose only purpose is its term.
  if (kind === 'ack' && index === 0 && leader.term < term)
    return decided({ rule: 'appendTerm', from: to, term: leader.term, currentTerm: term, isAnswered: true });
  const prev = { index, term: logTerm(leader.log, index) };
  if (kind !== 'reject' || entryTerm === undefined) return undefined;
  const lastIndex = Math.min(index - 1, (members[from - 1]?.log.end ?? 1) - 1);
  return decided({ rule: 'appendPrev', prev, ownTerm: entryTerm || undefined, lastIndex, isAccepted: false });
}
