/**
 * Chooses the headline above the stage. The result is data (`explain/explanation.ts`), which each language formats.
 *
 * The large line follows the list of changes: each change replaces the one before it, unless that one ranks higher and both
 * happened together. If the chosen change began a condition, the line reads that condition from the frame. Once the condition is
 * over, the line states the cluster's main condition, and does not return to an earlier change. The small line is the reason for
 * the large one.
 */

import type { HeadlineSubject } from './exchange/chooseTopic.ts';
import { isNews, ownerOf } from './explain/changeRows.ts';
import { outranks, traitsOf } from './explain/changeTable.ts';
import { isPlainSuccess, mainCondition, otherCondition } from './explain/conditions.ts';
import { explainChange } from './explain/explainChange.ts';
import type { ClusterActivity, Explanation } from './explain/explanation.ts';
import { situationOf } from './explain/leadership.ts';
import { awaitsOtherMembers } from './explain/pendingNews.ts';
import { steadyLines } from './explain/phaseReasons.ts';
import { quorumReason } from './explain/quorumReason.ts';
import type { Situation } from './explain/situation.ts';
import { withUnsafeSwitches } from './explain/unsafeRuns.ts';
import { isLeftover } from './facts/currentDemo.ts';
import { MESSAGE_VIEWS } from './fold/faults/messages.ts';
import type { Change } from './frame/changeTypes.ts';
import { memoize } from './frame/discreteState.ts';
import type { Frame } from './frame/frame.ts';
import { areTogether } from './frame/timing.ts';

export type { ClusterActivity, Explanation, LeaderStatus, Rationale } from './explain/explanation.ts';
export type { RequestState } from './frame/callPhase.ts';
export type { NamedWrites, SkipReason } from './frame/changeTypes.ts';
export type { SafetyBreach } from './frame/logTypes.ts';
export type { VoteRejection } from './frame/missingVotes.ts';

export interface HeadlineOptions {
  /** The page has made the calls up to this one by itself, so the large line leaves them out. */
  readonly exampleCalls?: number;
  /** The headline leaves out what would answer a challenge: results, lost data, and who can still commit. */
  readonly isWithheld?: boolean;
  /** No list of changes is drawn, so the small line may name another condition. */
  readonly standsAlone?: boolean;
  /** The lines leave out what would change before it could be read. */
  readonly isPlaying?: boolean;
}

export function explain(frame: Frame, options: HeadlineOptions = {}): Explanation {
  const { exampleCalls = 0, isWithheld = false, standsAlone, isPlaying } = options;
  const situation = situationOf(frame, isWithheld);
  const { leadership } = situation;
  if (leadership.leaderStatus.type === 'splitBrain') return leadership;
  const { activity, why } = findingOf(situation, exampleCalls);
  const other = standsAlone ? otherCondition(situation, activity) : undefined;
  const explanation = {
    leaderStatus: leadership.leaderStatus,
    activity,
    owner: activity && ownerOf(frame, activity),
    why: other ?? why,
  };
  return withUnsafeSwitches(frame, isPlaying ? steadyLines(explanation, situation) : explanation);
}

/** Cached, because the headline and the key in question both need it. */
const findingOf = memoize((situation: Situation, exampleCalls: number) => {
  const change = chooseChange(situation, exampleCalls);
  const { activity, why } = (change && explainChange(change, situation)) ?? mainCondition(situation, exampleCalls);
  const outcome = outcomeBeside(change, activity, situation);
  if (outcome !== undefined) return { activity, why: { type: 'condition', condition: outcome } as const };
  return { activity, why: why ?? quorumReason(activity, situation) };
});

/** Tells the sequence diagram what the headline speaks of. */
export function headlineSubjectOf(frame: Frame, isWithheld = false): HeadlineSubject {
  const { activity, why } = explain(frame, { isWithheld });
  return {
    activity,
    outcome: [activity, why.type === 'condition' ? why.condition : undefined].find((each) => each?.type === 'messageOutcome'),
    change: chooseChange(situationOf(frame, isWithheld), 0),
    actionAt: frame.changeList.findLast(({ type }) => type === 'action')?.at ?? 0,
  };
}

/**
 * The outcome of a message is the small line under the success that it did not prevent. That of a fault which stays in effect is
 * the small line under the fault.
 */
function outcomeBeside(chosen: Change | undefined, activity: ClusterActivity | undefined, { frame, isWithheld }: Situation) {
  const outcome = frame.changeList.findLast(({ type }) => type === 'messageOutcome' || type === 'action');
  if (isWithheld || chosen === undefined || outcome?.type !== 'messageOutcome') return undefined;
  if (outcome.isRule) return activity?.type === 'fault' && activity.fault.is in MESSAGE_VIEWS ? outcome : undefined;
  const isSuccess = activity?.type === 'elected' || (activity?.type === 'result' && isPlainSuccess(activity.result));
  // Some of a mixed group may have brought the success about.
  return isSuccess && !outcome.isMixed && areTogether(frame.timing, chosen.at, outcome.at) ? outcome : undefined;
}

/** An action always takes the large line, so the changes before the latest action do not matter. */
function chooseChange(situation: Situation, exampleCalls: number): Change | undefined {
  const { frame } = situation;
  const latestAction = frame.changeList.findLastIndex(({ type }) => type === 'action');
  let chosen: Change | undefined;
  const recent = frame.changeList.slice(Math.max(0, latestAction));
  for (const change of recent) {
    const { rank, isWithheld } = traitsOf(change);
    if (rank === 'none' || (isWithheld && situation.isWithheld) || !isNews(frame, change, exampleCalls)) continue;
    if (isLeftover(frame, change) || awaitsOtherMembers(frame, change, recent)) continue;
    if (chosen === undefined || !keepsLine(chosen, change, situation)) chosen = change;
  }
  return chosen;
}

function keepsLine(chosen: Change, next: Change, situation: Situation): boolean {
  const competes = areTogether(situation.frame.timing, chosen.at, next.at) || traitsOf(chosen).isLasting === true;
  return competes && outranks(chosen, next) && explainChange(chosen, situation) !== undefined;
}
