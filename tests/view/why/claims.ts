/** For each type of reason, a check of the members and numbers that its sentences cite against the members' own state. */
import { deepEqual, formatHex, readableKey } from '../../../src/base/index.ts';
import { getKey } from '../../../src/engine/kv/index.ts';
import { type InlineRun, type LogPosition, SECOND, TICK } from '../../../src/sim/index.ts';
import type { QuorumTally, Reason, ReasonOf, RuleUse } from '../../../src/view/index.ts';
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
function matchesCount(count: QuorumTally, { voters, outgoing }: MemberState, members: readonly number[], isMet?: boolean): boolean {
  const has = (half: readonly number[]) =>
    half.length === 0 || half.filter((voter) => members.includes(voter)).length >= majority(half);
  const halves = [outgoing, voters].filter((half) => half.length > 0);
  const expected = {
    ...count,
    members: members.filter((member) => voters.includes(member) || outgoing.includes(member)).sort((a, b) => a - b),
    counts: halves.map((half) => ({
      have: half.filter((voter) => members.includes(voter)).length,
      needed: majority(half),
      voters: half.length,
      side: outgoing.length === 0 ? undefined : half === voters ? 'new' : 'old',
    })),
    isMet: has(voters) && has(outgoing),
  };
  return deepEqual(count, expected) && (isMet === undefined || expected.isMet === isMet);
}

/** The response that ends a campaign also clears the tally, so the count is the earlier tally and that one response. */
function isTally(counted: readonly number[], earlier: readonly number[]): boolean {
  return earlier.every((member) => counted.includes(member)) && counted.length - earlier.length <= 1;
}

function isQuorum({ voters, outgoing }: MemberState, members: readonly number[]): boolean {
  return [voters, outgoing].every(
    (half) => half.length === 0 || half.filter((voter) => members.includes(voter)).length >= majority(half),
  );
}

/** That the use is this member's, in this instant. `tests/view/rules/oracle.test.ts` checks every number of every rule. */
function decisionClaims(member: number, use: RuleUse | undefined, { time, run, before, after }: Instant): Claims {
  // A member that boots has no earlier state.
  if (use === undefined || use.rule === 'apply') return use === undefined ? [] : [after(member).applied >= use.index];
  const state = before(member);
  switch (use.rule) {
    case 'voteUpToDate':
      return [
        deepEqual(use.ownLast, state.last),
        isNewer(state.last, use.candidateLast) !== use.isGranted,
        !use.isGranted || use.isPreVote || after(member).vote === use.candidate,
      ];
    case 'voteOnce':
      return [state.term === use.term && state.vote === use.votedFor, use.votedFor !== use.candidate];
    case 'leaderKnown':
      return [state.lead === use.leader];
    case 'voteTerm':
    case 'appendTerm':
      return [state.term === use.currentTerm, use.term < state.term];
    case 'higherTerm':
      return [state.term === use.currentTerm && state.role === use.role, after(member).term === use.term && use.term > state.term];
    case 'followerTimeout':
    case 'candidateTimeout':
      return [
        use.isForced || state.timeout === use.timeout,
        state.lead === use.leader,
        use.leader === 0 || use.silence === time - state.host.leaderHeardAt,
      ];
    case 'preVote':
      if (use.step !== 'counted') return [use.step === 'answered' || state.term === use.term - 1];
      return [
        isTally(use.tally.granted, state.role === 'StatePreCandidate' ? state.granted : []),
        !use.isWon || (after(member).term === use.term && isQuorum(state, use.tally.granted)),
      ];
    case 'startElection':
      return [state.term === use.term - 1];
    case 'winElection':
      return [
        (after(member).role === 'StateLeader') === use.isWon && after(member).term === use.term,
        isTally(use.tally.granted, state.granted) && isQuorum(state, use.tally.granted) === use.isWon,
        statesOf(run).every((voter) => !use.tally.granted.includes(voter.member) || voter.term > use.term || voter.vote === member),
      ];
    case 'campaignLost':
      return [after(member).role === 'StateFollower', isTally(use.tally.rejected, state.rejected)];
    case 'leaderFound':
      return [after(member).term === use.term, after(member).lead === use.leader];
    case 'checkQuorum':
      if (use.step === 'voteIgnored')
        return [state.lead === use.leader, use.leader === member || use.heardAgo === time - state.host.leaderHeardAt];
      return [
        deepEqual(use.active, state.active) && isQuorum(state, use.active) === use.hasQuorum,
        use.hasQuorum || after(member).role === 'StateFollower',
      ];
    case 'appendPrev':
      return [state.last.index === use.lastIndex, use.ownTerm === undefined || state.termAt(use.prev.index) === use.ownTerm];
    case 'appendConflict':
      return use.conflict === undefined
        ? [false]
        : [
            state.termAt(use.conflict.index) === use.conflict.ownTerm && state.commit < use.conflict.index,
            state.last.index === use.removed?.last,
            after(member).termAt(use.conflict.index) === use.conflict.term,
          ];
    case 'appendNew':
      return [after(member).last.index === use.lastIndex];
    case 'clientCommand':
      return [after(member).last.index >= use.entries.last, [use.term, 0].includes(after(member).termAt(use.entries.last))];
    case 'belowCommit':
      return [state.commit === use.commit, use.prevIndex < use.commit];
    case 'appendCommit':
      return [after(member).commit === use.after];
    case 'appendSucceeded':
      return [(after(member).progressOf(use.follower)?.matchIndex ?? use.matchIndex) === use.matchIndex];
    case 'leaderCommit': {
      const { index, term } = use.quorumAt;
      const holders = use.matchIndexes.filter(({ matchIndex }) => matchIndex >= index).map((holder) => holder.member);
      return [
        state.commit < index && state.term === use.currentTerm && state.termAt(index) === term,
        statesOf(run).every((holder) => !holders.includes(holder.member) || holder.last.index >= index),
        // A commit also follows from a configuration change, which alters the quorum in the same instant.
        holders.length >= use.config.quorum,
      ];
    }
    case 'persist':
      return [(state.host.sync?.doneAt ?? Number.NaN) <= time, state.last.index >= (use.entries?.last ?? 0)];
    case 'forwarding':
      return use.step === 'forwarded' ? [state.lead === use.leader || after(member).lead === use.leader] : [];
    default:
      return [];
  }
}

export const CLAIMS: ClaimTable = {
  boot: ({ member, term, lastIndex }, { after }) => [after(member).term === term, after(member).last.index === lastIndex],
  stop: ({ member }, { time, run, runAt }) => [run.hosts.has(member), !runAt(time + 1).hosts.has(member)],
  decided: ({ member, use }, instant) => decisionClaims(member, use, instant),
  heartbeatTimer: ({ member }, { before }) => [before(member).role === 'StateLeader'],
  received: ({ to, use }, instant) => decisionClaims(to, use, instant),
  lost({ from, to, how, since }, { time, runAt }) {
    if (how === 'absent') return [];
    if (how === 'stopped') return [runAt(since).hosts.has(to), !runAt(since + 1).hosts.has(to)];
    return [how === 'cut' || !isCut(runAt(since), from, to), isCut(runAt(since + 1), from, to), isCut(runAt(time + 1), from, to)];
  },
  follows: ({ member, term, leader }, { after }) => [after(member).term === term, after(member).lead === leader],
  voteRecorded: ({ member, term, candidate }, { after }) => [after(member).term === term, after(member).vote === candidate],
  startsAsFollower: ({ member, term }, { after }) => [after(member).term === term],
  appended: ({ member, term, last }, { after }) => [
    [term, 0].includes(after(member).termAt(last)),
    after(member).last.index >= last,
  ],
  commitRaised: ({ member, index }, { after }) => [after(member).commit === index],
  applied: ({ member, index }, { after }) => [after(member).applied >= index],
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
  proposal: ({ member, use }, instant) => decisionClaims(member, use, instant),
  response: ({ member, index }, { after }) => [after(member).applied >= index],
  watchRefused: ({ text }) => [text !== ''],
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
  noElection: ({ obstacle }, { run }) =>
    obstacle.type === 'tooFew'
      ? statesOf(run)
          .filter(({ member, voters }) => voters.includes(member))
          .map((state) => !isRunning(run, state.member) || !isQuorum(state, reachOf(run, state.member)))
      : [],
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
  superseded: ({ index, term, byIndex, byTerm }, { run }) => [
    byIndex === index ? byTerm !== term : byIndex < index && byTerm > term,
    // The members that know of the commit may be down, or may have compacted the entry.
    ...statesOf(run).map((state) => state.commit < byIndex || (state.termAt(byIndex) || byTerm) === byTerm),
  ],
  noLeaderForEntry: ({ term }, { run }) => statesOf(run).map((state) => state.role !== 'StateLeader' || state.term < term),
  waits({ state }, { before }) {
    if (state.type === 'notConnected' || state.type === 'forwarded') return [];
    const { lead, applied } = before(Number(state.member.slice(1)));
    if ('applied' in state) return [applied === state.applied, applied < state.index];
    return [state.type !== 'noLeader' || lead === 0, state.type !== 'readIndex' || `n${lead}` === state.leader];
  },
  awaitsCommitIndex: ({ member, commit }, { before }) => [before(member).commit === commit],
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
