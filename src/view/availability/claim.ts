/**
 * The predictions and advice that the page may state, as plain data, and the functions that make them. Each returns its claim only
 * if the model is certain of it, and otherwise none.
 */
import type { Fault } from '../../sim/index.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { logTerm, ordinalsOf } from '../frame/lookup.ts';
import type { Group } from './groups.ts';
import { canAnyCommit, canBeElected, catchesUp, isLeader, overwrites, stepsDown } from './leadership.ts';
import { type Answer, type Model, modelAfter } from './model.ts';
import { campaignTerm, commitsEntry, winsCampaign } from './progress.ts';
import { canServe, isAvailable, type RequestKind, servesImmediately, type Tolerance } from './service.ts';

/**
 * Each claim is about the `HORIZON` election timeouts after its frame, in which no fault is added or repaired except as it says.
 * Without PreVote, an event that it predicts may take `HORIZON_WITHOUT_PRE_VOTE`.
 * Members are ordinals. A request is a new put or linearizable get, from a client that is connected and authorized. It is *served*
 * if one of the attempts, of which the client starts one every election timeout, returns OK.
 */
export type Claim =
  /** After `repairs`, a request at `member` is served; undefined: at some member. `isAtOnce`: the first attempt returns OK. */
  | {
      readonly type: 'succeeds';
      readonly request: RequestKind;
      readonly member: number | undefined;
      readonly repairs: readonly Fault[];
      readonly isAtOnce: boolean;
    }
  /** Even after `repairs`, no attempt at `member` returns OK; undefined: at any member. */
  | {
      readonly type: 'fails';
      readonly request: RequestKind;
      readonly member: number | undefined;
      readonly repairs: readonly Fault[];
    }
  /** `member`, as the leader of `term`, commits the entry that it has at `index`; or it does not. */
  | { readonly type: 'commitsEntry' | 'entryBlocked'; readonly member: number; readonly term: number; readonly index: number }
  /**
   * In its present campaign and before `until`, `member` becomes the leader of `term`, or with `isPreVote` a candidate in it; or it
   * does not.
   */
  | {
      readonly type: 'wins' | 'loses';
      readonly member: number;
      readonly term: number;
      readonly isPreVote: boolean;
      readonly until: number;
    }
  /** After any `count` of `members` have crashed, a put is served at some member. */
  | { readonly type: 'tolerates'; readonly count: number; readonly members: readonly number[] }
  /** After any one of `members` has crashed, no new entry is committed. */
  | { readonly type: 'critical'; readonly members: readonly number[] }
  /** A put is served at one of `members`, so one of them leads or is elected. */
  | { readonly type: 'commits'; readonly members: readonly number[] }
  /** None of `members`, as a leader, commits an entry that is appended from now on. Earlier entries may still be committed. */
  | { readonly type: 'cannotCommit'; readonly members: readonly number[] }
  /** None of `members` becomes leader. One that leads already may go on. */
  | { readonly type: 'cannotElect'; readonly members: readonly number[] }
  /** The commit index of `member` reaches `index`. */
  | { readonly type: 'catchesUp'; readonly member: number; readonly index: number }
  /** The log of `member` ceases to hold its entry of `term` at `index`. */
  | { readonly type: 'overwritten'; readonly member: number; readonly index: number; readonly term: number }
  /** `member` ceases to be the leader of `term`. */
  | { readonly type: 'stepsDown'; readonly member: number; readonly term: number };

/** Part of any data whose wording predicts or advises. */
export interface WithClaims {
  readonly claims: readonly Claim[];
}

function claimIf(isCertain: boolean, claim: Claim): readonly Claim[] {
  return isCertain ? [claim] : [];
}

/** @param member undefined: some member serves a write */
export function claimSuccess(
  model: Model,
  member: MemberFrame | undefined,
  request: RequestKind,
  repairs: readonly Fault[] = [],
): readonly Claim[] {
  const repaired = modelAfter(model, repairs);
  const serves = member === undefined ? isAvailable(repaired) : canServe(repaired, member, request);
  const isAtOnce = member !== undefined && repairs.length === 0 && servesImmediately(model, member, request);
  return claimIf(serves === 'yes', { type: 'succeeds', request, member: member?.ordinal, repairs, isAtOnce });
}

/** @param member undefined: no member serves the request */
export function claimFailure(
  model: Model,
  member: MemberFrame | undefined,
  request: RequestKind,
  repairs: readonly Fault[] = [],
): readonly Claim[] {
  const repaired = modelAfter(model, repairs);
  const isCertain = (member === undefined ? model.frame.members : [member]).every(
    (each) => canServe(repaired, each, request) === 'no',
  );
  return claimIf(isCertain, { type: 'fails', request, member: member?.ordinal, repairs });
}

/** That the leader confirms its leadership with a quorum, and so serves a read without an election. Thesis §6.4. */
export function claimConfirmation(model: Model, leader: MemberFrame): readonly Claim[] {
  return servesImmediately(model, leader, 'read') ? claimSuccess(model, leader, 'read') : [];
}

/** Whether something that is under way completes, with the claim for a `yes` or a `no`. */
export interface Prospect extends WithClaims {
  readonly completes: Answer;
}

export function prospectOfEntry(model: Model, leader: MemberFrame, index: number): Prospect {
  const completes = commitsEntry(model, leader, index);
  const type = completes === 'yes' ? 'commitsEntry' : 'entryBlocked';
  return { completes, claims: claimIf(completes !== 'uncertain', { type, member: leader.ordinal, term: leader.term, index }) };
}

export function prospectOfCampaign(model: Model, candidate: MemberFrame): Prospect {
  const completes = winsCampaign(model, candidate);
  const claim: Claim = {
    type: completes === 'yes' ? 'wins' : 'loses',
    member: candidate.ordinal,
    term: campaignTerm(candidate),
    isPreVote: candidate.role === 'preCandidate',
    until: candidate.timerAt,
  };
  return { completes, claims: claimIf(completes !== 'uncertain', claim) };
}

export function claimTolerance({ voters, tolerated, critical, isServing }: Tolerance): readonly Claim[] {
  return [
    ...claimIf(isServing, { type: 'tolerates', count: tolerated, members: ordinalsOf(voters) }),
    ...claimIf(critical.length > 0, { type: 'critical', members: ordinalsOf(critical) }),
  ];
}

export function claimCommit(model: Model, members: Group): readonly Claim[] {
  return claimIf(isAvailable(model, members) === 'yes', { type: 'commits', members: ordinalsOf(members) });
}

export function claimNoCommit(model: Model, members: Group): readonly Claim[] {
  return claimIf(canAnyCommit(model, members) === 'no', { type: 'cannotCommit', members: ordinalsOf(members) });
}

export function claimNoElection(model: Model, members: Group): readonly Claim[] {
  const isCertain = members.every((member) => canBeElected(model, member) === 'no');
  return claimIf(isCertain, { type: 'cannotElect', members: ordinalsOf(members) });
}

export function claimCatchUp(model: Model, leader: MemberFrame, member: MemberFrame): readonly Claim[] {
  return claimIf(catchesUp(model, leader, member) === 'yes', {
    type: 'catchesUp',
    member: member.ordinal,
    index: leader.commitIndex,
  });
}

/** One claim for each member's entry, or none unless all are certain. */
export function claimOverwrites(
  model: Model,
  leader: MemberFrame,
  entries: readonly { readonly member: MemberFrame; readonly index: number }[],
): readonly Claim[] {
  if (!entries.every(({ member, index }) => overwrites(model, leader, member, index) === 'yes')) return [];
  return entries.map(({ member, index }) => ({
    type: 'overwritten',
    member: member.ordinal,
    index,
    term: logTerm(member.log, index),
  }));
}

export function claimStepDown(model: Model, leader: MemberFrame): readonly Claim[] {
  const isCertain = isLeader(model, leader) && stepsDown(model, leader) === 'yes';
  return claimIf(isCertain, { type: 'stepsDown', member: leader.ordinal, term: leader.term });
}
