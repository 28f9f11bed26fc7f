/** Finds the active faults that are in the way of something. */
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import { type Model, modelAfter } from './model.ts';

/** The active faults that concern the members, unlike a workload or a client's fault. */
export function memberFaultsOf({ frame }: Model): readonly ActionDescription[] {
  const others: readonly ActionDescription['is'][] = ['workload', 'pauseClient', 'isolateClient'];
  return activeFaultsOf(frame).flatMap(({ description }) => (others.includes(description.is) ? [] : description));
}

/** The items that remain when every one is left out that the rest are enough without. */
export function minimalSubset<T>(items: readonly T[], isEnough: (some: readonly T[]) => boolean): readonly T[] | undefined {
  if (!isEnough(items)) return undefined;
  return items.reduceRight((needed, item) => {
    const rest = needed.filter((other) => other !== item);
    return isEnough(rest) ? rest : needed;
  }, items);
}

/** The message and disk faults that have to end before `isPossible` holds. Empty if it holds now, or if they are not the only cause. */
export function obstaclesTo(model: Model, isPossible: (model: Model) => boolean): readonly ActionDescription[] {
  if ((model.rules.length === 0 && model.frame.faults.machines === undefined) || isPossible(model)) return [];
  const suspects = activeFaultsOf(model.frame).filter(({ undo }) =>
    undo.some(({ type }) => ['disk', 'release', 'loss'].includes(type)),
  );
  const repaired = (faults: typeof suspects) =>
    modelAfter(
      model,
      faults.flatMap(({ undo }) => undo),
    );
  return minimalSubset(suspects, (some) => isPossible(repaired([...some])))?.map(({ description }) => description) ?? [];
}
