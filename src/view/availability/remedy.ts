/** Finds the smallest sets of repairs after which a request is served. The console's hints advise them. */
import { memberName } from '../../base/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { ActionDescription, ActiveFault } from '../frame/faultTypes.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { claimFailure, claimSuccess, type WithClaims } from './claim.ts';
import { canStart, conditionsOf } from './members.ts';
import type { Model } from './model.ts';
import { minimalSubset, repairsOf } from './obstacles.ts';
import { type RequestKind, subsets } from './service.ts';

/** Start or resume any `count` of `members`. */
export interface Starts {
  readonly verb: 'start' | 'resume' | 'either';
  readonly members: readonly string[];
  readonly count: number;
}

/** It is enough to do all of `starts`, and to end all of `faults`. */
export interface Remedy extends WithClaims {
  readonly starts: readonly Starts[];
  readonly faults: readonly ActionDescription[];
  /** It has one repair, or it is claimed that none can be left out. */
  readonly isMinimal: boolean;
}

/** More alternatives would make the advice too long to read. */
const MAX_REMEDIES = 3;

type Faults = readonly ActiveFault[];

/**
 * Alternatives: those of a single repair, or else one with the fewest starts. Empty if none is certain.
 *
 * @param member undefined: any member may serve the request
 */
export function remediesOf(model: Model, member?: MemberFrame, request: RequestKind = 'write'): readonly Remedy[] {
  const idle = idleVoters(model);
  const others = otherFaults(model);
  const succeeds = (faults: Faults) => claimSuccess(model, member, request, repairsOf(faults));
  const isEnough = (faults: Faults) => succeeds(faults).length > 0;
  const remedyOf = (sufficient: readonly Faults[], faults: Faults): Remedy => {
    const { starts, choices } = describeChoices(sufficient);
    const sets = choices.map((some) => [...some, ...faults]);
    const [first = []] = sets;
    const failures = (first.length === 1 ? [first] : sets).flatMap((set) =>
      subsets(set, set.length - 1).map((rest) => claimFailure(model, member, request, repairsOf(rest))),
    );
    return {
      starts,
      faults: faults.map(({ description }) => description),
      isMinimal: first.length === 1 || failures.every((claims) => claims.length > 0),
      claims: [...sets.flatMap(succeeds), ...failures.flat()],
    };
  };
  const singleStarts = subsets(idle, 1).filter(isEnough);
  const singles = [
    ...(singleStarts.length === 0 ? [] : [remedyOf(singleStarts, [])]),
    ...subsets(others, 1).flatMap((faults) => (isEnough(faults) ? remedyOf([[]], faults) : [])),
  ];
  if (singles.length > 0) return singles.slice(0, MAX_REMEDIES);
  for (let count = 0; count <= idle.length; count++) {
    const choices = subsets(idle, count);
    const first = choices.find((some) => isEnough([...some, ...others]));
    if (first === undefined) continue;
    const faults = minimalSubset(others, (some) => isEnough([...first, ...some])) ?? others;
    const sufficient = choices.filter((some) => isEnough([...some, ...faults]));
    return count + faults.length === 0 ? [] : [remedyOf(sufficient, faults)];
  }
  return [];
}

/**
 * Describes sets of equal size as the members of all, and any few of the rest. If that would allow other sets, only the first is
 * kept.
 */
function describeChoices(choices: readonly Faults[]): { readonly starts: readonly Starts[]; readonly choices: readonly Faults[] } {
  const [first = []] = choices;
  const always = first.filter((fault) => choices.every((some) => some.includes(fault)));
  const optional = [...new Set(choices.flat())].filter((fault) => !always.includes(fault));
  const count = first.length - always.length;
  if (subsets(optional, count).length > choices.length) return describeChoices([first]);
  const isPause = ({ description }: ActiveFault) => description.is === 'pause';
  const startsOf = (faults: Faults, needed = faults.length): Starts => ({
    verb: !faults.some(isPause) ? 'start' : faults.every(isPause) ? 'resume' : 'either',
    members: faults.map(({ description }) => memberName(description.members[0])),
    count: needed,
  });
  const starts = [startsOf(always.filter((fault) => !isPause(fault))), startsOf(always.filter(isPause)), startsOf(optional, count)];
  return { starts: starts.filter((each) => each.count > 0), choices };
}

/** The faults of the voters that are paused, or are stopped and can certainly be started. */
function idleVoters(model: Model): Faults {
  return model.frame.members.flatMap((voter): Faults => {
    const { process } = conditionsOf(model, voter);
    const isPaused = process === 'paused';
    if (!voter.isVoter || !(isPaused || (process === 'stopped' && canStart(model, voter) === 'yes'))) return [];
    const description = { is: isPaused ? 'pause' : 'stop', members: [voter.ordinal], text: '' } as const;
    return [{ description, undo: [{ type: isPaused ? 'resume' : 'restart', member: voter.ordinal }] }];
  });
}

/** The other faults that can be ended. Several cut links count as one. */
function otherFaults({ frame }: Model): Faults {
  const faults = activeFaultsOf(frame).filter(
    ({ undo }) => undo.length > 0 && undo.every(({ type }) => type !== 'restart' && type !== 'resume'),
  );
  const cuts = faults.filter(({ description }) => description.is === 'cut');
  if (cuts.length < 2) return faults;
  return [
    { description: { is: 'cut', members: [], text: '' }, undo: repairsOf(cuts) },
    ...faults.filter((fault) => !cuts.includes(fault)),
  ];
}
