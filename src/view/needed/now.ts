/**
 * Selects the quorum status of a frame by priority: an election, a log conflict, the next commit, a blocked call, a member catching
 * up, or a healthy cluster.
 */
import type { Frame } from '../frame/frame.ts';
import { decidingLeader } from '../frame/reach.ts';
import { tie, votes } from './ballot.ts';
import { catching, joint, transfer } from './change.ts';
import { nextCommit } from './commit.ts';
import type { Needed } from './fact.ts';
import { reading } from './reading.ts';
import { calm, spread } from './spread.ts';
import { deaf, noQuorum, overwritten, silence, stuck } from './stuck.ts';
import { twice } from './twice.ts';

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
