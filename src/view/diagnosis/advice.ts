/** Finds what a client can do about a member that does not respond. Each piece of advice is a claim that the model has confirmed. */
import { deepEqual } from '../../base/index.ts';
import type { Fault } from '../../sim/index.ts';
import {
  type Claim,
  canServe,
  claimSuccess,
  type Model,
  type RequestKind,
  servesImmediately,
  startableVoters,
  sufficientRepairs,
} from '../availability/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { ActiveFault } from '../frame/faultTypes.ts';
import type { MemberFrame } from '../frame/frame.ts';
import type { Advice } from './types.ts';

/** More alternatives would make a hint too long to read. */
const MAX_SINGLE_REPAIRS = 3;

interface ClaimedAdvice {
  readonly advice: Advice;
  readonly claim: Claim;
}

/** @param tried all of the client's endpoints, among which a retry may choose */
export function adviceFor(
  model: Model,
  member: MemberFrame,
  kind: RequestKind,
  tried: readonly MemberFrame[],
): readonly ClaimedAdvice[] {
  const claimedAdvice = (
    endpoint: MemberFrame,
    repairs: readonly ActiveFault[],
    retryAt: MemberFrame | undefined,
  ): readonly ClaimedAdvice[] =>
    claimSuccess(model, endpoint, kind, undoAll(repairs)).map((claim) => ({
      claim,
      advice: {
        repairs: repairs.map(({ description }) => description),
        retryAt: retryAt?.name,
        isAtOnce: claim.type === 'succeeds' && claim.isAtOnce,
      },
    }));
  if (canServe(model, member, kind) === 'yes') {
    const isAnyServing = tried.every((other) => other.health !== 'up' || canServe(model, other, kind) === 'yes');
    return claimedAdvice(member, [], isAnyServing ? undefined : member);
  }
  const repairs = repairsOf(model);
  const afterRepairs = (endpoint: MemberFrame, retryAt: MemberFrame | undefined): readonly ClaimedAdvice[] => {
    const single = repairs.flatMap((repair) => claimedAdvice(endpoint, [repair], retryAt));
    if (single.length > 0) return single.slice(0, MAX_SINGLE_REPAIRS);
    const needed = sufficientRepairs(model, (repaired) => canServe(repaired, endpoint, kind));
    const isNeeded = ({ undo }: ActiveFault) => undo.some((fault) => needed?.some((other) => deepEqual(fault, other)));
    return needed === undefined ? [] : claimedAdvice(endpoint, repairs.filter(isNeeded), retryAt);
  };
  const other = servingMember(model, kind, tried);
  const options = [...afterRepairs(member, undefined), ...(other === undefined ? [] : claimedAdvice(other, [], other))];
  // No repair helps a learner, a removed member or one that cannot start, but one may help a voter.
  const voter = model.frame.members.find((each) => each !== member && each.isVoter && each.health === 'up');
  return options.length > 0 || voter === undefined ? options : afterRepairs(voter, voter);
}

/** A member that certainly serves such a request: if possible one that needs no election first, was not tried, and is no leader. */
export function servingMember(model: Model, kind: RequestKind, tried: readonly MemberFrame[]): MemberFrame | undefined {
  const rank = (member: MemberFrame) =>
    (servesImmediately(model, member, kind) ? 0 : 4) + (tried.includes(member) ? 2 : 0) + (member.role === 'leader' ? 1 : 0);
  return model.frame.members.filter((member) => canServe(model, member, kind) === 'yes').sort((a, b) => rank(a) - rank(b))[0];
}

/** The faults that can certainly be ended. Several cut links count as one. */
function repairsOf(model: Model): readonly ActiveFault[] {
  const stopped = startableVoters(model).map(
    ({ ordinal }): ActiveFault => ({
      description: { is: 'stop', members: [ordinal], text: '' },
      undo: [{ type: 'restart', member: ordinal }],
    }),
  );
  const others = activeFaultsOf(model.frame).filter(({ undo }) => undo.length > 0 && undo.every(({ type }) => type !== 'restart'));
  const cuts = others.filter(({ description }) => description.is === 'cut');
  if (cuts.length < 2) return [...stopped, ...others];
  const allCuts: ActiveFault = { description: { is: 'cut', members: [], text: '' }, undo: undoAll(cuts) };
  return [...stopped, allCuts, ...others.filter((fault) => !cuts.includes(fault))];
}

function undoAll(faults: readonly ActiveFault[]): readonly Fault[] {
  return faults.flatMap(({ undo }) => undo);
}
