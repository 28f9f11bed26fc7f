/** Finds the step that stands for a phase of an operation, whatever else happens at that time. */
import { type EventLog, SECOND, type SimTime } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import type { OperationPhase, TrackedOperation } from '../frame/operations.ts';
import { phasesOf, type RowPhase } from '../phases/phaseRow.ts';
import { type PhaseVisit, visitTimeOf } from '../phases/visitPhase.ts';
import type { IndexRange } from '../rules/decision.ts';
import type { AnyRule } from '../rules/ruleTable.ts';
import { ruleUseIn } from '../rules/uses.ts';
import { stepOf } from './findStep.ts';
import type { PlaybackStep, StepDecision } from './step.ts';
import { MAX_SPREAD, type StepItem, stepContents } from './stepContents.ts';
import { CAMPAIGN_RULES, followersOf } from './stepUse.ts';

/** A phase, and what tells its decisions from those of other operations. Numbers that do not apply are 0. */
export interface PhaseTarget extends PhaseVisit {
  readonly name: RowPhase['name'];
  readonly from: SimTime;
  readonly until: SimTime;
  /** The steps of the phase's events are before this time. */
  readonly searchEnd: SimTime;
  /** The member that the client has asked, the candidate, or the follower. */
  readonly member: number;
  readonly call: number;
  /** The entry of a write, and the leader that has appended it. */
  readonly index: number;
  readonly leader: number;
}

/** Only this much of a phase that is stuck is searched. */
const MAX_SEARCH = 10 * SECOND;

export function phaseTargetOf(
  operation: TrackedOperation,
  { phase, name, from = 0, until: end }: RowPhase,
  live: SimTime,
): PhaseTarget {
  const until = Math.min(Math.max(from, end ?? live), from + MAX_SEARCH);
  const times = { phase, name, from, until, searchEnd: Math.min(live, until + MAX_SPREAD + 1) };
  const request = 'call' in operation ? operation : undefined;
  const { index = 0, leader = 0 } = request?.entry ?? {};
  return { ...times, id: operation.id, member: operation.member, call: request?.call.id ?? 0, index, leader };
}

/** Each request for a vote meets one of these first. */
const VOTE_RULES: readonly AnyRule[] = ['voteTerm', 'checkQuorum'];

/** The phase whose click leads to the frame's time. Of several at one instant, it is the last. */
export function visitedPhaseOf(frame: Frame, live: SimTime): PhaseTarget | undefined {
  const targets = frame.operations.flatMap((operation) => {
    const phases = phasesOf(frame, operation).filter((phase) => phase.from !== undefined);
    const visited = phases.filter((phase) => visitTimeOf(phase, live, frame.timing) === frame.time);
    return visited.map((phase) => phaseTargetOf(operation, phase, live));
  });
  return targets.at(-1);
}

type Matcher = (item: StepItem, target: PhaseTarget) => boolean;

function decides(test: (decision: StepDecision, target: PhaseTarget) => boolean): Matcher {
  return ({ decision }, target) => decision !== undefined && test(decision, target);
}

const includes = (range: IndexRange | undefined, index: number): boolean =>
  range !== undefined && range.first <= index && index <= range.last;

const sends: Matcher = ({ event }, { call }) =>
  event.kind === 'action' && event.action.type === 'call' && event.action.call === call;
const ends: Matcher = ({ event }, { call }) => event.kind === 'end' && event.call === call;
const forwards = decides(({ use, member }, target) => use.rule === 'forwarding' && member === target.member);
const proposes = decides(({ use }, { index }) => use.rule === 'clientCommand' && includes(use.entries, index));
const stores = decides(
  (each, { index, leader }) => each.from === leader && includes(ruleUseIn(each, 'appendNew')?.appended, index),
);
const commits = decides(({ use }, { index }) => use.rule === 'leaderCommit' && use.before < index && index <= use.after);
const takesRead = decides(({ use }) => use.rule === 'readIndex' && use.step !== 'known');
const confirmsRead = decides(({ use }) => use.rule === 'readIndex' && use.step === 'confirmed');
const campaigns = decides(
  ({ member, uses }, target) => member === target.member && uses.some(({ rule }) => CAMPAIGN_RULES.includes(rule)),
);
const votes = decides(({ from, uses }, { member }) => from === member && uses.some(({ rule }) => VOTE_RULES.includes(rule)));
const wins = decides(({ use, member }, target) => use.rule === 'winElection' && member === target.member);
const repairsBy = (rule: AnyRule): Matcher =>
  decides((decision, { member }) => {
    const use = ruleUseIn(decision, rule);
    return use !== undefined && followersOf(use, decision.member).includes(member);
  });
const rejects = decides(({ use, member }, target) => use.rule === 'appendPrev' && member === target.member);

/** The steps that can stand for each phase, the most telling first. A phase that is stuck lacks the first. */
const MATCHERS: Readonly<Record<OperationPhase, readonly Matcher[]>> = {
  asked: [forwards, sends],
  replicating: [stores, proposes],
  committed: [commits],
  answered: [ends],
  confirmingRead: [confirmsRead, takesRead],
  reading: [ends],
  timeout: [campaigns],
  preVote: [votes, campaigns],
  vote: [votes, campaigns],
  leader: [wins],
  check: [rejects, repairsBy('replicate')],
  backUp: [repairsBy('appendFailed')],
  overwrite: [repairsBy('appendConflict')],
  append: [repairsBy('appendNew')],
  snapshot: [repairsBy('snapshotReplace'), repairsBy('snapshotSend')],
  // An acknowledgement that decides nothing is no step.
  caughtUp: [],
};

export function phaseStep(log: EventLog, target: PhaseTarget): PlaybackStep | undefined {
  const steps = [...stepContents(log, target.from, target.searchEnd)].filter(([at]) => at < target.searchEnd);
  // A member that refuses a request may forward an alarm, but not the request.
  for (const matches of target.name === 'refused' ? [ends, sends] : MATCHERS[target.phase]) {
    const isWanted = (item: StepItem) => item.event.at >= target.from && item.event.at <= target.until && matches(item, target);
    const found = steps.find(([, items]) => items.some(isWanted));
    if (found !== undefined) return { ...stepOf(log, found, isWanted), visit: { id: target.id, phase: target.phase } };
  }
  return undefined;
}
