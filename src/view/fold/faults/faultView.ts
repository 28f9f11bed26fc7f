/** The type of a fault's view, and helpers for lists of links. */

import type { Fault, FaultOf, Links } from '../../../sim/index.ts';
import type { ActionDescription, ActiveFault } from '../../frame/faultTypes.ts';
import type { Frame } from '../../frame/frame.ts';
import type { Fold } from '../state.ts';
import type { Conditions } from './conditions.ts';

export interface FaultView<F extends Fault> {
  describe(fault: F): Omit<ActionDescription, 'text'> & { readonly text?: string };
  /** Whether it harms the cluster, unlike a repair. */
  isHarmful(fault: F): boolean;
  /** How it changes the conditions from which the availability model answers. */
  effect(conditions: Conditions, fault: F): void;
  /** Applies the state that no trace row records. */
  fold?(fold: Fold, fault: F, time: number): void;
  /** @param frame the frame before the fault */
  undo(fault: F, frame: Frame): readonly Fault[];
  /** The faults of this type that are in effect in the frame. */
  active?(frame: Frame): readonly ActiveFault[];
}

/** The views of one family of faults. */
export type FaultViews<Types extends Fault['type']> = { readonly [Type in Types]: FaultView<FaultOf<Type>> };

/** The ordinals that occur in the links, ascending. */
export function membersOf(links: Links): readonly number[] {
  return [...new Set(links.flat())].sort((a, b) => a - b);
}

/** The two ends of a single link; empty if there are more links. */
export function endsOf(links: Links): readonly number[] {
  const members = membersOf(links);
  return members.length === 2 ? members : [];
}
