/** Computes the "Now" section below the list of changes, which states the conditions that hold at the playhead. */

import { memberName } from '../../base/index.ts';
import { isWorkloadCall } from '../../sim/index.ts';
import { claimTolerance, isCommitStuck, modelOf, toleranceOf, type WithClaims } from '../availability/index.ts';
import { type Alarm, alarmAt } from '../frame/alarms.ts';
import type { VoterShortage } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { membershipStatusOf } from '../frame/membership.ts';
import type { NetworkShape } from '../frame/networkShape.ts';
import { type UnplacedMembers, unplacedMembersOf } from '../frame/unplacedMembers.ts';
import { lockStatusOf } from '../selectors/lockStatus.ts';
import { type LogConflict, logConflictOf } from '../selectors/logConflict.ts';
import { lostWriteOf } from '../selectors/lostWrite.ts';
import { complexNetworkOf } from '../selectors/statedNetwork.ts';
import { ownerOf } from './changeRows.ts';
import { explainCommand } from './clientRequests.ts';
import { explainLateWatches } from './conditions.ts';
import type { ClusterActivity, Explanation, LeaderStatus, Rationale } from './explanation.ts';
import { situationOf } from './leadership.ts';
import type { Situation } from './situation.ts';
import { withUnsafeSwitches } from './unsafeRuns.ts';

export interface Now {
  readonly leaderStatus: LeaderStatus;
  /** The leader has led since before the latest fault or repair. */
  readonly stillLeads: boolean;
  /** The leader has been removed from the cluster, and has not exited yet. */
  readonly isRemoved: boolean;
  /** An unsafe switch keeps the leader from committing. */
  readonly commitStuck: Extract<Rationale, { type: 'commitStuck' }> | undefined;
  readonly shortage: VoterShortage | undefined;
  /** The network's shape, unless it is plain to see or only a list of links. */
  readonly network: NetworkShape | undefined;
  /** How many members may fail, or undefined if that is uncertain. `isMore` means that some have failed already. */
  readonly tolerance: (WithClaims & { readonly count: number; readonly isMore: boolean }) | undefined;
  readonly unplaced: UnplacedMembers;
  readonly conflict: LogConflict | undefined;
  readonly oldData: readonly string[];
  /** These are the latest request that waits, and the first watch that is behind. The stage has a card for each of the others. */
  readonly clients: readonly { readonly activity: ClusterActivity; readonly owner: number | undefined }[];
  /** Whether the acknowledged writes survived the loss of a leader. Undefined if there were no such writes, or no such loss. */
  readonly writes: 'kept' | 'lost' | undefined;
  /** There are leases, and no leader to count them down. */
  readonly areLeasesStopped: boolean;
  /** This client holds the lock that the latest running `lock` command names. */
  readonly lock: { readonly name: string; readonly client: number } | undefined;
  readonly alarm: Alarm | undefined;
}

export function nowOf(frame: Frame): Now {
  const situation = situationOf(frame, false);
  const { leader, leadership } = situation;
  const { leaderStatus } = withUnsafeSwitches(frame, leadership);
  const { config, lastFault, leadershipChangedAt = -1 } = frame;
  const isRemoved = leader !== undefined && membershipStatusOf(leader) === 'removed';
  const tolerance = leaderStatus.type === 'leads' && !isRemoved ? toleranceOf(modelOf(frame)) : undefined;
  const isSafe = frame.unsafe.length === 0 && frame.newCluster === undefined && !frame.losses?.length;
  const writtenAt = lastWriteAt(frame);
  const isInQuestion =
    writtenAt !== undefined && (leader === undefined || leadershipChangedAt > Math.max(writtenAt, (lastFault?.at ?? 0) - 1));
  const clients = [waitingCommand(situation), explainLateWatches(frame)[0]?.activity];
  const network = complexNetworkOf(frame);
  return {
    leaderStatus,
    stillLeads: leader !== undefined && lastFault !== undefined && leader.changedAt < lastFault.at,
    isRemoved,
    commitStuck:
      leader && isCommitStuck({ frame }, leader)
        ? { type: 'commitStuck', leader: leader.name, index: leader.commitIndex }
        : undefined,
    shortage: frame.clusterFacts.shortage,
    network: network?.type === 'links' ? undefined : network,
    tolerance: tolerance?.isServing
      ? {
          count: tolerance.tolerated,
          isMore: tolerance.tolerated < config.voters.length + config.unplacedVoters - frame.quorum,
          claims: claimTolerance(tolerance),
        }
      : undefined,
    unplaced: unplacedMembersOf(frame),
    conflict: logConflictOf(frame),
    oldData: frame.oldData.map(memberName),
    clients: clients.flatMap((activity) => (activity ? { activity, owner: ownerOf(frame, activity) } : [])),
    writes: lostWriteOf(frame) !== undefined ? 'lost' : isInQuestion && isSafe ? 'kept' : undefined,
    areLeasesStopped: frame.leases.length > 0 && isSafe && frame.members.every(({ role }) => role !== 'leader'),
    lock: heldLock(frame),
    alarm: leader && alarmAt(frame, leader),
  };
}

const NOW_PARTS = [
  'leader',
  'commitStuck',
  'network',
  'alarm',
  'request',
  'watch',
  'tolerance',
  'oldData',
  'lock',
  'writes',
] as const;
export type NowPart = (typeof NOW_PARTS)[number];

/** The parts of Now that one of the headline's two lines already states. */
export function statedParts(now: Now, { activity, why }: Explanation): readonly NowPart[] {
  const says = (...types: readonly (ClusterActivity['type'] | Rationale['type'] | 'leaderStatus')[]) =>
    types.includes(activity?.type ?? 'leaderStatus') || types.includes(why.type);
  const isNewLeader = now.leaderStatus.type === 'leads' && says('elected');
  const call = activity !== undefined && 'call' in activity ? activity.call : undefined;
  const isStated: Readonly<Record<NowPart, boolean>> = {
    leader: now.shortage ? says('majorityLost') : isNewLeader || says('leaderStatus', 'breach'),
    commitStuck: says('commitStuck'),
    network: says('network'),
    alarm: says('alarm'),
    request: now.clients.some((client) => client.activity.type === 'command' && client.activity.call === call),
    watch: says('watchBehind'),
    tolerance: says('idle', 'faultTolerance'),
    oldData: activity?.type === 'fallsBehind' && now.oldData.every((name) => activity.members.includes(name)),
    lock: activity?.type === 'lock' && activity.status.state === 'holding',
    writes: now.writes === 'lost' && says('lostWrite'),
  };
  return NOW_PARTS.filter((part) => isStated[part]);
}

function lastWriteAt({ callIndex, time }: Frame): number | undefined {
  return callIndex.commands.findLast(({ result }) => result.at <= time && (result.type === 'put' || result.type === 'delete'))
    ?.result.at;
}

function waitingCommand(situation: Situation): ClusterActivity | undefined {
  return situation.frame.calls
    .filter(({ id, state }) => state === 'open' && !isWorkloadCall(id))
    .map(({ id }) => explainCommand(id, situation)?.activity)
    .findLast((activity) => activity?.type === 'command' && activity.completes !== 'yes');
}

function heldLock(frame: Frame): Now['lock'] {
  const session = frame.lockSessions?.findLast(({ kind, step }) => kind === 'lock' && step !== 'release');
  const status = session && lockStatusOf(frame, session);
  const client = status?.state === 'holding' ? status.client : status?.state === 'waiting' ? status.holder.client : 0;
  return status && client > 0 ? { name: status.name, client } : undefined;
}
