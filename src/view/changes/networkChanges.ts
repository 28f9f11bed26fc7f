/** Makes one action of the cuts and heals of an instant, because one gesture may send several, and only their sum has an effect. */

import type { Action } from '../../sim/index.ts';
import { describeAction } from '../fold/faults/table.ts';
import type { ActionChange } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { cutState } from '../frame/links.ts';
import { presentOrdinals } from '../frame/membership.ts';
import { networkChange } from '../frame/networkChange.ts';
import type { NetworkEffect } from '../frame/networkTypes.ts';
import { complexNetworkOf } from '../selectors/statedNetwork.ts';

export function isCutOrHeal({ type }: Action): boolean {
  return type === 'cut' || type === 'heal';
}

/** The combined action takes the place of the last of its parts. */
export function withNetworkAction(actions: readonly ActionChange[], before: Frame['cut'], frame: Frame): readonly ActionChange[] {
  const parts = actions.filter((action) => action.sources.every(isCutOrHeal));
  const sources = parts.flatMap((part) => part.sources);
  const network = networkEffectOf(sources, before, frame);
  if (network === undefined) return actions;
  return actions.flatMap((action) => {
    if (action === parts.at(-1)) return { ...action, sources, network };
    return parts.includes(action) ? [] : action;
  });
}

/** Undefined if the actions' own words are exact: they only isolate members, or heal a network that has no cuts. */
export function networkEffectOf(actions: readonly Action[], before: Frame['cut'], after: Frame): NetworkEffect | undefined {
  const parts = actions.filter(isCutOrHeal);
  if (parts.every((part) => hasIsolated(part, after))) return undefined;
  if (parts.every(({ type }) => type === 'heal') && !before.includes(true)) return undefined;
  return { change: networkChange(before, after.cut, presentOrdinals(after)), shape: complexNetworkOf(after) };
}

function hasIsolated(action: Action, frame: Frame): boolean {
  const description = describeAction(action);
  const isAlone = (member: number): boolean =>
    presentOrdinals(frame).every((other) => other === member || cutState(frame, member, other) === 'both');
  return description?.is === 'isolate' && description.members.every(isAlone);
}
