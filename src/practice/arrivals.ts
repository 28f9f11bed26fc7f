/** Simulates a run, and lists the arrivals of messages that can be asked about, each with what the engine did. */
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
  memberRaftStateOf,
  ordinalOf,
  ordinalsUpTo,
  type QueuedDelivery,
  receiveRef,
  type SimTime,
} from '../sim/index.ts';
import type { MemberState, RaftQuestion, Role, Rpc } from './exercise.ts';

export interface Arrival {
  readonly question: RaftQuestion;
  readonly at: SimTime;
  /** The message's id. */
  readonly flight: number;
  readonly after: MemberState;
}

/** The runs have no PreVote, and so no pre-candidates. */
const ROLES: Readonly<Record<RaftRole, Role>> = {
  StateFollower: 'follower',
  StatePreCandidate: 'follower',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

/** Simulates up to `until`. The arrivals are in order of time, whatever the order in which the kernel runs the members. */
export function arrivalsUntil(run: InlineRun, until: SimTime): readonly Arrival[] {
  const arrivals: Arrival[] = [];
  let pending: Omit<Arrival, 'after'> | undefined;
  const ignore = () => {};
  run.kernel.observer = {
    onBoot: ignore,
    onResult: ignore,
    onRow: ignore,
    onClientEvent: ignore,
    onClientEffects: ignore,
    beforeInput(host, input, at, delivery) {
      const message = input.type === 'message' ? rpcOf(host, input.message) : undefined;
      const { ref: flight = 0 }: Partial<QueuedDelivery> = delivery ?? {};
      const question = message && { state: stateOf(host), message };
      pending = question !== undefined && followsFigure2(host, question) ? { question, at, flight } : undefined;
    },
    afterInput(host) {
      if (pending !== undefined) arrivals.push({ ...pending, after: stateOf(host) });
    },
  };
  advanceInline(run, until);
  return arrivals.sort((a, b) => a.at - b.at || a.flight - b.flight);
}

/** Replays the run up to an arrival with the causal event log, which is too slow for the search. */
export function receiveEventOf(run: InlineRun, { flight, at }: Arrival): EventOf<'receive'> {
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

function stateOf(host: Host): MemberState {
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
