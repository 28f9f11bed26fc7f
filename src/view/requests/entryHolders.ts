/** Reports how far an entry has come on each member, from the frame. */

import { committedTerm } from '../facts/fate.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import { isPresent } from '../frame/membership.ts';
import { fillAt, isCompacted } from '../selectors/logGrid.ts';

export type EntryHolding =
  /** A stopped member has only its disk. */
  | { readonly type: 'log'; readonly onDisk: boolean; readonly isCommitted: boolean; readonly isApplied: boolean }
  | { readonly type: 'snapshot' }
  /** It has another entry at that index. */
  | { readonly type: 'other'; readonly term: number }
  | { readonly type: 'absent' };

export interface EntryHolder {
  readonly name: string;
  readonly isUp: boolean;
  readonly holding: EntryHolding;
}

export function entryHolders(frame: Frame, term: number, index: number): readonly EntryHolder[] {
  return frame.members
    .filter(isPresent)
    .map((member) => ({ name: member.name, isUp: member.health === 'up', holding: holdingOf(frame, member, term, index) }));
}

function holdingOf(frame: Frame, member: MemberFrame, term: number, index: number): EntryHolding {
  if (isCompacted(member, index)) {
    const committed = committedTerm(frame, index);
    return committed === term || committed === 0 ? { type: 'snapshot' } : { type: 'other', term: committed };
  }
  const fill = fillAt(member, index);
  if (fill === undefined) return { type: 'absent' };
  const storedTerm = logTerm(member.log, index);
  if (storedTerm !== term) return { type: 'other', term: storedTerm };
  const isApplied = fill === 'applied';
  return { type: 'log', onDisk: index <= member.durableIndex, isCommitted: isApplied || fill === 'committed', isApplied };
}
