/**
 * Derives the headline above the stage from a frame. One ranked table decides: its large line is the consequence of the latest
 * event, and its small line the mechanism. The result is data (`explain/explanation.ts`), which each language formats.
 */
import { activeLeaders, reachesQuorum } from './availability/index.ts';
import { explainCommand, explainFirstEntry, explainMoveLeader } from './explain/clientRequests.ts';
import { explainElected, explainStepDown, explainTriggeredCampaign, explainViableCampaign } from './explain/election.ts';
import type { Explanation, Finding } from './explain/explanation.ts';
import { explainDropped, explainLatestFault } from './explain/faults.ts';
import { explainTolerance } from './explain/faultTolerance.ts';
import { type Cause, latestEventOf, type Situation } from './explain/latestEvent.ts';
import { explainLeadership } from './explain/leadership.ts';
import { explainBlocked, explainClockRate, explainDisk, explainWallClock } from './explain/machines.ts';
import {
  explainCutLinks,
  explainFailedTransfer,
  explainJoining,
  explainJoint,
  explainLag,
  explainLogConflict,
  explainOverwritten,
  explainPaused,
  explainPendingTransfer,
  explainRemovedLeader,
  explainShutdown,
  explainStart,
  explainStopped,
  explainThrew,
  explainTransfer,
} from './explain/members.ts';
import {
  explainLostLock,
  explainLostWrite,
  explainNewCluster,
  explainResult,
  explainStalledWatch,
  explainTakenLock,
} from './explain/results.ts';
import { explainAlarm, explainInternalWrite, explainRestartedLeases } from './explain/storeChanges.ts';
import { withUnsafeSwitches } from './explain/unsafeRuns.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { oldClusterLeader } from './selectors/safetyBreach.ts';

export type { ClusterActivity, Explanation, LeaderStatus, Rationale, ServiceStatus, VoteRejection } from './explain/explanation.ts';
export type { RequestState } from './selectors/requestState.ts';
export type { SafetyBreach } from './selectors/safetyBreach.ts';

type Row = (situation: Situation) => Finding | undefined;

/** The row applies only if the latest event is one of these. */
function after(causes: readonly Cause[], row: Row): Row {
  return (situation) => (causes.includes(situation.latest.cause) ? row(situation) : undefined);
}

/** The row applies only while there is one leader, and it reaches a quorum. */
function led(find: (frame: Frame, leader: MemberFrame, situation: Situation) => Finding | undefined): Row {
  return (situation) => situation.leader && find(situation.frame, situation.leader, situation);
}

/** The first row that applies gives the large line. If it has no reason of its own, the next one that has gives the small line. */
const ROWS: readonly Row[] = [
  // Data and commands.
  explainLostWrite,
  after(['forceNewCluster', 'election'], explainNewCluster),
  after(['failure'], led(explainAlarm)),
  led(explainFailedTransfer),
  explainTakenLock,
  explainResult,
  after(['shutdown'], explainShutdown),
  explainMoveLeader,
  // A transfer explains the commands that are open during it.
  led(explainTransfer),
  led(explainPendingTransfer),
  explainCommand,
  explainDropped,
  after(['wipe'], explainLatestFault),

  // Leadership that is missing, or changing.
  explainTriggeredCampaign,
  ({ leader, leadership }) => (leader === undefined ? { why: leadership.why } : undefined),
  led(explainThrew),
  led(explainViableCampaign),
  led(explainRemovedLeader),

  // The consequence of the latest event.
  after(['internalWrite'], led(explainInternalWrite)),
  after(['election'], led(explainElected)),
  after(['start', 'startExisting', 'resume'], led(explainStart)),
  after(['heal', 'release'], led(explainOverwritten)),
  after(['stop', 'shutdown'], led(explainStopped)),
  after(['pause'], led(explainPaused)),
  after(['cut', 'isolate', 'split', 'heal'], led(explainCutLinks)),
  after(['diskSlow', 'diskStall'], led(explainDisk)),
  after(['diskSlow', 'diskStall'], led(explainBlocked)),
  after(['clockRate'], led(explainClockRate)),
  after(['clockJump'], led(explainWallClock)),
  after(['pauseClient', 'isolateClient'], explainStalledWatch),
  after(['resumeClient', 'rejoinClient'], explainLostLock),
  explainLatestFault,

  // The state of the cluster. A row that has only a reason leaves the large line to say who leads.
  led(explainLogConflict),
  led(explainFirstEntry),
  led(explainStepDown),
  led(explainRestartedLeases),
  explainShutdown,
  led(explainAlarm),
  led(explainJoint),
  led(explainLag),
  led(explainBlocked),
  led(explainPaused),
  led(explainStopped),
  led(explainJoining),
  led(explainCutLinks),
  led(explainDisk),
  led(explainClockRate),
  led(explainWallClock),
  led((frame, leader) => ({ why: explainTolerance(frame, leader) })),
];

export interface HeadlineOptions {
  /** The calls up to this one have no result in the headline, like those that the page makes itself. Omitted: no call has. */
  readonly resultsAfter?: number;
  /** Leaves out of the large line what would answer a challenge: lost data, and who can still serve. */
  readonly isWithheld?: boolean;
}

export function explain(
  frame: Frame,
  { resultsAfter = Number.POSITIVE_INFINITY, isWithheld = false }: HeadlineOptions = {},
): Explanation {
  const old = oldClusterLeader(frame);
  const forced = frame.members[(frame.newCluster?.member ?? 0) - 1];
  if (old !== undefined && forced !== undefined)
    return { leaderStatus: { type: 'splitBrain' }, why: { type: 'splitBrain', old: old.name, forced: forced.name } };
  const [first, second] = activeLeaders(frame);
  const leader = first !== undefined && second === undefined && reachesQuorum(frame, first) ? first : undefined;
  const leadership = explainLeadership(frame, leader);
  const situation = { frame, leader, leadership, latest: latestEventOf(frame, resultsAfter), isWithheld };
  let large: Finding | undefined;
  let why: Finding['why'];
  for (const row of ROWS) {
    const finding = row(situation);
    large ??= finding;
    why = finding?.why;
    if (why !== undefined) break;
  }
  return withUnsafeSwitches(frame, { ...leadership, ...large, why: why ?? leadership.why });
}
