/** Selects the log indexes that deserve the screen: the range that sizes the cells, and the index that the headline names. */
import { explain } from './explainHeadline.ts';
import { committedTerm } from './frame/entryFate.ts';
import { entryText } from './frame/entryTexts.ts';
import type { EntryKind, Frame } from './frame/frame.ts';
import { logWindow, newestIndex } from './frame/logGrid.ts';
import { logEnd, matchingIndex } from './frame/lookup.ts';
import { isPresent } from './frame/membership.ts';

/** Log indexes, both inclusive. */
export interface IndexRange {
  readonly first: number;
  readonly last: number;
}

/** Client entries are searched for among this many committed entries, which is more than any screen shows. */
const LOOKBACK = 64;
/** Kinds that etcd never writes while it bootstraps a cluster or elects a leader. */
const CLIENT_KINDS: readonly EntryKind[] = ['put', 'delete', 'txn', 'lease', 'compact'];

/**
 * The range that covers the clients' entries, the uncommitted entries and every index at which the members' logs differ. It ends
 * no earlier than the next index to commit. Client entries stay in it, so it does not shrink each time an entry commits.
 *
 * @param exampleCalls the number of initial calls that the page made itself, whose entries do not count
 */
export function relevantRange(frame: Frame, exampleCalls = 0): IndexRange {
  const last = Math.max(newestIndex(frame), frame.flag + 1);
  const unsettled = Math.min(frame.flag, agreedUpTo(frame)) + 1;
  for (let index = Math.max(1, frame.flag - LOOKBACK); index < unsettled; index++) {
    const text = entryText(frame.texts, committedTerm(frame, index), index);
    if (text !== undefined && (text.call > 0 ? text.call > exampleCalls : CLIENT_KINDS.includes(text.kind)))
      return { first: index, last };
  }
  return { first: unsettled, last };
}

/** The `columns` indexes shown unless the user scrolls: those at the commit line, or around an index that the headline names. */
export function followedRange(frame: Frame, columns: number): IndexRange {
  const range = logWindow(frame, { columns, last: undefined });
  const newest = newestIndex(frame);
  if (range.first === 1 && range.last >= newest) return range;
  const index = headlineIndex(frame);
  if (index === undefined || (index >= range.first && index <= range.last)) return range;
  return logWindow(frame, { columns, last: index + Math.floor(columns / 2) });
}

/** The last index up to which all members hold the same entries. */
function agreedUpTo(frame: Frame): number {
  const [one, ...others] = frame.members.filter(isPresent);
  return one === undefined ? 0 : Math.min(logEnd(one.log), ...others.map((other) => matchingIndex(frame, one, other)));
}

function headlineIndex(frame: Frame): number | undefined {
  const { why } = explain(frame);
  if (why.type === 'overwrites') return why.conflicts[0]?.index;
  if (why.type === 'snapshot') return why.index ?? why.compacted;
  if (why.type === 'lags') return why.has + 1;
  if (why.type === 'refused') return why.refused.type === 'newerLog' ? why.refused.candidateIndex : undefined;
  return 'index' in why ? why.index : undefined;
}
