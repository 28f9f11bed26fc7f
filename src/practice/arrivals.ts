/** Finds the arrival of a message in a run, with its receiver's state before and after. */
import { assert } from '../base/index.ts';
import { type Message, type RaftRole, raftTermAt } from '../engine/raft/index.ts';
import {
  advanceInline,
  cloneInlineRun,
  createEventLog,
  createInlineRun,
  type EventOf,
  type Host,
  type InlineRun,
  MILLISECOND,
  memberRaftStateOf,
  ordinalOf,
  ordinalsUpTo,
  type QueuedDelivery,
  receiveRef,
  type SimTime,
} from '../sim/index.ts';
import type { ExerciseMember, PaperRole, RaftQuestion, Rpc } from './exercise.ts';

export interface Arrival<Question extends RaftQuestion> {
  readonly question: Question;
  readonly at: SimTime;
  /** The message's id. */
  readonly flight: number;
  readonly after: ExerciseMember;
}

export interface ArrivalFilter<Question extends RaftQuestion> {
  /** Omitted: all types. */
  readonly messageType?: Rpc['type'] | undefined;
  isWanted(question: RaftQuestion): question is Question;
}

/** A run is simulated in steps of this length, up to the first that has a wanted arrival. */
const STEP: SimTime = 10 * MILLISECOND;

/** The runs have no PreVote, and so no pre-candidates. */
const ROLES: Readonly<Record<RaftRole, PaperRole>> = {
  StateFollower: 'follower',
  StatePreCandidate: 'follower',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

/** Simulates up to the first wanted arrival before `end`, or a little further. */
export function firstArrival<Question extends RaftQuestion>(
  run: InlineRun,
  end: SimTime,
  { messageType, isWanted }: ArrivalFilter<Question>,
): Arrival<Question> | undefined {
  const arrivals: Arrival<Question>[] = [];
  let pending: Omit<Arrival<Question>, 'after'> | undefined;
  const ignore = () => {};
  run.kernel.observer = {
    onBoot: ignore,
    onResult: ignore,
    onRow: ignore,
    onClientEvent: ignore,
    onClientEffects: ignore,
    beforeInput(host, input, at, delivery) {
      const message = input.type === 'message' ? rpcOf(host, input.message) : undefined;
      if (message === undefined || message.type !== (messageType ?? message.type)) return;
      const question = { state: stateOf(host), message };
      const { ref: flight = 0 }: Partial<QueuedDelivery> = delivery ?? {};
      if (followsFigure2(host, question) && isWanted(question)) pending = { question, at, flight };
    },
    afterInput(host) {
      if (pending !== undefined) arrivals.push({ ...pending, after: stateOf(host) });
      pending = undefined;
    },
  };
  for (let until = STEP; until <= end && arrivals.length === 0; until += STEP) advanceInline(run, until);
  // The kernel runs members ahead of each other.
  return arrivals.sort((a, b) => a.at - b.at || a.flight - b.flight)[0];
}

/** Replays the run up to an arrival with the causal event log, which is too slow for the search. */
export function receiveEventOf(run: InlineRun, { flight, at }: Arrival<RaftQuestion>): EventOf<'receive'> {
  const checkpoints = [createInlineRun(run.kernel.scenario)];
  const log = createEventLog({ run, checkpoints, clone: cloneInlineRun, advance: advanceInline }, at + 1);
  const event = log.get(receiveRef(flight, at));
  assert(event?.kind === 'receive', 'the replay has the same arrival', { flight, at });
  return event;
}

/** False where etcd's next step departs from Figure 2, or depends on state that the question does not show. */
function followsFigure2(host: Host, { state, message }: RaftQuestion): boolean {
  if (message.term < state.currentTerm) return true;
  const isSameTerm = message.term === state.currentTerm;
  switch (message.type) {
    case 'requestVote':
      // A member that knows the term's leader refuses, even if it has not voted.
      return !isSameTerm || state.votedFor !== 0 || ordinalOf(host, host.member.raft.lead) === 0;
    case 'requestVoteReply':
      // A candidate gives up when a majority has refused.
      return !isSameTerm || message.voteGranted;
    case 'appendEntries':
      // Below its commit index, a follower reports that index and looks at no entry.
      return message.prevLogIndex >= state.commitIndex;
    case 'appendEntriesReply':
      // A leader counts itself only for the entries on its disk.
      return state.matchIndex?.[state.member - 1] === state.log.length;
  }
}

function stateOf(host: Host): ExerciseMember {
  const { member, role, term, vote, commit, lastIndex, config, tally, progress } = memberRaftStateOf(host, false);
  return {
    member,
    memberCount: config.voters.length,
    role: ROLES[role],
    currentTerm: term,
    votedFor: vote,
    log: ordinalsUpTo(lastIndex).map((index) => raftTermAt(host.member.raft, index) ?? 0),
    commitIndex: commit,
    // etcd counts a candidate's own vote once that is on disk, which is before any request is sent.
    ...(role === 'StateCandidate' && { votes: config.voters.filter((each) => each === member || tally.granted.includes(each)) }),
    ...(role === 'StateLeader' && { matchIndex: progress.map(({ matchIndex }) => matchIndex) }),
  };
}

/** The message as Figure 2 has it; undefined if the paper has no such message. */
function rpcOf(host: Host, message: Message): Rpc | undefined {
  const { term, index, logTerm, reject } = message;
  const from = ordinalOf(host, message.from);
  switch (message.type) {
    case 'MsgVote':
      return { type: 'requestVote', from, term, lastLogIndex: index, lastLogTerm: logTerm };
    case 'MsgVoteResp':
      return { type: 'requestVoteReply', from, term, voteGranted: !reject };
    case 'MsgApp': {
      const entries = message.entries.map((entry) => entry.term);
      return {
        type: 'appendEntries',
        from,
        term,
        prevLogIndex: index,
        prevLogTerm: logTerm,
        entries,
        leaderCommit: message.commit,
      };
    }
    case 'MsgAppResp':
      return { type: 'appendEntriesReply', from, term, success: !reject, matchIndex: reject ? 0 : index };
    default:
      return undefined;
  }
}
