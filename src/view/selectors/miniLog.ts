/** Selects the end of a member's log, which stands at the member on the stage. */

import { fateOn } from '../facts/fate.ts';
import type { Fill, Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { fillAt, isCompacted, newestIndex } from './logGrid.ts';

export interface MiniCell {
  readonly index: number;
  /** 0 = this member has no entry there. */
  readonly term: number;
  /** `omitted` stands for all entries before the next cell. */
  readonly fill: Fill | 'none' | 'compacted' | 'omitted';
  readonly isDoomed: boolean;
}

export interface MiniLogData {
  readonly cells: readonly MiniCell[];
  /** Of the member's last entry; 0 if it has none. */
  readonly lastIndex: number;
  /** Undefined while the member is down. */
  readonly commitIndex: number | undefined;
  /** The number of cells before the commit bar; undefined if the commit index is not among them. */
  readonly committedCells: number | undefined;
}

/**
 * Every member shows the same `count` indexes, which end at the highest of any member. One that has none of them shows its own last
 * entry instead.
 */
export function miniLogOf(frame: Frame, member: MemberFrame, count: number): MiniLogData {
  const first = Math.max(1, newestIndex(frame) - count + 1);
  const last = logEnd(member.log);
  const cells = Array.from({ length: count }, (_, at) => cellAt(frame, member, first + at));
  if (last > 0 && last < first) {
    const omitted: MiniCell = { index: last - 1, term: 0, fill: 'omitted', isDoomed: false };
    cells.splice(0, 2, ...[omitted, cellAt(frame, member, last)].slice(-count));
  }
  const commitIndex = member.health === 'up' ? member.commitIndex : undefined;
  const at = cells.findIndex(({ index }) => index === commitIndex);
  const isBeforeFirst = commitIndex === first - 1 && cells[0]?.index === first;
  return { cells, lastIndex: last, commitIndex, committedCells: at >= 0 || isBeforeFirst ? at + 1 : undefined };
}

/** The member's entry at an index, with its state as far as the member itself knows. */
function cellAt(frame: Frame, member: MemberFrame, index: number): MiniCell {
  const fill = fillAt(member, index);
  if (fill === undefined) return { index, term: 0, fill: isCompacted(member, index) ? 'compacted' : 'none', isDoomed: false };
  return { index, term: logTerm(member.log, index), fill, isDoomed: fateOn(frame, member, index) === 'doomed' };
}
