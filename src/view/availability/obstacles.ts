/** Finds the active faults that are in the way of something. */
import type { Fault } from '../../sim/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { ActionDescription, ActiveFault } from '../frame/faultTypes.ts';
import { type Answer, type Model, modelAfter } from './model.ts';

/** These do not affect what a member can do. */
const CLIENT_FAULTS: readonly ActionDescription['is'][] = ['workload', 'pauseClient', 'isolateClient'];

/**
 * The active faults that concern the members. A sentence names only the first few, so those come first that make the answer to
 * `question` a `no`, and then those that keep it from being a `yes`.
 */
export function memberFaultsOf(model: Model, question: (model: Model) => Answer): readonly ActionDescription[] {
  const faults = activeFaultsOf(model.frame).filter(({ description }) => !CLIENT_FAULTS.includes(description.is));
  if (faults.length < 2 || question(model) === 'yes') return faults.map(({ description }) => description);
  const blocking = faultsToEnd(model, faults, (repaired) => question(repaired) !== 'no');
  const disturbing = faultsToEnd(model, faults, (repaired) => question(repaired) === 'yes');
  return [...new Set([...blocking, ...disturbing, ...faults])].map(({ description }) => description);
}

/** Some of these faults whose end makes `holds` true, none of which can be left out. Empty if not even all are enough. */
function faultsToEnd(model: Model, faults: readonly ActiveFault[], holds: (model: Model) => boolean): readonly ActiveFault[] {
  return minimalSubset(faults, (some) => holds(modelAfter(model, repairsOf(some)))) ?? [];
}

/** The items that remain when every one is left out that the rest are enough without. */
export function minimalSubset<T>(items: readonly T[], isEnough: (some: readonly T[]) => boolean): readonly T[] | undefined {
  if (!isEnough(items)) return undefined;
  return items.reduceRight((needed, item) => {
    const rest = needed.filter((other) => other !== item);
    return isEnough(rest) ? rest : needed;
  }, items);
}

/**
 * The message and disk faults that have to end before `isPossible` holds, followed by any others without which they would do no
 * harm. Empty if it holds now, or if their end is not enough.
 */
export function obstaclesTo(model: Model, isPossible: (model: Model) => boolean): readonly ActionDescription[] {
  if ((model.rules.length === 0 && model.frame.faults.machines === undefined) || isPossible(model)) return [];
  const faults = activeFaultsOf(model.frame);
  const suspects = faults.filter(({ undo }) => undo.some(({ type }) => ['disk', 'release', 'loss'].includes(type)));
  const blocking = faultsToEnd(model, suspects, isPossible);
  if (blocking.length === 0) return [];
  const others = faults.filter((fault) => !blocking.includes(fault));
  const repairsExcept = (kept: readonly ActiveFault[]) => repairsOf(others.filter((fault) => !kept.includes(fault)));
  const contributing = minimalSubset(others, (kept) => !isPossible(modelAfter(model, repairsExcept(kept)))) ?? [];
  return [...blocking, ...contributing].map(({ description }) => description);
}

export function repairsOf(faults: readonly ActiveFault[]): readonly Fault[] {
  return faults.flatMap(({ undo }) => undo);
}
