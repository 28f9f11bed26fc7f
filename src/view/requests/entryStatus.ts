/** Reports an entry's state, and how far it has come on each member. It needs only the frame, and not the historian. */

import type { LogPosition } from '../../sim/index.ts';
import { committedTerm, fateAt, isReplaced, revisionOfEntry } from '../facts/fate.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { highestTerm, logTerm } from '../frame/lookup.ts';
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

export interface EntryStatus {
  /** 'doomed': a member still holds it, but it can never be committed. 'gone': every copy was lost in a crash or truncated. */
  readonly state: 'committed' | 'uncommitted' | 'doomed' | 'overwritten' | 'gone';
  readonly holders: readonly EntryHolder[];
  /** Some member has applied it. */
  readonly isApplied: boolean;
  /** The revision that it created; 0 = none. */
  readonly revision: number;
  /** The call that proposed it; 0 = none. */
  readonly call: number;
}

export function entryStatus(frame: Frame, { term, index }: LogPosition): EntryStatus {
  const holders = entryHolders(frame, term, index);
  const has = (type: EntryHolder['holding']['type']) => holders.some(({ holding }) => holding.type === type);
  const fate = has('snapshot') ? 'committed' : fateAt(frame, { term, index });
  function state(): EntryStatus['state'] {
    if (fate === 'committed') return fate;
    if (has('log')) return fate === 'doomed' ? fate : 'uncommitted';
    return has('other') ? 'overwritten' : 'gone';
  }
  const isApplied = fate === 'committed' && frame.members.some(({ appliedIndex }) => appliedIndex >= index);
  const revision = isApplied ? revisionOfEntry(frame, term, index) : 0;
  return { state: state(), holders, isApplied, revision, call: entryText(frame.texts, term, index)?.call ?? 0 };
}

/** The other terms with an entry at this index. The texts reach up to live, so some may lie after the playhead. */
export function conflictingTerms(frame: Frame, { term, index }: LogPosition): readonly number[] {
  const terms = Array.from({ length: highestTerm(frame) }, (_, at) => at + 1);
  return terms.filter((other) => other !== term && entryText(frame.texts, other, index) !== undefined);
}

function entryHolders(frame: Frame, term: number, index: number): readonly EntryHolder[] {
  return frame.members
    .filter(isPresent)
    .map((member) => ({ name: member.name, isUp: member.health === 'up', holding: holdingOf(frame, member, term, index) }));
}

function holdingOf(frame: Frame, member: MemberFrame, term: number, index: number): EntryHolding {
  if (isCompacted(member, index))
    return isReplaced(frame, { term, index }) ? { type: 'other', term: committedTerm(frame, index) } : { type: 'snapshot' };
  const fill = fillAt(member, index);
  if (fill === undefined) return { type: 'absent' };
  const storedTerm = logTerm(member.log, index);
  if (storedTerm !== term) return { type: 'other', term: storedTerm };
  const isApplied = fill === 'applied';
  return { type: 'log', onDisk: index <= member.durableIndex, isCommitted: isApplied || fill === 'committed', isApplied };
}
