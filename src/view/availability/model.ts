/** Builds the model of a frame, by applying the effect of each fault that is in force. */

import { type Fault, faultsOfMachine, hasLink, type Links } from '../../sim/index.ts';
import { type Conditions, faultFreeConditions, linkKey } from '../fold/faults/conditions.ts';
import { applyEffect } from '../fold/faults/table.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { isCut } from '../frame/links.ts';

/** The availability model: the conditions of members and links under the active faults. */
export type Model = Readonly<Conditions>;

/** `yes` and `no` are certain for the next `HORIZON` election timeouts, as long as no fault is added or repaired. */
export type Answer = 'yes' | 'no' | 'uncertain';

export const HORIZON = 10;
/** How long a `yes` may take without PreVote, where a candidate that cannot win still resets the timers of those that can. */
export const HORIZON_WITHOUT_PRE_VOTE = 100;

export const modelOf = memoize((frame: Frame): Model => modelAfter(faultFreeConditions(frame), faultsInForce(frame)));

/** The model after further faults or repairs. */
export function modelAfter(model: Model, faults: readonly Fault[]): Model {
  if (faults.length === 0) return model;
  const members = model.members.map((member) => ({ ...member }));
  const keepsLinks = faults.every((fault) => !('links' in fault));
  const conditions = { ...model, members, ...(!keepsLinks && { cuts: new Map(model.cuts), latencies: new Map(model.latencies) }) };
  for (const fault of faults) applyEffect(conditions, fault);
  return conditions;
}

/** The faults that would bring a fault-free cluster into the frame's conditions. */
function faultsInForce(frame: Frame): readonly Fault[] {
  const { members, faults } = frame;
  const links: Links = members.flatMap((from) => members.map((to) => [from.ordinal, to.ordinal] as const));
  const causes = [...frame.walls.map(({ id, links }) => ({ cause: `wall:${id}` as const, links })), ...faults.cuts];
  return [
    ...members.flatMap((member) => faultsOfProcess(frame, member)),
    ...members.flatMap(({ ordinal }) => faultsOfMachine(faults.machines, ordinal, frame.time)),
    ...links
      .filter((link) => isCut(frame, ...link))
      .flatMap((link) => {
        const known = causes.filter((cut) => hasLink(cut.links, ...link)).map(({ cause }) => cause);
        return (known.length > 0 ? known : ['hand' as const]).map((cause): Fault => ({ type: 'cut', cause, links: [link] }));
      }),
    ...links.flatMap((link): Fault[] => {
      const latency = faults.latencies[linkKey(link)];
      return latency === undefined ? [] : [{ type: 'slow', links: [link], latency }];
    }),
    ...faults.rules,
  ];
}

function faultsOfProcess({ faults }: Frame, { ordinal: member, health, ending, isWiped, isAdded }: MemberFrame): readonly Fault[] {
  if (health !== 'up') {
    const crash: Fault = { type: 'crash', member };
    return isWiped === true && isAdded !== true ? [crash, { type: 'wipe', member }] : [crash];
  }
  if (faults.paused.includes(member)) return [{ type: 'pause', member }];
  return ending === 'shuttingDown' ? [{ type: 'shutdown', member }] : [];
}
