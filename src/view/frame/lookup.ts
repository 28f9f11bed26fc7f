/** Basic lookups in a frame: a log's terms and last index, the common prefix of two logs, and the current leader. */
import { type Chunks, chunkAt } from '../../base/index.ts';
import type { Frame, MemberFrame } from './frame.ts';

/** Term of the entry at `index`; 0 where there is none. */
export function logTerm(log: Chunks<number>, index: number): number {
  return index < 1 ? 0 : (chunkAt(log, index) ?? 0);
}

/** Highest index of a log, 0 when it is empty. */
export function logEnd(log: Chunks<number>): number {
  return Math.max(0, log.end - 1);
}

/** The last index up to which two logs agree. Compacted entries count as equal. Raft §5.3. */
export function commonPrefixEnd(one: Chunks<number>, other: Chunks<number>): number {
  let index = Math.min(logEnd(one), logEnd(other));
  const differs = (term: number, otherTerm: number) => term !== 0 && otherTerm !== 0 && term !== otherTerm;
  while (differs(logTerm(one, index), logTerm(other, index))) index--;
  return index;
}

/** The running leader with the highest term; undefined if there is none. */
export function topLeader(frame: Pick<Frame, 'members'>): MemberFrame | undefined {
  let top: MemberFrame | undefined;
  for (const member of frame.members) {
    if (member.health !== 'up' || member.role !== 'leader') continue;
    if (top === undefined || member.term > top.term) top = member;
  }
  return top;
}

/** The highest term of any member. */
export function highestTerm(frame: Pick<Frame, 'members'>): number {
  return Math.max(0, ...frame.members.map((member) => member.term));
}
