/**
 * Selects the quorum status of a frame by priority: an election, a log conflict, the next commit, a blocked call, a member catching
 * up, or a healthy cluster.
 */
import type { Frame } from '../frame/frame.ts';
import { decidingLeader } from '../frame/reachability.ts';
import { tie, votes } from './election.ts';
import { catching, joint, transfer } from './membership.ts';
import { nextCommit } from './nextCommit.ts';
import type { Needed } from './types.ts';
import { reading } from './readIndex.ts';
import { calm, spread } from './commitPropagation.ts';
import { deaf, noQuorum, overwritten, silence, stuck } from './blocked.ts';
import { twice } from './logConflict.ts';

/** The most important status. Decisions in progress come first; a lasting fault is shown again once they are over. */
export function neededNow(frame: Frame): Needed {
  const leader = decidingLeader(frame);
  return (
    tie(frame) ??
    votes(frame) ??
    transfer(frame) ??
    twice(frame, true) ??
    (leader === undefined ? undefined : nextCommit(frame, leader)) ??
    noQuorum(frame) ??
    stuck(frame) ??
    overwritten(frame) ??
    silence(frame) ??
    deaf(frame) ??
    (leader === undefined
      ? undefined
      : (reading(frame, leader) ??
        joint(frame, leader) ??
        catching(frame, leader) ??
        spread(frame, leader) ??
        twice(frame, false) ??
        calm(frame, leader))) ?? {
      type: 'starting',
    }
  );
}
