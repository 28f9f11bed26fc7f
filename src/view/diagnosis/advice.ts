/**
 * Finds what a client can do about a member that does not respond. Each piece of advice is a claim that the model has confirmed.
 */
import { canServe, claimSuccess, type Model, type RequestKind, remediesOf, servesImmediately } from '../availability/index.ts';
import type { MemberFrame } from '../frame/frame.ts';
import type { Advice } from './types.ts';

/** @param tried all of the client's endpoints, among which a retry may choose */
export function adviceFor(model: Model, member: MemberFrame, kind: RequestKind, tried: readonly MemberFrame[]): readonly Advice[] {
  const retry = (endpoint: MemberFrame, retryAt?: string): readonly Advice[] =>
    claimSuccess(model, endpoint, kind).map((claim) => ({
      retryAt,
      isAtOnce: claim.type === 'succeeds' && claim.isAtOnce,
      claims: [claim],
    }));
  const repair = (endpoint: MemberFrame, retryAt?: string): readonly Advice[] =>
    remediesOf(model, endpoint, kind).map((remedy) => ({ remedy, retryAt, isAtOnce: false, claims: remedy.claims }));
  const serves = (endpoint: MemberFrame) => retry(endpoint).length > 0;
  if (serves(member))
    return retry(member, tried.every((other) => other.health !== 'up' || serves(other)) ? undefined : member.name);
  const other = servingMember(model, kind, tried);
  const options = [...repair(member), ...(other === undefined ? [] : retry(other, other.name))];
  // No repair helps a learner, a removed member or one that cannot start, but one may help a voter.
  const voter = model.frame.members.find((each) => each !== member && each.isVoter && each.health === 'up');
  if (options.length > 0 || voter === undefined) return options;
  return serves(voter) ? retry(voter, voter.name) : repair(voter, voter.name);
}

/** A member that certainly serves such a request: if possible one that needs no election first, was not tried, and is no leader. */
export function servingMember(model: Model, kind: RequestKind, tried: readonly MemberFrame[]): MemberFrame | undefined {
  const rank = (member: MemberFrame): number => {
    const electionCost = servesImmediately(model, member, kind) ? 0 : 4;
    const triedCost = tried.includes(member) ? 2 : 0;
    const leaderCost = member.role === 'leader' ? 1 : 0;
    return electionCost + triedCost + leaderCost;
  };
  return model.frame.members.filter((member) => canServe(model, member, kind) === 'yes').sort((a, b) => rank(a) - rank(b))[0];
}
