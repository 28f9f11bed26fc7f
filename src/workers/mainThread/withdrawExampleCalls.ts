/** Cancels the remaining example puts at the user's first action, because a later one could overwrite the user's data. */
import type { Remote } from 'comlink';
import type { Action } from '../../sim/index.ts';
import type { BusControl } from '../shared/protocol.ts';

/** @param examples calls up to this number are examples; those that have not started by the first action are withdrawn */
export function withdrawExamplesOnFirstAction(bus: Remote<BusControl>, examples: number): (action: Action) => Promise<unknown> {
  let withdrawn: Promise<void> | undefined;
  return (action) => {
    withdrawn ??= bus.withdrawCalls(examples);
    return Promise.all([withdrawn, bus.act(action)]);
  };
}
