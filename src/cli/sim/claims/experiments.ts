/**
 * Tests a claim by experiment on forks of the run. It reads only the members and the clients' results, never the availability
 * model.
 */
import { type Prng, unreachable } from '../../../base/index.ts';
import { raftLastIndex, raftTermAt } from '../../../engine/raft/index.ts';
import type { Member } from '../../../engine/server/index.ts';
import { type Fault, type InlineRun, ordinalsUpTo, plainPut, SECOND, shuffled } from '../../../sim/index.ts';
import { type Claim, HORIZON, HORIZON_WITHOUT_PRE_VOTE } from '../../../view/index.ts';
import { readOf } from '../randomPlan.ts';
import { electionTimeoutOf, runTrial, type Trial } from './fork.ts';

/** `faults`: those of the fork that contradicted the claim. `undecided`: a fork reached its row budget. */
export type ClaimVerdict = { readonly type: 'true' | 'undecided' } | { readonly type: 'false'; readonly faults: readonly Fault[] };

/** The most sets of crashed members that are tried for one claim. */
const MAX_SUBSETS = 5;
const REQUESTS = { write: plainPut('probe', '1'), read: readOf('probe', 0, false) };
/** A request that is claimed to succeed has etcdctl's timeout. One that is claimed to fail may take all of the horizon. */
const ETCDCTL_TIMEOUT = 5 * SECOND;

export function testClaim(run: InlineRun, claim: Claim, prng: Prng): ClaimVerdict {
  let verdict: ClaimVerdict = { type: 'true' };
  const { trials, isExpected } = experimentOf(run, claim, prng);
  const horizon = isExpected && !run.kernel.scenario.preVote ? HORIZON_WITHOUT_PRE_VOTE : HORIZON;
  for (const trial of trials) {
    const result = runTrial(run, { ...trial, horizon });
    if (result === undefined) verdict = { type: 'undecided' };
    else if (result !== isExpected) return { type: 'false', faults: trial.faults ?? [] };
  }
  return verdict;
}

/** The claim holds if the event of every trial happens, or, without `isExpected`, of none. */
function experimentOf(
  run: InlineRun,
  claim: Claim,
  prng: Prng,
): { readonly trials: readonly Trial[]; readonly isExpected: boolean } {
  const always = (...trials: Trial[]) => ({ trials, isExpected: true });
  const never = (...trials: Trial[]) => ({ trials, isExpected: false });
  const { kernel } = run;
  const all = ordinalsUpTo(Math.max(...kernel.places.values()));
  const horizon = HORIZON * electionTimeoutOf(kernel.scenario);
  const puts = (members: readonly number[], timeout = ETCDCTL_TIMEOUT) => ({ request: REQUESTS.write, members, timeout });
  const endpoints = (member: number | undefined) => (member === undefined ? all : [member]);
  switch (claim.type) {
    case 'succeeds': {
      const attempts = { ...puts(endpoints(claim.member)), request: REQUESTS[claim.request], ...(claim.isAtOnce && { rounds: 1 }) };
      return always({ faults: claim.repairs, attempts, event: 'ok' });
    }
    case 'fails': {
      const attempts = { ...puts(endpoints(claim.member), horizon), request: REQUESTS[claim.request] };
      return never({ faults: claim.repairs, attempts, event: 'ok' });
    }
    case 'commitsEntry':
    case 'entryBlocked':
      return (claim.type === 'commitsEntry' ? always : never)({
        event: (member, ordinal) =>
          ordinal === claim.member && leaderTerm(member) === claim.term && member.raft.log.committed >= claim.index,
      });
    case 'wins':
    case 'loses': {
      const roles = claim.isPreVote ? ['StateCandidate', 'StateLeader'] : ['StateLeader'];
      let elapsed = 0;
      let isRoundOver = false;
      return (claim.type === 'wins' ? always : never)({
        until: claim.until,
        event({ raft }, ordinal) {
          if (ordinal !== claim.member) return false;
          // etcd's initial tick advance can start the next round of PreVote, for the same term, before `until`.
          isRoundOver ||= claim.type === 'loses' && raft.role === 'StatePreCandidate' && raft.electionElapsed < elapsed;
          elapsed = raft.electionElapsed;
          return !isRoundOver && raft.term === claim.term && roles.includes(raft.role);
        },
      });
    }
    case 'tolerates':
      return always(
        ...drawCrashes(prng, claim.members, claim.count).map((faults): Trial => ({ faults, attempts: puts(all), event: 'ok' })),
      );
    case 'critical':
      return never(
        ...drawCrashes(prng, claim.members, 1).map((faults) => ({
          faults,
          attempts: puts(all, horizon),
          event: commitsNewEntry(run, all),
        })),
      );
    case 'commits':
      return always(
        { attempts: puts(claim.members), event: 'ok' },
        { attempts: puts(claim.members), event: commitsNewEntry(run, claim.members) },
      );
    case 'cannotCommit':
      return never({ attempts: puts(claim.members, horizon), event: commitsNewEntry(run, claim.members) });
    case 'cannotElect':
      return never({
        attempts: puts(claim.members, horizon),
        event: (member, ordinal) =>
          claim.members.includes(ordinal) && ![0, leaderTerm(run.hosts.get(ordinal)?.member)].includes(leaderTerm(member)),
      });
    case 'catchesUp':
      return always({ event: ({ raft }, ordinal) => ordinal === claim.member && raft.log.committed >= claim.index });
    case 'overwritten':
      return always({ event: ({ raft }, ordinal) => ordinal === claim.member && raftTermAt(raft, claim.index) !== claim.term });
    case 'stepsDown':
      return always({ event: (member, ordinal) => ordinal === claim.member && leaderTerm(member) !== claim.term });
    default:
      return unreachable(claim);
  }
}

/** 0 unless the member is a leader. */
function leaderTerm(member: Member | undefined): number {
  return member?.raft.role === 'StateLeader' ? member.raft.term : 0;
}

/** Whether one of the members, as a leader, has committed an entry that it appended after the state of `before`. */
function commitsNewEntry(before: InlineRun, members: readonly number[]): Trial['event'] {
  return (member, ordinal) => {
    const { raft } = member;
    if (!members.includes(ordinal) || raftTermAt(raft, raft.log.committed) !== raft.term || leaderTerm(member) === 0) return false;
    const earlier = before.hosts.get(ordinal)?.member;
    return earlier === undefined || leaderTerm(earlier) !== raft.term || raft.log.committed > raftLastIndex(earlier.raft);
  };
}

/** Crashes of different sets of `count` members: of all sets if they are few. */
function drawCrashes(prng: Prng, members: readonly number[], count: number): readonly (readonly Fault[])[] {
  const sets = Array.from({ length: 2 ** members.length }, (_, bits) => members.filter((_, i) => (bits >> i) & 1));
  return shuffled(
    prng,
    sets.filter((set) => set.length === count),
  )
    .slice(0, MAX_SUBSETS)
    .map((set) => set.map((member) => ({ type: 'crash', member })));
}
