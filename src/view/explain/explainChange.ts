/**
 * Gives the headline's two lines for one change. An event is explained only by what the fold has recorded with it, so both lines
 * stay true. For a change that begins a condition, both lines are read from the frame, and there are none once the condition is
 * over.
 */

import { unreachable } from '../../base/index.ts';
import { waitForFirstEntry } from '../facts/requestProgress.ts';
import type { Change } from '../frame/changeTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { explainAction } from './actions.ts';
import { activityOf } from './changeRows.ts';
import { explainCommand } from './clientRequests.ts';
import { explainAlarm, explainLateWatches, explainShortage, mainCondition } from './conditions.ts';
import { explainElection } from './election.ts';
import type { Finding, Rationale } from './explanation.ts';
import {
  explainAbsent,
  explainCutOff,
  explainJoint,
  explainLag,
  explainLogConflict,
  explainShutdown,
  explainTransfer,
} from './members.ts';
import { explainNetworkAction, explainPartialMajority, explainShapeWithoutMajority } from './network.ts';
import { wonVotesOf } from './phaseReasons.ts';
import { explainLock, explainResult, explainWatch } from './results.ts';
import type { Situation } from './situation.ts';

const NO_REASON: Rationale = { type: 'none' };

export function explainChange(change: Change, situation: Situation): Finding | undefined {
  const { frame, leader, isWithheld } = situation;
  if (change.type === 'action' && change.network) return explainNetworkAction(change.network, situation);
  if (change.type === 'action')
    return change.call === undefined ? explainAction(change, situation) : explainCommand(change.call, situation);
  const activity = activityOf(frame, change);
  const event = (why: Rationale = NO_REASON): Finding => ({ activity, why });
  const named = 'members' in change ? frame.members.filter(({ name }) => change.members.includes(name)) : [];
  switch (change.type) {
    // These changes are events.
    case 'result':
      return activity && explainResult(change, activity, situation);
    case 'committedLoss':
      return event(activity?.type === 'lostWrite' ? activity : undefined);
    case 'writeLost':
      return event({ type: 'superseded', index: change.index, term: change.term });
    case 'writeDiscarded':
    case 'replaces':
      return event({ type: 'gaveUp', index: change.index, term: change.term });
    case 'tookEffect':
      return event({ type: 'timeoutIsNoFailure' });
    case 'steppedDown':
      return isStuck(situation) ? undefined : event(stepDownReason(change));
    case 'notElected':
      return {
        activity: isWithheld ? { ...change, cause: undefined } : activity,
        why: change.refused ? { type: 'refused', refused: change.refused } : NO_REASON,
      };
    case 'transferFailed':
      return leader && event(change.isTimedOut ? { type: 'transferTimeout' } : undefined);
    case 'caughtUp':
      // A distant member catches up all the time, which is no news in an undisturbed cluster.
      return (
        frame.lastFault && event(change.entries === 0 ? NO_REASON : { type: 'resent', isSnapshot: change.entries === undefined })
      );
    case 'watchEvents':
      if (activity?.type === 'watchReplayed') return event({ type: 'watchResumes' });
      return event(change.isLate ? { type: 'lateEvents' } : undefined);
    case 'watchBroken':
      return event({ type: 'watchObstacle', member: change.member, cause: 'disconnected' });
    case 'watchResumed':
      return event({ type: 'watchResumes' });
    case 'leasesRestarted':
      return event({ type: 'leasesRestarted' });
    case 'leaseExpired':
      return event({ type: 'revoked', lease: change.lease, index: change.index });
    case 'membership':
      return leader && event(change.removed.includes(leader.name) ? { type: 'leaderRemoved' } : undefined);
    case 'newCluster':
    case 'autoCompacted':
    case 'exited':
    case 'exitedRemoved':
    case 'threw':
    case 'dropped':
    case 'storedOn':
    case 'campaigned':
    case 'campaignFailed':
    case 'splitVote':
    case 'oldLog':
      return event();

    // These changes begin a condition.
    case 'majorityLost':
      return explainShapeWithoutMajority(situation) ?? explainShortage(frame);
    case 'majorityBack':
      if (isStuck(situation)) return undefined;
      return change.only === undefined ? { activity } : explainPartialMajority(change.only, situation);
    case 'elected': {
      if (change.isFirst || change.leader !== leader?.name || change.term !== leader.term) return mainCondition(situation);
      return { activity, why: waitForFirstEntry(frame, leader) ?? wonVotesOf(change) };
    }
    case 'alarm':
      return change.alarm === undefined ? event() : explainAlarm(situation);
    case 'waits':
      return explainCommand(change.call, situation);
    case 'watching':
      return explainWatch(frame, ({ id }) => id === change.call);
    case 'watchMissed':
      return explainLateWatches(frame, change.client)[0];
    case 'lock': {
      // The command is in progress until its client hears of the change.
      const session = frame.lockSessions?.findLast(({ key }) => key === change.contender.key);
      return explainLock(frame, session) ?? explainCommand(session?.calls[0] ?? 0, situation);
    }
    case 'transfer': {
      if (frame.clusterFacts.transfer === undefined) return undefined;
      const successor = frame.members.filter(({ name }) => name === change.to);
      return event(leader ? explainTransfer(frame, leader) : explainElection(frame, successor)?.why);
    }
    case 'shuttingDown':
      return explainShutdown(frame);
    case 'breach':
      return undefined; // `withUnsafeSwitches` states a breach for as long as it lasts.

    // These conditions of members give way to the lack of a working leader.
    case 'joint':
      return leader && explainJoint(frame);
    case 'stopped':
    case 'paused':
    case 'blocked':
      return leader ? explainAbsent(frame, change.type) : mainCondition(situation);
    case 'cutOff':
      return leader ? explainCutOff(frame, leader) : mainCondition(situation);
    case 'missedHeartbeats':
      return change.leader === leader?.name ? { activity, why: explainElection(frame, named)?.why } : undefined;
    case 'fallsBehind':
      return leader && explainLag(frame, leader, named);
    case 'starting':
      return leader && named.every((each) => each.health === 'up' && each.leader === 0) ? { activity } : undefined;
    case 'follows':
      if (change.leader !== leader?.name || !named.every((each) => follows(frame, each, leader))) return undefined;
      return { activity, why: (explainLogConflict(frame, leader, named) ?? explainLag(frame, leader, named))?.why };
    default:
      return unreachable(change);
  }
}

/** Whether no leader can be elected. The headline then reports that, instead of how the last leader was lost. */
function isStuck({ frame, leadership }: Situation): boolean {
  return frame.clusterFacts.shortage !== undefined || leadership.leaderStatus.type === 'noElection';
}

function stepDownReason({ member, cause, term }: Change & { readonly type: 'steppedDown' }): Rationale {
  if (cause === 'laterTerm') return { type: 'sawLaterTerm', old: member, term };
  return { type: cause === 'removed' ? 'leaderRemoved' : 'checkQuorum' };
}

function follows({ clusterFacts }: Frame, member: MemberFrame, leader: MemberFrame): boolean {
  return member.leader === leader.ordinal && clusterFacts.members[member.ordinal - 1]?.presence === 'present';
}
