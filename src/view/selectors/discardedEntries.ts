/** Describes the entries that a member has discarded since the user's latest action. Raft §5.3. */
import { isLatest } from '../facts/currentDemo.ts';
import { entryTextOn, isRequestOrInternalWrite } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { textsOn } from '../frame/tablesAt.ts';
import type { IndexRange } from '../rules/decision.ts';

export interface DiscardedEntries {
  /** The ones that are drawn: the last that a client requested, or else both of two, or else the first. */
  readonly entries: readonly [EntryText, ...EntryText[]];
  /** The indexes of all that were discarded. */
  readonly range: IndexRange;
  readonly count: number;
}

/** @param clearedAt see `isLatest` */
export function discardedEntries(frame: Frame, member: MemberFrame, clearedAt = 0): DiscardedEntries | undefined {
  const { discarded } = member;
  if (discarded === undefined || !isLatest(frame, discarded.at, clearedAt)) return undefined;
  const texts = textsOn(frame, member);
  const entries = discarded.entries.flatMap(({ term, index }) => entryTextOn(texts, term, index, member.ordinal) ?? []);
  const write = entries.findLast(isRequestOrInternalWrite);
  const [first, ...others] = write ? [write] : entries.slice(0, discarded.count === 2 ? 2 : 1);
  if (first === undefined) return undefined;
  const { count } = discarded;
  const last = discarded.entries.at(-1)?.index ?? first.index;
  return { entries: [first, ...others], range: { first: last - count + 1, last }, count };
}
