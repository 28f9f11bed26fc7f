/** Questions about service: whether a member serves a request, how many members may fail, and which repairs are enough. */
import type { Fault } from '../../sim/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import { alarmAt } from '../frame/alarms.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { groupOf, latestConfig } from './groups.ts';
import {
  canAnyCommit,
  canBeElected,
  canCommit,
  futureLeaders,
  isLeader,
  isStable,
  keepsFollowing,
  mayHaveQuorum,
  replicates,
} from './leadership.ts';
import { canRun, canStart, conditionsOf } from './members.ts';
import { allOf, delivers, exchanges } from './messages.ts';
import { type Answer, type Model, modelAfter } from './model.ts';

/** A put, or a linearizable get. */
export type RequestKind = 'write' | 'read';

/** Whether a client that keeps sending new requests to this member gets an OK. */
export function canServe(model: Model, member: MemberFrame, request: RequestKind): Answer {
  if (canRun(model, member) === 'no') return 'no';
  const group = groupOf(model, member);
  const leaders = futureLeaders(model, group);
  const isVoter = latestConfig(model, group).voters.includes(member.ordinal);
  if (isVoter && !hasAlarm(model, request) && leaders.length > 0) {
    if (leaders.every((leader) => servesThrough(model, member, leader, request) === 'yes')) return 'yes';
  }
  const { unsafe } = model.frame;
  if (unsafe.includes('answer-before-commit') || (request === 'read' && unsafe.length > 0)) return 'uncertain';
  const mayServe = (leader: MemberFrame) =>
    request === 'write'
      ? canCommit(model, leader) !== 'no'
      : (isLeader(model, leader) || canBeElected(model, leader) !== 'no') &&
        mayHaveQuorum(model, leader, (other) => exchanges(model, 'MsgHeartbeat', leader, other) !== 'no');
  const possible = (leaders.length > 0 ? leaders : group).filter(mayServe);
  // A member that no longer leads forwards a request once more, so only the way back must be direct.
  const reply = request === 'write' ? 'MsgApp' : 'MsgReadIndexResp';
  const isOpen = (leader: MemberFrame) =>
    isStable(model, leader)
      ? servesThrough(model, member, leader, request) !== 'no'
      : delivers(model, reply, leader, member) !== 'no';
  return possible.some(isOpen) ? 'uncertain' : 'no';
}

/** Whether the very next request succeeds, because no election has to come first. */
export function servesAtOnce(model: Model, member: MemberFrame, request: RequestKind): boolean {
  const leader = model.frame.members[member.leader - 1];
  const isReady = leader !== undefined && isStable(model, leader) && keepsFollowing(model, leader, member);
  return isReady && leader.progress[member.ordinal - 1]?.state !== 'snapshot' && canServe(model, member, request) === 'yes';
}

function servesThrough(model: Model, member: MemberFrame, leader: MemberFrame, request: RequestKind): Answer {
  if (member === leader) return canRun(model, member);
  const follows = replicates(model, leader, member) === 'yes' ? 'yes' : 'uncertain';
  const path =
    request === 'write'
      ? allOf(delivers(model, 'MsgProp', member, leader), delivers(model, 'MsgApp', leader, member))
      : exchanges(model, 'MsgReadIndex', member, leader);
  return allOf(follows, path);
}

function hasAlarm({ frame }: Model, request: RequestKind): boolean {
  const alarms = frame.members.map((member) => alarmAt(frame, member));
  return alarms.includes('corrupt') || (request === 'write' && alarms.includes('nospace'));
}

/** Whether some member serves writes. */
export function isAvailable(model: Model): Answer {
  const answer = canAnyCommit(model);
  return answer === 'yes' && hasAlarm(model, 'write') ? 'uncertain' : answer;
}

export interface Tolerance {
  /** The voters that run and are not paused. */
  readonly voters: readonly MemberFrame[];
  /** Any this many of them may fail, and some set of one more certainly may not. */
  readonly tolerated: number;
  /** If `tolerated` is 0, those without which nothing can be committed. */
  readonly critical: readonly MemberFrame[];
}

/** Undefined if it is uncertain, or if the cluster is not available even now. */
export function toleranceOf(model: Model): Tolerance | undefined {
  if (isAvailable(model) !== 'yes') return undefined;
  const voters = model.frame.members.filter((member) => member.isVoter && canRun(model, member) !== 'no');
  const without = (lost: readonly MemberFrame[]) =>
    canAnyCommit(
      modelAfter(
        model,
        lost.map(({ ordinal }) => ({ type: 'crash', member: ordinal })),
      ),
    );
  for (let tolerated = 0; tolerated < voters.length; tolerated++) {
    const answers = subsets(voters, tolerated + 1).map(without);
    if (answers.every((answer) => answer === 'yes')) continue;
    if (!answers.includes('no') || (tolerated === 0 && answers.includes('uncertain'))) return undefined;
    return { voters, tolerated, critical: tolerated === 0 ? voters.filter((_, i) => answers[i] === 'no') : [] };
  }
  return undefined;
}

/** All subsets of the given size; at most 126 for nine members. */
export function subsets<T>(of: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return of.flatMap((first, i) => subsets(of.slice(i + 1), size - 1).map((rest) => [first, ...rest]));
}

/** The stopped voters that can certainly be started. */
export function startableVoters(model: Model): readonly MemberFrame[] {
  const isStopped = (member: MemberFrame) => conditionsOf(model, member).process === 'stopped';
  return model.frame.members.filter((member) => member.isVoter && isStopped(member) && canStart(model, member) === 'yes');
}

/**
 * Repairs after which the answer is `yes`, none of which can be left out; undefined if not even all of them are enough.
 *
 * @param question for example `(model) => canServe(model, member, 'write')`
 */
export function sufficientRepairs(model: Model, question: (repaired: Model) => Answer): readonly Fault[] | undefined {
  const starts = startableVoters(model).map(({ ordinal }): readonly Fault[] => [{ type: 'restart', member: ordinal }]);
  const others = activeFaultsOf(model.frame).map(({ undo }) => undo.filter(({ type }) => type !== 'restart'));
  const isEnough = (repairs: readonly (readonly Fault[])[]) => question(modelAfter(model, repairs.flat())) === 'yes';
  let needed = [...starts, ...others];
  if (!isEnough(needed)) return undefined;
  for (const repair of [...needed].reverse()) {
    const rest = needed.filter((other) => other !== repair);
    if (isEnough(rest)) needed = rest;
  }
  return needed.flat();
}
