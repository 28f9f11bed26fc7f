/**
 * Derives the headline above the stage from a frame: who leads, what is happening, and why. The result is data
 * (`explain/explanation.ts`), which each language formats.
 */

import { explainElection } from './explain/election.ts';
import type { Explanation, Finding, Said, Why } from './explain/explanation.ts';
import { silenceOf } from './explain/quorumSilence.ts';
import { explainFaults, explainJoint, explainLag, explainReplaced, explainTransfer } from './explain/members.ts';
import { explainVain, refusedBy } from './explain/voteRejections.ts';
import { standing } from './explain/faultTolerance.ts';
import { explainFirstEntry, explainWork, waiting } from './explain/clientRequests.ts';
import { isStanding } from './frame/election.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { firstTimer, votersOf } from './frame/membership.ts';
import { canLead, hears, isHeardByQuorum, reaches, reachesQuorum, votersReached } from './frame/reachability.ts';
import { alarmAt } from './frame/alarms.ts';

export type { Explanation, Note, Refused, Said, Why, Work } from './explain/explanation.ts';

/** After this long without hearing a majority, a leader is about to step down, µs (thesis §6.2; etcd checks once a second). */
const STEP_DOWN_WARNING = 700_000;

/** The headline for a frame. Silence durations are rounded down to 100 ms. */
export function explain(frame: Frame): Explanation {
  const leaders = frame.members.filter((member) => member.health === 'up' && member.role === 'leader');
  leaders.sort((a, b) => b.term - a.term);
  const [leader, older] = leaders;
  if (leader === undefined) return explainNoLeader(frame);
  if (older !== undefined) return explainTwoLeaders(frame, leader, older, leaders.length);
  if (!reachesQuorum(frame, leader)) return explainCutOff(frame, leader);
  return { said: { type: 'leads', leader: leader.name, term: leader.term }, ...explainActivity(frame, leader) };
}

function explainNoLeader(frame: Frame): Explanation {
  const running = votersOf(frame).filter((member) => member.health === 'up');
  if (!running.some((member) => canLead(frame, member))) {
    const reached = Math.max(0, ...running.map((member) => votersReached(frame, member)));
    const why: Why = { type: 'tooFew', reached, members: votersOf(frame).length, needed: frame.quorum };
    return { said: { type: 'noQuorum' }, note: waiting(frame), why };
  }
  const former = frame.members[frame.lastLeader - 1];
  const isFirstTerm = frame.members.every((member) => member.term === 0);
  const said: Said =
    isFirstTerm && former === undefined
      ? { type: 'nobodyYet' }
      : { type: 'nobody', stopped: former?.health === 'up' ? undefined : former?.name, isPaused: former?.health === 'paused' };
  const election = explainElection(frame);
  if (election !== undefined) return { said, ...election };
  const rejected = frame.members.find((member) => member.health === 'up' && member.refusals.some(({ isAnswered }) => isAnswered));
  const refused = rejected === undefined ? undefined : refusedBy(frame, rejected);
  if (rejected !== undefined && refused !== undefined) {
    return { said, note: { type: 'notElected', candidate: rejected.name }, why: { type: 'refused', refused } };
  }
  const first = firstTimer(frame);
  const why: Why = first === undefined ? { type: 'goesOn' } : { type: 'firstTimer', member: first.name };
  return { said, note: { type: 'timersRun' }, why };
}

function explainTwoLeaders(frame: Frame, current: MemberFrame, old: MemberFrame, leaders: number): Explanation {
  const able = reachesQuorum(frame, current);
  const said: Said = { type: 'twoLeaders', leaders, current: current.name, able };
  // The old leader learns the new term from the current leader's messages, or from any other member's response.
  const from = hears(frame, old, current)
    ? current
    : frame.members.find((member) => member.term > old.term && reaches(frame, old, member));
  if (from !== undefined) {
    return { said, note: undefined, why: { type: 'learns', old: old.name, from: from.name, term: from.term } };
  }
  const silence = silenceOf(frame, old);
  const soon = silence >= STEP_DOWN_WARNING;
  return { said, note: undefined, why: { type: 'resigns', old: old.name, silence, soon, current: current.name } };
}

function explainCutOff(frame: Frame, leader: MemberFrame): Explanation {
  const said: Said = { type: 'cutOffLeader', leader: leader.name, term: leader.term };
  const election = explainElection(frame);
  if (election !== undefined) return { said, ...election };
  const silence = silenceOf(frame, leader);
  const reached = votersReached(frame, leader);
  const isHeard = isHeardByQuorum(frame, leader);
  const why: Why = { type: 'silent', leader: leader.name, isHeard, reached, needed: frame.quorum, silence };
  return { said, note: waiting(frame), why };
}

/** Takes precedence over a write in progress, which will be rejected anyway. */
function explainAlarm(frame: Frame, leader: MemberFrame): Finding | undefined {
  const alarm = alarmAt(frame, leader);
  return alarm === undefined ? undefined : { note: { type: 'alarm', alarm }, why: { type: 'alarm', alarm } };
}

/** The most relevant activity under a leader that can commit. */
function explainActivity(frame: Frame, leader: MemberFrame): Pick<Explanation, 'note' | 'why'> {
  const election = explainElection(frame);
  // A candidate that cannot reach a quorum campaigns forever, so client requests take precedence over it.
  const mayWin = frame.members.some((member) => isStanding(member) && reachesQuorum(frame, member));
  return (
    explainReplaced(frame, leader) ??
    (mayWin ? election : undefined) ??
    explainVain(frame, leader) ??
    explainTransfer(frame, leader) ??
    explainAlarm(frame, leader) ??
    explainWork(frame, leader) ??
    election ??
    explainFirstEntry(frame, leader) ??
    explainJoint(frame) ??
    explainFaults(frame, leader) ??
    explainLag(frame, leader) ?? { note: undefined, why: standing(frame, leader) }
  );
}
