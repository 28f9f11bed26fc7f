/** Explains one change of the list at the playhead: its sentence, and its reason. A change that no longer holds has no explanation. */
import { alarmAt } from '../frame/alarms.ts';
import type { Change } from '../frame/changeTypes.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { lostWriteOf } from '../selectors/lostWrite.ts';
import { explainAction } from './actions.ts';
import { activityOf } from './changeRows.ts';
import { explainCommand, explainFirstEntry } from './clientRequests.ts';
import { explainElection, explainStepDown, explainViableCampaign } from './election.ts';
import type { Finding, Rationale } from './explanation.ts';
import { serviceOf } from './faults.ts';
import { explainBlocked } from './machines.ts';
import {
  explainAbsent,
  explainCutOff,
  explainJoint,
  explainLag,
  explainLogConflict,
  explainRemovedLeader,
  explainShutdown,
  explainTransfer,
} from './members.ts';
import { explainLock, explainResult, explainWatch } from './results.ts';
import type { Situation } from './situation.ts';

export function explainChange(change: Change, situation: Situation): Finding | undefined {
  const { frame, leader, leadership, isWithheld } = situation;
  if (change.type === 'action')
    return change.call === undefined ? explainAction(change, situation) : explainCommand(change.call, situation);
  const stated = (why?: Rationale): Finding | undefined => {
    const activity = activityOf(frame, change);
    return activity && { activity, why };
  };
  const named = 'members' in change ? frame.members.filter(({ name }) => change.members.includes(name)) : [];
  switch (change.type) {
    case 'committedLoss': {
      const write = lostWriteOf(frame);
      return write && { activity: { type: 'lostWrite', write }, why: { type: 'lostWrite', write } };
    }
    case 'writeLost':
      return stated({ type: 'superseded', index: change.index, term: change.term });
    case 'replaces':
      return { ...stated(gaveUp(named[0])), ...(isWithheld && { activity: { ...change, write: undefined } }) };
    case 'majorityLost': {
      const { shortage } = frame.clusterFacts;
      return shortage && { activity: { type: 'majorityLost', ...shortage }, service: serviceOf(situation), why: leadership.why };
    }
    case 'majorityBack':
      // A leader that was elected since then implies it.
      return frame.clusterFacts.shortage || (leader?.changedAt ?? 0) > change.at ? undefined : stated();
    case 'alarm': {
      const alarm = leader && alarmAt(frame, leader);
      return alarm === change.alarm ? stated(alarm && { type: 'alarm', alarm }) : undefined;
    }
    case 'result':
      return explainCommand(change.call, situation) ?? explainResult(change.ended, situation);
    case 'tookEffect':
      return stated({ type: 'timeoutIsNoFailure' });
    case 'watching':
      return explainWatch(frame, ({ id }) => id === change.call);
    case 'waits':
      return explainCommand(change.call, situation);
    case 'lock':
      return change.isNext && stated() === undefined ? undefined : explainLock(frame, ({ key }) => key === change.contender.key);
    case 'watchMissed':
    case 'watchBroken':
      return frame.calls.some(
        ({ client, state, watch }) => client === change.client && state === 'open' && (watch?.isBehind || watch?.isBroken),
      )
        ? stated({
            type: 'watchObstacle',
            member: change.member,
            cause: change.type === 'watchMissed' ? change.cause : 'disconnected',
          })
        : undefined;
    case 'watchEvents':
      return stated(change.isLate ? { type: 'lateEvents' } : undefined);
    case 'watchResumed':
      return frame.calls.some(({ client, state, watch }) => client === change.client && state === 'open' && watch)
        ? stated({ type: 'watchResumes' })
        : undefined;
    case 'leasesRestarted':
      return change.leader === leader?.name ? stated({ type: 'leasesRestarted' }) : undefined;
    case 'leaseExpired':
      return stated({ type: 'revoked', lease: change.lease, index: change.index });
    case 'campaigned': {
      const election = leader === undefined ? explainElection(frame) : explainViableCampaign(frame, leader);
      return leader !== undefined || election?.activity?.type === 'noWinner' ? election : undefined;
    }
    case 'shuttingDown':
      return explainShutdown(frame);
    case 'threw':
      return stated({ type: 'operational' });
    case 'newCluster':
    case 'autoCompacted':
    case 'storedOn':
    case 'exited':
    case 'dropped':
      return stated();
    // `withUnsafeSwitches` states a breach for as long as it lasts.
    case 'breach':
      return undefined;
    default:
      // Without a working leader, the leadership says more than a change of one member does.
      return leader && explainUnderLeader(change, situation, leader, named, stated);
  }
}

function explainUnderLeader(
  change: Change,
  situation: Situation,
  leader: MemberFrame,
  named: readonly MemberFrame[],
  stated: (why?: Rationale) => Finding | undefined,
): Finding | undefined {
  const { frame } = situation;
  const isBack = ({ ordinal }: MemberFrame) => frame.clusterFacts.members[ordinal - 1]?.presence === 'present';
  switch (change.type) {
    case 'elected': {
      if (change.isFirst || change.leader !== leader.name || change.term !== leader.term) return undefined;
      const votes = { type: 'wonVotes', leader: leader.name, voters: change.voters, members: frame.config.voters.length } as const;
      return stated(explainFirstEntry(frame, leader) ?? explainStepDown(frame, leader) ?? votes);
    }
    case 'steppedDown': {
      const { member, cause } = change;
      const { transfer } = frame.clusterFacts;
      if (member === leader.name || (transfer?.from === member && transfer.term + 1 === leader.term)) return undefined;
      return stated(
        explainLogConflict(frame, leader)?.why ?? (cause === 'laterTerm' ? { type: 'sawLaterTerm', old: member } : undefined),
      );
    }
    case 'oldLog':
    case 'splitVote':
      return stated();
    case 'transfer':
      return explainTransfer(frame, leader);
    case 'membership':
      return explainRemovedLeader(leader) ?? stated();
    case 'joint':
      return explainJoint(frame);
    case 'stopped':
    case 'paused':
      return explainAbsent(change.type, situation);
    case 'blocked':
      return explainBlocked(situation);
    case 'cutOff':
      return explainCutOff(situation, leader);
    case 'starting':
      return named.some(({ health, leader: own }) => health === 'up' && own !== leader.ordinal) ? stated() : undefined;
    case 'fallsBehind':
      return explainLag(frame, leader, named);
    case 'follows': {
      if (change.leader !== leader.name || !named.every(isBack)) return undefined;
      return stated((explainLogConflict(frame, leader, named) ?? explainLag(frame, leader, named))?.why);
    }
    case 'caughtUp':
      return named.every(isBack) ? stated({ type: 'resent', isSnapshot: change.entries === undefined }) : undefined;
    default:
      return undefined;
  }
}

function gaveUp(member: MemberFrame | undefined): Rationale | undefined {
  return member?.truncation && { type: 'gaveUp', member: member.name, term: member.term, index: member.truncation.index };
}
