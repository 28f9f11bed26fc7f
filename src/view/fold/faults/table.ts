/**
 * The table of fault views, assembled from the families in this folder: description, effect on `Frame.faults`, undo and active
 * entries. The trace has no rows for pauses, latencies and walls, so they are folded from the journal.
 */

import { type Action, callLabel, type Fault, type FaultOf, isFault, type MessageRule } from '../../../sim/index.ts';
import type { ActionDescription, ActiveFault } from '../../frame/faultTypes.ts';
import type { Frame } from '../../frame/frame.ts';
import { typesEndedBy } from '../../frame/messageRules.ts';
import type { Fold } from '../state.ts';
import { CLIENT_VIEWS } from './clients.ts';
import type { Conditions } from './conditions.ts';
import type { FaultView, FaultViews } from './faultView.ts';
import { LIFECYCLE_VIEWS } from './lifecycle.ts';
import { LINK_VIEWS } from './links.ts';
import { MACHINE_VIEWS } from './machine.ts';
import { MESSAGE_VIEWS } from './messages.ts';
import { PROCESS_VIEWS } from './process.ts';
import { WORKLOAD_VIEWS } from './workload.ts';

export const FAULT_VIEWS: FaultViews<Fault['type']> = {
  ...PROCESS_VIEWS,
  ...LINK_VIEWS,
  ...LIFECYCLE_VIEWS,
  ...MACHINE_VIEWS,
  ...MESSAGE_VIEWS,
  ...CLIENT_VIEWS,
  ...WORKLOAD_VIEWS,
};

function viewOf<Type extends Fault['type']>({ type }: { readonly type: Type }): FaultView<FaultOf<Type>> {
  return FAULT_VIEWS[type];
}

/** @param rules the message rules before the fault, so that a release can name those that it ends */
export function describeFault(fault: Fault, rules?: readonly MessageRule[]): ActionDescription {
  const ended = rules && fault.type === 'release' && { ended: typesEndedBy(fault, rules) };
  return { text: '', ...viewOf(fault).describe(fault), ...ended };
}

/** Undefined for an action that is not shown: a cancellation, or a call without a label. */
export function describeAction(action: Action): ActionDescription | undefined {
  if (isFault(action)) return describeFault(action);
  return action.type === 'call' && action.text !== '' ? { is: 'call', members: [], text: callLabel(action) } : undefined;
}

export function isHarmful(fault: Fault): boolean {
  return viewOf(fault).isHarmful(fault);
}

export function applyEffect(conditions: Conditions, fault: Fault): void {
  viewOf(fault).effect(conditions, fault);
}

export function foldFault(fold: Fold, fault: Fault, time: number): void {
  viewOf(fault).fold?.(fold, fault, time);
}

/**
 * The actions that reverse a fault; empty if it cannot be reversed.
 * @param frame the frame before the fault
 */
export function undoFault(fault: Fault, frame: Frame): readonly Fault[] {
  return viewOf(fault).undo(fault, frame);
}

/** Every fault that is in effect in the frame, in the order of the table. */
export function activeFaultsOf(frame: Frame): readonly ActiveFault[] {
  return Object.values(FAULT_VIEWS).flatMap((view) => view.active?.(frame) ?? []);
}
