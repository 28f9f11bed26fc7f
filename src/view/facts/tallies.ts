/** Counts what a leader or a candidate has received, in its own configuration. */
import { isCounted, ownConfig } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { ordinalsOf } from '../frame/lookup.ts';
import { type QuorumTally, tallyOf } from '../frame/quorum.ts';

/** The leader's own disk, and the acknowledgements of `index` that have arrived. Raft §5.3. */
export function ackTallyOf(frame: Frame, leader: MemberFrame, index: number): QuorumTally {
  return tallyOf(ownConfig(frame, leader), ordinalsOf(frame.members.filter((voter) => isCounted(leader, voter, index))));
}

/** The votes or pre-votes that have arrived, and the candidate's own once it is on disk. Raft §5.2. */
export function voteTallyOf(frame: Frame, candidate: MemberFrame): QuorumTally {
  const granted = frame.members.filter(({ ordinal }) => candidate.votes[ordinal - 1] === 'granted');
  return tallyOf(ownConfig(frame, candidate), ordinalsOf(granted));
}
