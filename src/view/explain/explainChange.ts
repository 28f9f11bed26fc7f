/**
 * Gives the headline's two lines for one change. An event is explained only by what the fold has recorded with it, so both lines
 * stay true. For a change that begins a condition, both lines are read from the frame, and there are none once the condition is
 * over.
 */

import { waitForFirstEntry } from '../facts/requestProgress.ts';
import type { ActionChange, Change } from '../frame/changeTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { explainAction } from './actions.ts';
import { activityOf } from './changeRows.ts';
import { explainCommand } from './clientRequests.ts';
import { explainAlarm, explainLateWatches, explainShortage, mainCondition } from './conditions.ts';
import { explainElection } from './election.ts';
import type { ClusterActivity, Finding, Rationale } from './explanation.ts';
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

type FactChange = Exclude<Change, ActionChange>;
/** The result is undefined once the change is no longer news. `activity` is the data of the change's own sentence. */
type Explainer<Of, Result = Finding> = (
  change: Of,
  situation: Situation,
  activity: ClusterActivity | undefined,
) => Result | undefined;

const NO_REASON: Rationale = { type: 'none' };
const withoutReason = event(() => NO_REASON);

const EXPLAINERS: { readonly [Type in FactChange['type']]: Explainer<FactChange & { readonly type: Type }> } = {
  // These changes are events.
  result: (change, situation, activity) => activity && explainResult(change, activity, situation),
  committedLoss: event((_, __, activity) => (activity?.type === 'lostWrite' ? activity : NO_REASON)),
  writeLost: event(({ index, term }) => ({ type: 'superseded', index, term })),
  writeDiscarded: event(({ index, term }) => ({ type: 'gaveUp', index, term })),
  replaces: event(({ index, term }) => ({ type: 'gaveUp', index, term })),
  tookEffect: event(() => ({ type: 'timeoutIsNoFailure' })),
  steppedDown: event((change, situation) => (isStuck(situation) ? undefined : stepDownReason(change))),
  notElected: (change, { isWithheld }, activity) => ({
    activity: isWithheld ? { ...change, cause: undefined } : activity,
    why: change.refused ? { type: 'refused', refused: change.refused } : NO_REASON,
  }),
  transferFailed: event(({ isTimedOut }, { leader }) => leader && (isTimedOut ? { type: 'transferTimeout' } : NO_REASON)),
  // A distant member catches up all the time, which is no news in an undisturbed cluster.
  caughtUp: event(({ entries }, { frame: { lastFault } }) => {
    if (lastFault === undefined) return undefined;
    if (entries === undefined) return { type: 'resent', isSnapshot: true };
    if (lastFault.description.is === 'resume') return { type: 'queuedWhilePaused' };
    return entries === 0 ? NO_REASON : { type: 'resent', isSnapshot: false };
  }),
  watchEvents: event(({ isLate }, _, activity) => {
    if (activity?.type === 'watchReplayed') return { type: 'watchResumes' };
    return isLate ? { type: 'lateEvents' } : NO_REASON;
  }),
  watchBroken: event(({ member }) => ({ type: 'watchObstacle', member, cause: 'disconnected' })),
  watchResumed: event(() => ({ type: 'watchResumes' })),
  leasesRestarted: event(() => ({ type: 'leasesRestarted' })),
  leaseExpired: event(({ lease, index }) => ({ type: 'revoked', lease, index })),
  membership: event(({ removed }, { leader }) => leader && (removed.includes(leader.name) ? { type: 'leaderRemoved' } : NO_REASON)),
  newCluster: withoutReason,
  autoCompacted: withoutReason,
  exited: withoutReason,
  exitedRemoved: withoutReason,
  threw: withoutReason,
  dropped: withoutReason,
  watchSkipped: withoutReason,
  messageOutcome: withoutReason,
  storedOn: withoutReason,
  campaigned: withoutReason,
  campaignFailed: withoutReason,
  splitVote: withoutReason,
  oldLog: withoutReason,

  // These changes begin a condition.
  majorityLost: (_, situation) => explainShapeWithoutMajority(situation) ?? explainShortage(situation.frame),
  majorityBack: ({ only }, situation, activity) => {
    if (isStuck(situation)) return undefined;
    return only === undefined ? { activity } : explainPartialMajority(only, situation);
  },
  elected: (change, situation, activity) => {
    const { frame, leader } = situation;
    if (change.isFirst || change.leader !== leader?.name || change.term !== leader.term) return mainCondition(situation);
    return { activity, why: waitForFirstEntry(frame, leader) ?? wonVotesOf(change) };
  },
  alarm: ({ alarm }, situation, activity) => (alarm === undefined ? { activity, why: NO_REASON } : explainAlarm(situation)),
  waits: ({ call }, situation) => explainCommand(call, situation),
  watching: ({ call }, { frame }) => explainWatch(frame, ({ id }) => id === call),
  watchMissed: ({ client }, { frame }) => explainLateWatches(frame, client)[0],
  lock: ({ contender }, situation) => {
    // The command is in progress until its client hears of the change.
    const session = situation.frame.lockSessions?.findLast(({ key }) => key === contender.key);
    return explainLock(situation.frame, session) ?? explainCommand(session?.calls[0] ?? 0, situation);
  },
  transfer: ({ to }, { frame, leader }, activity) => {
    if (frame.clusterFacts.transfer === undefined) return undefined;
    const why = leader ? explainTransfer(frame, leader) : explainElection(frame, named(frame, [to]))?.why;
    return { activity, why: why ?? NO_REASON };
  },
  shuttingDown: (_, { frame }) => explainShutdown(frame),
  breach: () => undefined, // `withUnsafeSwitches` states a breach for as long as it lasts.

  // These conditions of members give way to the lack of a working leader.
  joint: (_, { frame, leader }) => leader && explainJoint(frame),
  stopped: absence,
  paused: absence,
  blocked: absence,
  cutOff: (_, situation) => (situation.leader ? explainCutOff(situation.frame, situation.leader) : mainCondition(situation)),
  missedHeartbeats: (change, { frame, leader }, activity) =>
    change.leader === leader?.name ? { activity, why: explainElection(frame, named(frame, change.members))?.why } : undefined,
  fallsBehind: ({ members }, { frame, leader }) => leader && explainLag(frame, leader, named(frame, members)),
  starting: ({ members }, { frame, leader }, activity) =>
    leader && named(frame, members).every((each) => each.health === 'up' && each.leader === 0) ? { activity } : undefined,
  follows: (change, { frame, leader }, activity) => {
    const members = named(frame, change.members);
    if (change.leader !== leader?.name || !members.every((each) => follows(frame, each, leader))) return undefined;
    return { activity, why: (explainLogConflict(frame, leader, members) ?? explainLag(frame, leader, members))?.why };
  },
};

export function explainChange(change: Change, situation: Situation): Finding | undefined {
  if (change.type === 'action') {
    if (change.network) return explainNetworkAction(change.network, situation);
    return change.call === undefined ? explainAction(change, situation) : explainCommand(change.call, situation);
  }
  // The table has a function for each type, which the type checker cannot correlate with the change's own type.
  return (EXPLAINERS[change.type] as Explainer<FactChange>)(change, situation, activityOf(situation.frame, change));
}

/** An event's large line is its own sentence, so only the small line has to be chosen. */
function event<Of>(reasonOf: Explainer<Of, Rationale>): Explainer<Of> {
  return (change, situation, activity) => {
    const why = reasonOf(change, situation, activity);
    return why && { activity, why };
  };
}

function absence({ type }: { readonly type: 'stopped' | 'paused' | 'blocked' }, situation: Situation): Finding | undefined {
  return situation.leader ? explainAbsent(situation.frame, type) : mainCondition(situation);
}

function named({ members }: Frame, names: readonly string[]): readonly MemberFrame[] {
  return members.filter(({ name }) => names.includes(name));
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
