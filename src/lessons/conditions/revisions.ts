/** A member's revisions, derived from the changes and entries that it has applied. */
import { committedTerm, type Frame, type MemberFrame, tablesOn } from '../../view/index.ts';

/** A key's metadata, as in etcd's `KeyValue`. All are 0 for an absent key. */
interface KeyRevisions {
  readonly version: number;
  readonly create: number;
  readonly mod: number;
}

/** The revision of a store after the entry at `index`. An empty store is at 1. */
export function revisionAfter({ revisionAt }: Frame, index: number): number {
  for (let at = index; at > 0; at--) {
    const revision = revisionAt.get(at);
    if (revision !== undefined) return revision;
  }
  return 1;
}

export function keyRevisions(frame: Frame, member: MemberFrame | undefined, key: string): KeyRevisions {
  const { changes, revisionAt } = member === undefined ? frame : tablesOn(frame, member);
  const applied = (changes.get(key) ?? []).filter(({ index }) => index <= (member?.appliedIndex ?? 0));
  const puts = applied.slice(applied.findLastIndex(({ value }) => value === undefined) + 1);
  const revisionOf = (position: number) => revisionAt.get(puts.at(position)?.index ?? 0) ?? 0;
  return { version: puts.length, create: revisionOf(0), mod: revisionOf(-1) };
}

/** 0 before the first compaction. A request for a future revision is in the log too, but fails. */
export function compactedRevision(frame: Frame, appliedIndex: number): number {
  let compacted = 0;
  for (const { kind, key, term, index } of frame.texts.values()) {
    if (kind !== 'compact' || index > appliedIndex || term !== committedTerm(frame, index)) continue;
    if (Number(key) <= revisionAfter(frame, index)) compacted = Math.max(compacted, Number(key));
  }
  return compacted;
}
