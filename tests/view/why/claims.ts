/** For each type of reason, a check of the members and numbers that its sentences cite against the members' own state. */
import { deepEqual, formatHex, readableKey } from '../../../src/base/index.ts';
import { getKey } from '../../../src/engine/kv/index.ts';
import { type InlineRun, type LogPosition, SECOND, TICK } from '../../../src/sim/index.ts';
import type { QuorumCount, Reason, ReasonOf } from '../../../src/view/index.ts';
import { isCut, isRunning, type MemberState, reachOf, stateOf, statesOf } from './memberStates.ts';

/** The instant that a reason describes. */
export interface Instant {
  readonly time: number;
  /** The run just before `time`. */
  readonly run: InlineRun;
  runAt(time: number): InlineRun;
  /** A member just before the instant, and just after it. Both throw if it has no process. */
  before(member: number): MemberState;
  after(member: number): MemberState;
}

/** Every element must be true. */
type Claims = readonly boolean[];
type ClaimTable = { readonly [Type in Reason['type']]?: (reason: ReasonOf<Type>, instant: Instant) => Claims };

const majority = (voters: readonly number[]) => Math.floor(voters.length / 2) + 1;
const isNewer = (a: LogPosition, b: LogPosition) => a.term > b.term || (a.term === b.term && a.index > b.index);

/** The count is of the voters among `members`, in the configuration of `state`. */
function matchesCount(count: QuorumCount, { voters, outgoing }: MemberState, members: readonly number[], isMet?: boolean): boolean {
  const has = (half: readonly number[]) =>
    half.length === 0 || half.filter((voter) => members.includes(voter)).length >= majority(half);
  const expected: QuorumCount = {
    members: members.filter((member) => voters.includes(member) || outgoing.includes(member)).sort((a, b) => a - b),
    needed: majority(voters),
    voters: voters.length,
    outgoing: outgoing.length === 0 ? undefined : { needed: majority(outgoing), voters: outgoing.length },
    isMet: has(voters) && has(outgoing),
  };
  return deepEqual(count, expected) && (isMet === undefined || expected.isMet === isMet);
}

/** The response that ends a campaign also clears the tally, so the count is the earlier tally and that one response. */
function completesQuorum(count: QuorumCount, state: MemberState, earlier: readonly number[]): boolean {
  const last = count.members.filter((member) => !earlier.includes(member));
  return last.length <= 1 && matchesCount(count, state, [...earlier, ...last]);
}

function voteClaims(reason: ReasonOf<'vote'>, { time, before, after, runAt }: Instant): Claims {
  const { member, candidate, term, check, votedAt } = reason;
  const voter = before(member);
  switch (check.type) {
    case 'voteGranted':
      return [
        deepEqual(check.ownLast, voter.last),
        !isNewer(voter.last, check.candidateLast),
        reason.isPreVote || (after(member).vote === candidate && after(member).term === term),
      ];
    case 'logBehind':
      return [deepEqual(check.ownLast, voter.last), isNewer(voter.last, check.candidateLast)];
    case 'alreadyVoted': {
      const hasVoted = (state: MemberState | undefined) => state?.term === check.term && state.vote === check.vote;
      const hasCorrectTime =
        votedAt === undefined || (!hasVoted(stateOf(runAt(votedAt), member)) && hasVoted(stateOf(runAt(votedAt + 1), member)));
      return [hasVoted(voter), check.vote !== candidate, hasCorrectTime];
    }
    case 'leaderAlive':
      return [voter.lead === check.lead, check.lead === member || check.heardAgo === time - voter.host.leaderHeardAt];
    case 'staleTerm':
      return [voter.term === check.currentTerm, term < voter.term];
  }
}

function receiptClaims({ from, to, check }: ReasonOf<'received'>, { before, after }: Instant): Claims {
  const state = before(to);
  switch (check?.type) {
    case 'staleTerm':
    case 'higherTerm':
      return [state.term === check.currentTerm, check.term < state.term === (check.type === 'staleTerm')];
    case 'appendAccepted':
      return [state.termAt(check.prev.index) === check.prev.term];
    case 'prevMissing':
      return [state.last.index === check.lastIndex, check.prev.index > check.lastIndex];
    case 'prevMismatch':
      return [state.termAt(check.prev.index) === check.ownTerm, check.ownTerm !== check.prev.term];
    case 'belowCommit':
      return [state.commit === check.commit, check.prev.index < check.commit];
    case 'ackCounted':
      return [(after(to).progressOf(from)?.matchIndex ?? check.after.matchIndex) === check.after.matchIndex];
    case 'staleAck':
      return [state.progressOf(from)?.matchIndex === check.matchIndex];
    case 'backedOff':
      return [
        state.progressOf(from)?.nextIndex === check.before.nextIndex,
        after(to).progressOf(from)?.nextIndex === check.after.nextIndex,
      ];
    case 'proposalAppended':
      return [state.role === 'StateLeader', state.last.index + 1 === check.index];
    case 'readAccepted':
      return [state.commit === check.index];
    case 'wrongRole':
      return [state.role === check.role || after(to).role === check.role];
    default:
      return [];
  }
}

const timesOut = ({ member, timeout }: { member: number; timeout: number }, { before }: Instant) =>
  timeout === 0 || before(member).timeout === timeout;

export const CLAIMS: ClaimTable = {
  boot: ({ member, term, lastIndex }, { after }) => [after(member).term === term, after(member).last.index === lastIndex],
  stop: ({ member }, { time, run, runAt }) => [run.hosts.has(member), !runAt(time + 1).hosts.has(member)],
  electionTimer: ({ member, timeout, isForced, leader, silence }, { time, before }) => [
    isForced || before(member).timeout === timeout,
    before(member).lead === leader,
    leader === 0 || silence === time - before(member).host.leaderHeardAt,
  ],
  heartbeatTimer: ({ member }, { before }) => [before(member).role === 'StateLeader'],
  quorumCheck: ({ member, active }, { before }) => [matchesCount(active, before(member), before(member).active)],
  received: receiptClaims,
  lost({ from, to, how, since }, { time, runAt }) {
    if (how === 'absent') return [];
    if (how === 'stopped') return [runAt(since).hosts.has(to), !runAt(since + 1).hosts.has(to)];
    return [how === 'cut' || !isCut(runAt(since), from, to), isCut(runAt(since + 1), from, to), isCut(runAt(time + 1), from, to)];
  },
  preCandidate: (reason, instant) => [timesOut(reason, instant), instant.before(reason.member).term === reason.term],
  candidateByTimeout: (reason, instant) => [timesOut(reason, instant), instant.before(reason.member).term === reason.term - 1],
  candidateByPreVote: ({ member, term, granted }, { before, after }) => [
    after(member).term === term,
    completesQuorum(granted, before(member), before(member).role === 'StatePreCandidate' ? before(member).granted : []),
    granted.isMet,
  ],
  candidateByTransfer: ({ member, term }, { before }) => [before(member).term === term - 1],
  elected: ({ member, term, granted }, { run, before, after }) => [
    after(member).role === 'StateLeader' && after(member).term === term,
    completesQuorum(granted, before(member), before(member).granted) && granted.isMet,
    statesOf(run).every((voter) => !granted.members.includes(voter.member) || voter.term > term || voter.vote === member),
  ],
  campaignLost: ({ member, rejected }, { before, after }) => [
    after(member).role === 'StateFollower',
    completesQuorum(rejected, before(member), before(member).rejected),
  ],
  higherTerm: ({ member, term, previous, was }, { before, after }) => [
    before(member).term === previous && before(member).role === was,
    after(member).term === term && term > previous,
  ],
  follows: ({ member, term, leader }, { after }) => [after(member).term === term, after(member).lead === leader],
  voteRecorded: ({ member, term, candidate }, { after }) => [after(member).term === term, after(member).vote === candidate],
  quorumLost: ({ member, term, active }, { before, after }) => [
    before(member).term === term && after(member).role === 'StateFollower',
    matchesCount(active, before(member), before(member).active, false),
  ],
  startsAsFollower: ({ member, term }, { after }) => [after(member).term === term],
  vote: voteClaims,
  appended: ({ member, term, last }, { after }) => [
    [term, 0].includes(after(member).termAt(last)),
    after(member).last.index >= last,
  ],
  overwritten: ({ member, index, last, term, by }, { before, after }) => [
    before(member).termAt(index) === term && before(member).commit < index,
    before(member).last.index === last,
    after(member).termAt(by.index) === by.term,
  ],
  fsync: ({ member, last }, { time, before }) => [
    (before(member).host.sync?.doneAt ?? Number.NaN) <= time,
    before(member).last.index >= last,
  ],
  committed: ({ member, index, term, stored }, { run, before }) => [
    before(member).commit < index && before(member).term === term && before(member).termAt(index) === term,
    // A commit also follows from a configuration change, which alters the quorum in the same instant.
    stored.isMet && stored.members.length >= stored.needed,
    statesOf(run).every((holder) => !stored.members.includes(holder.member) || holder.last.index >= index),
    before(member)
      .holders(index)
      .filter((holder) => !stored.members.includes(holder) && before(member).voters.includes(holder)).length <= 1,
  ],
  commitLearned: ({ member, index }, { after }) => [after(member).commit === index],
  applied: ({ member, index, revision }, { after }) => [
    after(member).applied >= index,
    after(member).server.kv.revision >= revision,
  ],
  leaseExpired({ member, lease, ttl, startedAt, expiredAt, isExtended, keys }, { time, before, runAt }) {
    const { leases, lessor } = before(member).server;
    const found = [...leases.byId.values()].find(({ id }) => formatHex(id) === lease);
    if (found === undefined) return [false];
    return [
      found.ttl === ttl && found.keys.size === keys,
      lessor.endsAt.get(found.id) === expiredAt && expiredAt <= time,
      lessor.extended.has(found.id) === isExtended,
      stateOf(runAt(startedAt + 1), member)?.server.lessor.endsAt.get(found.id) === expiredAt,
      expiredAt - startedAt === (isExtended ? ttl + 1 : ttl) * SECOND,
    ];
  },
  proposal: ({ member, leader }, { before, after }) => [before(member).lead === leader || after(member).lead === leader],
  response: ({ member, index }, { after }) => [after(member).applied >= index],
  watchEvent({ member, key, isDelete, revision, index }, { before, after }) {
    const { kv } = after(member).server;
    const pair = getKey(kv, key);
    return [
      key === readableKey(key) && kv.revision >= revision,
      isDelete || pair === undefined || pair.modRevision >= revision,
      index === 0 ||
        (before(member).applied < index && after(member).applied >= index && before(member).server.kv.revision < revision),
    ];
  },

  termFromDisk: ({ member, term }, { run }) => [(stateOf(run, member)?.term ?? term) === term],
  notRunning: ({ member }, { run }) => [!run.hosts.has(member)],
  paused: ({ member }, { run }) => [run.hosts.has(member), !isRunning(run, member)],
  learner: ({ member }, { before }) => [before(member).server.raft.isLearner],
  notVoter: ({ member }, { before }) => [![...before(member).voters, ...before(member).outgoing].includes(member)],
  laterTerm: ({ member, term, ahead, accepting }, { run, before }) => [
    before(member).term === term && ahead.every((voter) => before(voter).term > term),
    matchesCount(
      accepting,
      before(member),
      reachOf(run, member).filter((voter) => before(voter).term <= term),
      false,
    ),
  ],
  campaigning: ({ member, isPreVote, granted, cast }, { run, before }) => [
    statesOf(run).every((voter) => !cast.members.includes(voter.member) || voter.vote === member),
    before(member).role === (isPreVote ? 'StatePreCandidate' : 'StateCandidate'),
    matchesCount(granted, before(member), before(member).granted, false),
  ],
  noQuorum: ({ member, reached }, { run, before }) => [matchesCount(reached, before(member), reachOf(run, member), false)],
  leaderUnreachable: ({ member, leader, isRunning: isUp }, { run, before }) => [
    before(member).lead === leader && !reachOf(run, member).includes(leader),
    isRunning(run, leader) === isUp,
  ],
  timedOutLater({ winner, other, at, timeout, otherTimeout, left }, { runAt }) {
    const [first, second] = [winner, other].map((member) => stateOf(runAt(at), member));
    const ticksLeft = (second?.timeout ?? 0) / TICK - (second?.server.raft.electionElapsed ?? 0);
    return [
      timeout === 0 || first?.timeout === timeout,
      stateOf(runAt(at + 1), winner)?.role !== 'StateFollower',
      second?.timeout === otherTimeout,
      Math.abs(left - ticksLeft * TICK) <= TICK,
    ];
  },
  outvoted: ({ other, granted }, { before }) => [matchesCount(granted, before(other), before(other).granted, false)],
  logBehind({ other, last, voter, voterLast, supporters }, { run, before }) {
    const wouldGrant = reachOf(run, other).filter((member) => !isNewer(before(member).last, last));
    return [
      deepEqual([last, voterLast], [before(other).last, before(voter).last]) && isNewer(voterLast, last),
      matchesCount(supporters, before(other), wouldGrant, false),
    ];
  },
  stillLeader: ({ member, term }, { before }) => [before(member).role === 'StateLeader', before(member).term === term],
  awaitsAcks: ({ leader, index, stored }, { before }) => [
    before(leader).role === 'StateLeader' && before(leader).commit < index,
    matchesCount(stored, before(leader), before(leader).holders(index), false),
  ],
  olderTerm({ leader, leaderTerm, index, term, ownIndex }, { before }) {
    const state = before(leader);
    return [
      state.role === 'StateLeader' && state.term === leaderTerm && state.commit < index,
      state.termAt(index) === term && term < leaderTerm,
      state.termAt(ownIndex) === leaderTerm && state.termAt(ownIndex - 1) < leaderTerm,
    ];
  },
  committedWithLater: ({ index, term, by }, { run }) =>
    statesOf(run).map(
      (state) =>
        state.commit < by.index || ([term, 0].includes(state.termAt(index)) && [by.term, 0].includes(state.termAt(by.index))),
    ),
  notOnLeader: ({ leader, leaderTerm, index, term }, { before }) => [
    before(leader).role === 'StateLeader' && before(leader).term === leaderTerm,
    before(leader).termAt(index) !== term,
  ],
  superseded: ({ index, term, byTerm }, { run }) => [
    byTerm !== term,
    statesOf(run).some((state) => state.commit >= index && state.termAt(index) === byTerm),
  ],
  noLeaderForEntry: ({ term }, { run }) => statesOf(run).map((state) => state.role !== 'StateLeader' || state.term < term),
  knowsNoLeader: ({ member }, { before }) => [before(member).lead === 0],
  awaitsCommitIndex: ({ member, index, commit }, { before }) => [before(member).commit === commit, commit < index],
  awaitsApply: ({ member, index, applied }, { before }) => [before(member).applied === applied, applied < index],
  confirmingRead: ({ member, leader }, { before }) => [before(member).lead === leader],
  readPostponed: ({ leader, term }, { before }) => [
    before(leader).term === term,
    before(leader).termAt(before(leader).commit) !== term,
  ],
  watching: ({ member }, { before }) => [before(member).server.calls.watches.size > 0],
  committedAnyway({ index, at }, { runAt }) {
    const isCommitted = (time: number) => statesOf(runAt(time)).some(({ commit }) => commit >= index);
    return [!isCommitted(at), isCommitted(at + 1)];
  },
};
