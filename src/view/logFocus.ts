/** Selects the log indexes that deserve the screen: the range to keep in view, and the writes whose values matter most. */

import { namedIndexes } from './explain/namedIndexes.ts';
import { explain } from './explainHeadline.ts';
import { committedEntry, committedTerm } from './facts/fate.ts';
import { actsAsLeader, highestTermLeader } from './facts/leader.ts';
import { memoize } from './frame/discreteState.ts';
import { entryText, entryTextOn, isRequestOrInternalWrite } from './frame/entryTexts.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import type { EntryKind, EntryText } from './frame/logTypes.ts';
import { logEnd, logTerm, matchingIndex } from './frame/lookup.ts';
import { isPresent } from './frame/membership.ts';
import { textsOn } from './frame/tablesAt.ts';
import type { IndexRange } from './rules/decision.ts';
import { isPublication } from './selectors/internalRuns.ts';
import { fillAt, type LogCell, lockEntryOf, logWindow, newestIndex } from './selectors/logGrid.ts';

/** Client entries are searched for among this many committed entries, which is more than any screen shows. */
const LOOKBACK = 64;
/** The log emphasizes a lock request only while its entry is within this many entries of the end. */
const RECENT_LOCK_ENTRIES = 4;
/** Kinds that etcd never writes while it bootstraps a cluster or elects a leader. */
const CLIENT_KINDS: readonly EntryKind[] = ['put', 'delete', 'txn', 'lease', 'compact'];

/**
 * The range that covers the clients' entries, the uncommitted entries and every index at which the members' logs differ. It ends
 * at the newest entry. Client entries stay in it, so it does not shrink each time an entry commits.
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
  const last = Math.max(1, newestIndex(frame), frame.highestCommitIndex);
  const unsettled = Math.min(last, frame.highestCommitIndex + 1, agreedUpTo(frame) + 1);
  for (let index = Math.max(1, frame.highestCommitIndex - LOOKBACK); index < unsettled; index++) {
    const text = committedEntry(frame, index);
    if (text !== undefined && (text.call > 0 ? text.call > exampleCalls : CLIENT_KINDS.includes(text.kind)))
      return { first: index, last };
  }
  return { first: unsettled, last };
}

/**
 * The `columns` indexes shown unless the user scrolls: those at the highest commit index, or around an index that the headline
 * names.
 *
 * @param marked the leader whose progress markers take precedence: all of them if they fit, or else those of the latest repair
 * @param named the indexes that a text names, which come before all others
 */
export function followedRange(frame: Frame, columns: number, marked?: MemberFrame, named: readonly number[] = []): IndexRange {
  const range = headlineRange(frame, columns);
  if (named.length > 0)
    return logWindow(frame, { columns, last: Math.min(Math.max(range.last, ...named), Math.min(...named) + columns - 1) });
  const indexes = markedIndexes(marked);
  if (marked === undefined || indexes.length === 0) return range;
  let first = Math.min(...indexes);
  let last = Math.max(...indexes);
  if (last - first >= columns) {
    const next = marked.progress[latestRepair(marked) - 1]?.next;
    if (next === undefined) return range;
    first = Math.max(1, next - 1);
    last = next;
  }
  const end = Math.max(last, Math.min(range.last, first + columns - 1));
  return logWindow(frame, { columns, last: end });
}

/**
 * The last index of what etcd wrote at start-up: an entry that adds each member, a no-op, each member's attributes and the cluster
 * version, up to any other entry among them. 0 if there are none, or if one cell could not stand for them in every member's row.
 */
export function startUpEnd(frame: Frame): number {
  let end = 0;
  let added = 0;
  const published = new Set<string>();
  while (published.size <= added) {
    if (end >= frame.highestCommitIndex) return 0;
    const entry = committedEntry(frame, end + 1);
    if (entry === undefined || entry.call > 0) break;
    if (entry.kind === 'conf' && entry.term === 1) added++;
    else if (isPublication(entry)) published.add(entry.value);
    else if (entry.kind !== 'noop' || added === 0) break;
    end++;
  }
  // The cell stays while a member restarts and learns the commit index again, or begins without entries.
  const isUniform = ({ log, firstIndex, commitIndex, startedAt, former, wasWiped, isAdded, wasJoining }: MemberFrame) => {
    if (firstIndex > 1 && firstIndex <= end) return false;
    if (logEnd(log) === 0) return wasWiped || isAdded || wasJoining;
    if (former !== undefined && (frame.newCluster?.index ?? 0) < end) return false;
    return commitIndex >= end || (startedAt !== 0 && logTerm(log, end) === committedTerm(frame, end));
  };
  return added > 0 && frame.members.filter(isPresent).every(isUniform) ? end : 0;
}

/** The distinct entries that the members hold at `index`, without the outcome of a request for a lock. */
export const entriesAt = memoize((frame: Frame, index: number): readonly (EntryText & Pick<LogCell, 'lock'>)[] => {
  const held = frame.members.filter((member) => isPresent(member) && fillAt(member, index) !== undefined);
  const textOn = (member: MemberFrame) => entryTextOn(textsOn(frame, member), logTerm(member.log, index), index, member.ordinal);
  const entries = [...new Set(held.flatMap((member) => textOn(member) ?? []))];
  return entries.map((entry) => ({ ...entry, lock: lockEntryOf(frame, entry, false) }));
});

/**
 * Up to `limit` indexes of the writes whose text matters most, in that order: the one that the headline names, each member's
 * newest, those of waiting requests, the first at which the logs differ, the latest requests for a lock, and the one before the
 * newest.
 */
export function importantIndexes(frame: Frame, limit: number): readonly number[] {
  const newestOn = ({ log }: MemberFrame, upTo = logEnd(log)): number => {
    for (let index = upTo; index > Math.max(0, upTo - LOOKBACK); index--)
      if (isRequestOrInternalWrite(entryText(frame.texts, logTerm(log, index), index))) return index;
    return 0;
  };
  const descending = (indexes: number[]) => indexes.sort((a, b) => b - a);
  const members = frame.members.filter(isPresent);
  const newest = descending(members.map((member) => newestOn(member)));
  const waiting = frame.calls.filter(({ state }) => state === 'open').map(({ index }) => index);
  const previous = Math.max(0, ...members.map((member) => newestOn(member, Math.min(logEnd(member.log), (newest[0] ?? 0) - 1))));
  const locks = (frame.lockSessions ?? []).slice(-2).map(({ calls }) => frame.entryOfCall.get(calls[0] ?? 0)?.index ?? 0);
  const recent = descending(locks.filter((index) => index > (newest[0] ?? 0) - RECENT_LOCK_ENTRIES));
  const indexes = new Set([headlineIndex(frame) ?? 0, ...newest, ...waiting, agreedUpTo(frame) + 1, ...recent, previous]);
  const important: number[] = [];
  for (const index of indexes)
    if (important.length < limit && index > 0 && entriesAt(frame, index).some(isRequestOrInternalWrite)) important.push(index);
  return important;
}

/** The indexes that the headline names, whatever kind of entry they hold. */
export const headlineIndexes = memoize((frame: Frame): readonly number[] => namedIndexes(explain(frame).why));

/** Whether logs conflict, or one lacks several committed entries. Ordinary replication of one write causes neither. */
export function needsRepair(frame: Frame): boolean {
  const agreed = agreedUpTo(frame);
  return agreed + 1 < frame.highestCommitIndex || frame.members.filter(isPresent).every(({ log }) => logEnd(log) > agreed);
}

/** The leader whose progress the log marks: the selected member if it leads, or else the leader of the highest term. */
export function markedLeader(frame: Frame, selected: number): MemberFrame | undefined {
  const member = frame.members[selected - 1];
  return actsAsLeader(member) ? member : highestTermLeader(frame);
}

/** Ordinal of the follower whose repair has the latest step; 0 = none is under repair. */
function latestRepair({ progress }: MemberFrame): number {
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
    last: Math.min(index + Math.floor(columns / 2), Math.max(newest, frame.highestCommitIndex)),
  });
}

/** The last index up to which all members hold the same entries. */
const agreedUpTo = memoize((frame: Frame): number => {
  const [one, ...others] = frame.members.filter(isPresent);
  return one === undefined ? 0 : Math.min(logEnd(one.log), ...others.map((other) => matchingIndex(frame, one, other)));
});

const headlineIndex = memoize((frame: Frame): number | undefined => {
  const { why } = explain(frame);
  if (why.type === 'overwrites') return why.conflicts[0]?.index;
  if (why.type === 'snapshot') return why.index ?? why.compacted;
  if (why.type === 'lags') return why.matchIndex + 1;
  if (why.type === 'refused') return why.refused.type === 'newerLog' ? why.refused.candidateIndex : undefined;
  return 'index' in why ? why.index : undefined;
});
