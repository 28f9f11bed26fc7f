/**
 * Reads conditions from the frame, for the headline and for Now. A condition holds at the playhead, and is never looked up in the
 * list of changes.
 */
import { memberName } from '../../base/index.ts';
import { watchObstacleOf } from '../changes/watchChanges.ts';
import { waitForFirstEntry } from '../facts/requestProgress.ts';
import { alarmAt } from '../frame/alarms.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { Frame } from '../frame/frame.ts';
import { isStale } from '../results/index.ts';
import { explainElection } from './election.ts';
import type { ClusterActivity, Finding, Rationale } from './explanation.ts';
import { explainAbsent, explainCutOff, explainJoint, explainLag, explainLogConflict } from './members.ts';
import type { Situation } from './situation.ts';

/**
 * Returns the condition that the headline states when there is no change to report. The example request that the page sends at
 * startup is not reported, and neither is the lag that it causes.
 */
export function mainCondition(situation: Situation, exampleCalls = 0): Finding {
  const { frame, leader } = situation;
  if (leader === undefined) {
    const election = explainElection(frame);
    return explainShortage(frame) ?? (election?.activity?.type === 'splitVote' ? election : {});
  }
  if (frame.calls.some(({ id, state }) => id <= exampleCalls && state === 'open')) return {};
  return (
    explainAlarm(situation) ??
    explainJoint(frame) ??
    explainLogConflict(frame, leader) ??
    explainLag(frame, leader) ??
    explainAbsent(frame, 'blocked') ??
    explainCutOff(frame, leader) ??
    explainAbsent(frame, 'paused') ??
    explainAbsent(frame, 'stopped') ?? { why: waitForFirstEntry(frame, leader) }
  );
}

/** Returns a cluster problem to show instead of a successful command's details, which could suggest that all is well. */
export function otherCondition(situation: Situation, stated: ClusterActivity | undefined): Rationale | undefined {
  if (stated?.type !== 'result' || !isPlainSuccess(stated.result)) return undefined;
  const { frame } = situation;
  const condition = (explainShortage(frame) ?? explainAlarm(situation) ?? explainLateWatches(frame)[0])?.activity;
  return condition && { type: 'condition', condition };
}

/** The details of any other result must keep the small line. */
export function isPlainSuccess(result: CommandResult): boolean {
  return result.type !== 'failed' && !isStale(result);
}

export function explainShortage({ clusterFacts: { shortage }, config, quorum }: Frame): Finding | undefined {
  const lacksMachines = config.unplacedVoters > 0 && config.voters.length < quorum;
  return shortage && { activity: { type: 'majorityLost', ...shortage }, ...(lacksMachines && { why: { type: 'unplacedVoter' } }) };
}

export function explainAlarm({ frame, leader }: Situation): Finding | undefined {
  const alarm = leader && alarmAt(frame, leader);
  return alarm && { activity: { type: 'alarm', alarm }, why: { type: 'alarm', alarm } };
}

/** Explains the open watches that lack events, either those of one client or all of them. */
export function explainLateWatches(frame: Frame, only?: number): readonly Finding[] {
  return frame.calls.flatMap((call): Finding | [] => {
    const { client, member, state, watch } = call;
    if (state !== 'open' || !watch?.isBehind || client !== (only ?? client)) return [];
    return {
      activity: { type: 'watchBehind', client, count: watch.awaited + watch.unread },
      why: { type: 'watchObstacle', member: memberName(member), cause: watchObstacleOf(frame.faults, frame.clusterFacts, call) },
    };
  });
}
