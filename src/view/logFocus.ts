/** Selects the log indexes that deserve the screen: the range that sizes the cells, and the index that the headline names. */
import { explain } from './explainHeadline.ts';
import { entryText } from './frame/entryTexts.ts';
import type { EntryKind, Frame, MemberFrame } from './frame/frame.ts';
import { logEnd, matchingIndex, topLeader } from './frame/lookup.ts';
import { isPresent } from './frame/membership.ts';
import { committedTerm } from './selectors/entryFate.ts';
import { logWindow, newestIndex } from './selectors/logGrid.ts';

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
 * @param marked the leader whose progress markers the range also covers
 */
export function relevantRange(frame: Frame, exampleCalls = 0, marked?: MemberFrame): IndexRange {
  const { first, last } = unsettledRange(frame, exampleCalls);
  // The index after the leader's last entry is where every nextIndex ends up, so the cells keep their size during a repair.
  const indexes = marked === undefined ? [] : [...markedIndexes(marked), logEnd(marked.log) + 1];
  return { first: Math.min(first, ...indexes), last: Math.max(last, ...indexes) };
}

function unsettledRange(frame: Frame, exampleCalls: number): IndexRange {
  const last = Math.max(newestIndex(frame), frame.highestCommitIndex + 1);
  const unsettled = Math.min(frame.highestCommitIndex, agreedUpTo(frame)) + 1;
  for (let index = Math.max(1, frame.highestCommitIndex - LOOKBACK); index < unsettled; index++) {
    const text = entryText(frame.texts, committedTerm(frame, index), index);
    if (text !== undefined && (text.call > 0 ? text.call > exampleCalls : CLIENT_KINDS.includes(text.kind)))
      return { first: index, last };
  }
  return { first: unsettled, last };
}

/**
 * The `columns` indexes shown unless the user scrolls: those at the commit line, or around an index that the headline names.
 *
 * @param marked the leader whose progress markers take precedence: all of them if they fit, or else those of the latest repair
 */
export function followedRange(frame: Frame, columns: number, marked?: MemberFrame): IndexRange {
  const range = headlineRange(frame, columns);
  const indexes = markedIndexes(marked);
  if (marked === undefined || indexes.length === 0) return range;
  let [first, last] = [Math.min(...indexes), Math.max(...indexes)];
  if (last - first >= columns) {
    const next = marked.progress[latestRepair(marked) - 1]?.next;
    if (next === undefined) return range;
    [first, last] = [Math.max(1, next - 1), next];
  }
  const end = Math.max(last, Math.min(range.last, first + columns - 1));
  return logWindow(frame, { columns, last: end });
}

/** The leader whose progress the log marks: the selected member if it leads, or else the leader of the highest term. */
export function markedLeader(frame: Frame, selected: number): MemberFrame | undefined {
  const member = frame.members[selected - 1];
  return member?.health === 'up' && member.role === 'leader' ? member : topLeader(frame);
}

/** Ordinal of the follower whose repair has the latest step; 0 = none is under repair. */
export function latestRepair({ progress }: MemberFrame): number {
  const times = progress.map((peer) => peer?.repair?.at ?? -1);
  return times.some((at) => at >= 0) ? times.indexOf(Math.max(...times)) + 1 : 0;
}

/** A matchIndex of 0 only says that the leader knows nothing yet, and is left out. */
function markedIndexes(leader: MemberFrame | undefined): readonly number[] {
  return (leader?.progress ?? []).flatMap((peer) => (peer === undefined ? [] : [peer.match || peer.next, peer.next]));
}

function headlineRange(frame: Frame, columns: number): IndexRange {
  const range = logWindow(frame, { columns, last: undefined });
  const newest = newestIndex(frame);
  if (range.first === 1 && range.last >= newest) return range;
  const index = headlineIndex(frame);
  if (index === undefined || (index >= range.first && index <= range.last)) return range;
  return logWindow(frame, {
    columns,
    last: Math.min(index + Math.floor(columns / 2), Math.max(newest, frame.highestCommitIndex + 1)),
  });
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
  if (why.type === 'lags') return why.matchIndex + 1;
  if (why.type === 'refused') return why.refused.type === 'newerLog' ? why.refused.candidateIndex : undefined;
  return 'index' in why ? why.index : undefined;
}
