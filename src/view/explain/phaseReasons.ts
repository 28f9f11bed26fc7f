/** Tells the reasons that last for one phase from those that stay long enough to be read during playback. */

import type { StatedChange } from '../frame/changeTypes.ts';
import { currentRepairs, isUnderWay, lastRepairDecisionOf } from '../phases/currentRepairs.ts';
import { steadyResultOf } from '../results/passingStates.ts';
import type { Explanation, Rationale } from './explanation.ts';
import { explainLogConflict } from './members.ts';
import { quorumReason } from './quorumReason.ts';
import type { Situation } from './situation.ts';

const OF_ELECTIONS: readonly Rationale['type'][] = ['firstTimer', 'preVote', 'votes', 'refused', 'votesLost', 'firstEntry'];
const NO_REASON: Rationale = { type: 'none' };

/** A request's own steps are left to `isStuck`. */
function isAboutPhase(why: Rationale): boolean {
  return why.type === 'splitVotes' ? !why.isOver : OF_ELECTIONS.includes(why.type);
}

/** Returns the lines for playback. The copies of an AppendEntries arrive one after another, and a conflict stays until the last. */
export function steadyLines(explanation: Explanation, situation: Situation): Explanation {
  const { frame, leader } = situation;
  if (explanation.activity?.type === 'result') {
    const activity = { ...explanation.activity, result: steadyResultOf(frame, explanation.activity.result) };
    return { ...explanation, activity, why: steadyReason(explanation, situation) };
  }
  if (explanation.activity?.type !== 'conflicts' || leader === undefined || lastRepairDecisionOf(frame) !== undefined)
    return { ...explanation, why: steadyReason(explanation, situation) };
  const overwritten = currentRepairs(frame).flatMap(({ repair, status }) =>
    status === 'moving' && repair.phase === 'overwrite' ? repair.member : [],
  );
  const { activity, why = explanation.why } = explainLogConflict(frame, leader, frame.members, overwritten) ?? explanation;
  return { ...explanation, activity, why };
}

/** Returns the small line for playback. It leaves out the steps of an operation, and the clauses that time adds. */
function steadyReason({ activity, why }: Explanation, situation: Situation): Rationale {
  if (why.type === 'stepsDown') return { ...why, sinceQuorumContact: 0, isImminent: false, claims: [] };
  if (why.type === 'hearsNoQuorum') return { ...why, sinceQuorumContact: 0 };
  if (why.type === 'splitVotes' && why.isOver) return { ...why, next: undefined };
  const { frame, leader } = situation;
  switch (activity?.type) {
    case 'command':
      if (activity.isStuck) return why;
      return activity.completes === 'no' ? steadyReason(situation.leadership, situation) : NO_REASON;
    case 'notElected':
      return why;
    case 'elected':
      return why.type === 'firstEntry' ? wonVotesOf(activity) : why;
    case 'follows': {
      const isBehind = frame.members.some(
        ({ name, appliedIndex }) => activity.members.includes(name) && appliedIndex < (leader?.commitIndex ?? 0),
      );
      return isBehind && why.type !== 'snapshot' && why.type !== 'faults' ? NO_REASON : why;
    }
    default: {
      // The state of the quorum would only delay the repair that follows a start or a heal.
      const isReturn = activity?.type === 'starting' || (activity?.type === 'fault' && activity.fault.is === 'heal');
      if (isReturn && currentRepairs(frame).some(isUnderWay)) return NO_REASON;
      const lasting = isAboutPhase(why) ? quorumReason(activity, situation) : why;
      return isAboutPhase(lasting) ? NO_REASON : lasting;
    }
  }
}

export function wonVotesOf({ leader, voters, electorate }: StatedChange & { readonly type: 'elected' }): Rationale {
  return { type: 'wonVotes', leader, voters, members: electorate };
}
