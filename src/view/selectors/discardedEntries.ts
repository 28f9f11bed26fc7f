/** Describes the entries that a member has discarded since the user's latest action. Raft §5.3. */
import { entryTextOn, isRequestOrInternalWrite } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { textsOn } from '../frame/tablesAt.ts';

export interface DiscardedEntries {
  /** The last one that a client requested, or else the first. */
  readonly entry: EntryText;
  readonly count: number;
}

export function discardedEntries(frame: Frame, member: MemberFrame): DiscardedEntries | undefined {
  const { discarded } = member;
  if (discarded === undefined || frame.changeList.some(({ type, at }) => type === 'action' && at > discarded.at)) return undefined;
  const texts = textsOn(frame, member);
  const entries = discarded.entries.flatMap(({ term, index }) => entryTextOn(texts, term, index, member.ordinal) ?? []);
  const entry = entries.findLast(isRequestOrInternalWrite) ?? entries[0];
  return entry && { entry, count: discarded.count };
}
