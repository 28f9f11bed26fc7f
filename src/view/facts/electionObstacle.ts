/**
 * Finds why a cluster without a leader elects none. It reads links, logs and configurations, which no campaign changes, so its
 * answer lasts until a fault or a repair.
 */

import { claimNoElection, type WithClaims } from '../availability/claim.ts';
import { configOf, longestTimeout } from '../availability/members.ts';
import { latencyOf } from '../availability/messages.ts';
import { type Model, modelOf } from '../availability/model.ts';
import { mayCampaign, reachesUnlessBlocked } from '../availability/reach.ts';
import { guarantees } from '../availability/switches.ts';
import type { VoterShortage } from '../frame/changeTypes.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, namesOf } from '../frame/lookup.ts';
import { timingOf } from '../frame/machineSelectors.ts';
import { hasQuorum } from '../frame/quorum.ts';
import { leadersAmong } from './leader.ts';
import { runningMembers, voterShortageOf } from './shortage.ts';

type ElectionFact =
  | ({ readonly type: 'tooFew' } & VoterShortage)
  /**
   * These voters reach a quorum, but have not applied the change that made them voters. `oldLogs` names the others that reach one.
   */
  | { readonly type: 'unpromoted'; readonly names: readonly string[]; readonly oldLogs: readonly string[] }
  /** Only these voters reach a quorum, and too many of its logs are newer than theirs. Raft §5.4.1. */
  | { readonly type: 'oldLogs'; readonly names: readonly string[] }
  /**
   * The best-placed candidate gets its votes after `roundTrip`, when its election timer may have run out. Times are µs. Raft §5.6.
   */
  | { readonly type: 'slow'; readonly roundTrip: number; readonly minTimeout: number; readonly maxTimeout: number };

/** Without claims it is only a fact, and a leader may still be elected. */
export type ElectionObstacle = ElectionFact & WithClaims;

/** Returns undefined if a leader reaches a quorum, an election proceeds normally, or only disk or message faults block it. */
export const electionObstacleOf = memoize((frame: Frame): ElectionObstacle | undefined => {
  const model = modelOf(frame);
  const fact = guarantees(model, 'voteQuorum') && frame.config.voters.length > 0 ? findFact(model) : undefined;
  return fact && { ...fact, claims: claimNoElection(model, frame.members) };
});

/** Like `electionObstacleOf`, but also reports a majority lost to blocked disks, which may recover when an fsync returns. */
export function quorumObstacleOf(frame: Frame): ElectionObstacle | undefined {
  return electionObstacleOf(frame) ?? tooFew(frame);
}

function findFact(model: Model): ElectionFact | undefined {
  const { frame } = model;
  const running = runningMembers(frame);
  const peersOf = (member: MemberFrame) => running.filter((other) => reachesUnlessBlocked(frame, member, other));
  const reachesQuorum = (member: MemberFrame, config = configOf(model, member)) => hasQuorum(config, peersOf(member));
  if (leadersAmong(running).some((leader) => reachesQuorum(leader))) return undefined;
  const voters = running.filter((member) => mayCampaign(frame, member));
  const connected = voters.filter((voter) => reachesQuorum(voter));
  const [fastest] = connected
    .flatMap((voter) => {
      const supporters = peersOf(voter).filter((peer) => !hasNewerLog(peer, voter) || !guarantees(model, 'upToDateCheck'));
      return timesOfCampaign(model, voter, supporters) ?? [];
    })
    .sort((a, b) => a.roundTrip / a.minTimeout - b.roundTrip / b.minTimeout);
  // Where a switch can prevent elections, it may be the obstacle instead of the latency.
  if (fastest !== undefined) return fastest.roundTrip > fastest.minTimeout && guarantees(model, 'election') ? fastest : undefined;
  const oldLogs = namesOf(connected);
  const unpromoted = running.filter((member) => member.isVoter && !voters.includes(member) && reachesQuorum(member, frame.config));
  if (unpromoted.length > 0) return { type: 'unpromoted', names: namesOf(unpromoted), oldLogs };
  return oldLogs.length > 0 ? { type: 'oldLogs', names: oldLogs } : tooFew(frame);
}

function tooFew(frame: Frame): ElectionObstacle | undefined {
  const shortage = voterShortageOf(frame);
  return shortage && { type: 'tooFew', ...shortage, claims: [] };
}

/** Returns undefined unless the supporters are a quorum. */
function timesOfCampaign(model: Model, candidate: MemberFrame, supporters: readonly MemberFrame[]) {
  const timeOf = ({ ordinal }: MemberFrame) =>
    latencyOf(model, candidate.ordinal, ordinal) + latencyOf(model, ordinal, candidate.ordinal);
  const byTime = supporters.toSorted((a, b) => timeOf(a) - timeOf(b));
  const last = byTime.find((_, i) => hasQuorum(configOf(model, candidate), byTime.slice(0, i + 1)));
  if (last === undefined) return undefined;
  const minTimeout = timingOf(model.frame, candidate.ordinal).electionTimeout;
  return { type: 'slow', roundTrip: timeOf(last), minTimeout, maxTimeout: longestTimeout(model, candidate) } as const;
}
