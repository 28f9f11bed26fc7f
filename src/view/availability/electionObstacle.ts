/**
 * Finds why a cluster without a leader elects none. It reads links, logs and configurations, which no campaign changes, so its answer
 * lasts until a fault or a repair.
 */
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog } from '../frame/lookup.ts';
import { timingOf } from '../frame/machineSelectors.ts';
import { claimNoElection, type WithClaims } from './claim.ts';
import { isQuorum } from './groups.ts';
import { configOf, isVoterIn, longestTimeout } from './members.ts';
import { latencyOf } from './messages.ts';
import { type Model, modelOf } from './model.ts';
import { countVoters, mayCampaign, ownConfig, reachesUnlessBlocked, type VoterCount } from './reach.ts';
import { guarantees } from './switches.ts';

type ElectionFact =
  /** `reached`: the running voters, or with `isSplit`, when enough of them run, the most that one of them reaches. */
  | {
      readonly type: 'tooFew';
      readonly reached: number;
      readonly members: number;
      readonly needed: number;
      readonly side: VoterCount['side'];
      readonly isSplit: boolean;
      /** A learner is running, which does not count. */
      readonly hasLearner: boolean;
    }
  /** These voters reach a quorum, but have not applied the change that made them voters. `oldLogs`: the others that reach one. */
  | { readonly type: 'unpromoted'; readonly names: readonly string[]; readonly oldLogs: readonly string[] }
  /** Only these voters reach a quorum, and too many of its logs are newer than theirs. Raft §5.4.1. */
  | { readonly type: 'oldLogs'; readonly names: readonly string[] }
  /** The time in which the best-placed candidate gets its votes, and the range of its election timeout, µs. Raft §5.6. */
  | { readonly type: 'slow'; readonly roundTrip: number; readonly minTimeout: number; readonly maxTimeout: number };

/** Without claims it is only a fact, and a leader may still be elected. */
export type ElectionObstacle = ElectionFact & WithClaims;

/** Undefined if a leader reaches a quorum, in an ordinary election, and if only a disk or a message fault is in the way. */
export const electionObstacleOf = memoize((frame: Frame): ElectionObstacle | undefined => {
  const model = modelOf(frame);
  const fact = guarantees(model, 'voteQuorum') && frame.config.voters.length > 0 ? findFact(model) : undefined;
  return fact && { ...fact, claims: claimNoElection(model, frame.members) };
});

function findFact(model: Model): ElectionFact | undefined {
  const { frame } = model;
  const running = runningMembers(frame);
  const peersOf = (member: MemberFrame) => running.filter((other) => reachesUnlessBlocked(frame, member, other));
  const reachesQuorum = (member: MemberFrame, config = configOf(model, member)) => isQuorum(config, peersOf(member));
  if (running.some((member) => member.role === 'leader' && reachesQuorum(member))) return undefined;
  const voters = running.filter((member) => mayCampaign(frame, member));
  const connected = voters.filter((voter) => reachesQuorum(voter));
  const [fastest] = connected
    .flatMap((voter) => {
      const supporters = peersOf(voter).filter((peer) => !hasNewerLog(peer, voter) || !guarantees(model, 'upToDateCheck'));
      return timesOfCampaign(model, voter, supporters) ?? [];
    })
    .sort((a, b) => a.roundTrip / a.minTimeout - b.roundTrip / b.minTimeout);
  if (fastest !== undefined) return fastest.roundTrip > fastest.minTimeout ? fastest : undefined;
  const oldLogs = connected.map(({ name }) => name);
  const unpromoted = running.filter((member) => member.isVoter && !voters.includes(member) && reachesQuorum(member, frame.config));
  if (unpromoted.length > 0) return { type: 'unpromoted', names: unpromoted.map(({ name }) => name), oldLogs };
  return oldLogs.length > 0 ? { type: 'oldLogs', names: oldLogs } : voterShortageOf(frame);
}

function runningMembers(frame: Frame): readonly MemberFrame[] {
  return frame.members.filter((member) => member.former === undefined && reachesUnlessBlocked(frame, member, member));
}

/** The count for a frame in which no voter reaches a quorum. */
export function voterShortageOf(frame: Frame): ElectionObstacle {
  const running = runningMembers(frame);
  const all = countVoters(frame, frame.config, (voter) => running.includes(voter));
  const isSplit = all.have >= all.needed;
  const [best = all] = running
    .filter(({ isVoter }) => isVoter && isSplit)
    .map((voter) => {
      const own = ownConfig(frame, voter);
      return countVoters(frame, isVoterIn(own, voter) ? own : frame.config, (other) => reachesUnlessBlocked(frame, voter, other));
    })
    .sort((a, b) => a.needed - a.have - (b.needed - b.have));
  const hasLearner = running.some(({ isLearner, isVoter }) => isLearner && !isVoter);
  const { have: reached, voters: members, needed, side } = best;
  return { type: 'tooFew', reached, members, needed, side, isSplit, hasLearner, claims: [] };
}

/** Undefined unless the supporters are a quorum. */
function timesOfCampaign(model: Model, candidate: MemberFrame, supporters: readonly MemberFrame[]) {
  const timeOf = ({ ordinal }: MemberFrame) =>
    latencyOf(model, candidate.ordinal, ordinal) + latencyOf(model, ordinal, candidate.ordinal);
  const byTime = supporters.toSorted((a, b) => timeOf(a) - timeOf(b));
  const last = byTime.find((_, i) => isQuorum(configOf(model, candidate), byTime.slice(0, i + 1)));
  if (last === undefined) return undefined;
  const minTimeout = timingOf(model.frame, candidate.ordinal).electionTimeout;
  return { type: 'slow', roundTrip: timeOf(last), minTimeout, maxTimeout: longestTimeout(model, candidate) } as const;
}
