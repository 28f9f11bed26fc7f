/** Collects the claims of everything that the page would show for a frame. */
import { type Claim, claimCommit, claimNoCommit, claimTolerance, modelOf, toleranceOf } from './availability/index.ts';
import { diagnoseRequest } from './diagnosis/index.ts';
import type { Frame } from './frame/frame.ts';

export function claimsOf(frame: Frame): readonly Claim[] {
  const model = modelOf(frame);
  const tolerance = toleranceOf(model);
  const groups = frame.islands.map((island) => frame.members.filter(({ ordinal }) => island.members.includes(ordinal)));
  return [
    ...(tolerance === undefined ? [] : claimTolerance(tolerance)),
    ...groups.flatMap((group) => [...claimCommit(model, group), ...claimNoCommit(model, group)]),
    ...frame.members.flatMap((member) =>
      (['write', 'read'] as const).flatMap((kind) => diagnoseRequest(frame, member, kind).claims),
    ),
  ];
}
