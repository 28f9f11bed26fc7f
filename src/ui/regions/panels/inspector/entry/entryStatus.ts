/** Selects from the frame what the entry view shows without asking the historian. */
import {
  type EntryHolder,
  entryHolders,
  entryText,
  type Frame,
  fateAt,
  highestTerm,
  type LogPosition,
  revisionOfEntry,
} from '../../../../../view/index.ts';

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
