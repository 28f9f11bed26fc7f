/** Previews the faults that wait for playback to resume, so that a menu or a `fault` line can build on them. */
import { type Action, isFault, linkTable } from '../sim/index.ts';
import { modelAfter, modelOf } from './availability/model.ts';
import { linkKey, type MemberConditions } from './fold/faults/conditions.ts';
import { foldFault } from './fold/faults/table.ts';
import { createFold } from './fold/state.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';

/** The frame with its processes, cuts, walls and faults as `actions` will leave them. Nothing that follows from them is predicted. */
export function frameAfter(frame: Frame, actions: readonly Action[]): Frame {
  const faults = actions.filter(isFault);
  if (faults.length === 0) return frame;
  const fold = { ...createFold(frame.members.length), faults: frame.faults, walls: frame.walls };
  let { members } = frame;
  let model = modelOf(frame);
  for (const fault of faults) {
    foldFault(fold, fault, frame.time);
    model = modelAfter(model, [fault]);
    members = members.map((member, i) => memberUnder(member, model.members[i]));
  }
  const paused = model.members.flatMap(({ process }, i) => (process === 'paused' ? i + 1 : []));
  const cut = linkTable((from, to) => model.cuts.has(linkKey([from, to])));
  return { ...frame, members, cut, walls: fold.walls, faults: { ...fold.faults, paused } };
}

function memberUnder(member: MemberFrame, conditions: MemberConditions | undefined): MemberFrame {
  if (conditions === undefined) return member;
  const { process, data } = conditions;
  if (process === 'stopped') return { ...member, health: 'stopped', isWiped: member.isWiped === true || data === 'wiped' };
  if (process === 'exiting') return { ...member, ending: 'shuttingDown' };
  if (member.health === 'up') return member;
  return {
    ...member,
    health: 'up',
    role: 'follower',
    hasStarted: true,
    isWiped: false,
    isAdded: false,
    isReAdded: false,
    ending: undefined,
  };
}
