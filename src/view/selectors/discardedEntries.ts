/** Describes the entries that a member has discarded since the user's latest action. Raft §5.3. */
import { isLatest } from '../facts/currentDemo.ts';
import { entryTextOn, isRequestOrInternalWrite } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { textsOn } from '../frame/tablesAt.ts';

export interface DiscardedEntries {
  /** The last one that a client requested, or else the first. */
  readonly entry: EntryText;
  readonly count: number;
}

/** @param clearedAt see `isLatest` */
export function discardedEntries(frame: Frame, member: MemberFrame, clearedAt = 0): DiscardedEntries | undefined {
  const { discarded } = member;
  if (discarded === undefined || !isLatest(frame, discarded.at, clearedAt)) return undefined;
  const texts = textsOn(frame, member);
  const entries = discarded.entries.flatMap(({ term, index }) => entryTextOn(texts, term, index, member.ordinal) ?? []);
  const entry = entries.findLast(isRequestOrInternalWrite) ?? entries[0];
  return entry && { entry, count: discarded.count };
}
