/**
 * Lays out the replicated log as a grid of members and indexes: which entry each member holds, and in which state. It reads only
 * the visible columns and never scans a whole log.
 */

import type { Chunks } from '../../base/index.ts';
import { committedTerm, fateOn } from '../facts/fate.ts';
import { islandOf } from '../facts/islands.ts';
import { actsAsLeader, highestTermLeader } from '../facts/leader.ts';
import { entryTextOn } from '../frame/entryTexts.ts';
import type { Fill, Frame, Health, Island, MemberFrame, Role } from '../frame/frame.ts';
import { isCut, isLinked } from '../frame/links.ts';
import type { LockContender } from '../frame/lockContenders.ts';
import type { EntryKind, EntryText } from '../frame/logTypes.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { isPresent, type MembershipStatus, membershipStatusOf } from '../frame/membership.ts';
import { stopLabelOf } from '../frame/stopLabel.ts';
import { tablesOn, textsOn } from '../frame/tablesAt.ts';
import { catchUp } from './catchUp.ts';
import { type DiscardedEntries, discardedEntries } from './discardedEntries.ts';
import { lockStatusOf } from './lockStatus.ts';

/** The leader icon: solid for the current leader, hollow for a deposed leader that does not know it yet. */
export type LeaderMarkStyle = 'none' | 'current' | 'stale';

/**
 * An entry of a `lock` or `elect` command. A request is `asked` until it is applied, which decides whether its client has to wait.
 */
interface LockEntry extends Pick<LockContender, 'kind' | 'client'> {
  readonly step: 'asked' | 'holding' | 'waiting' | 'released';
}

/** One index of one member's log. */
export interface LogCell {
  readonly index: number;
  /** 0 = this member has no entry there. */
  readonly term: number;
  /** The entry's state at this member; undefined if it has no entry there. */
  readonly fill: Fill | undefined;
  /** The store revision that the entry created, once this member has applied it; 0 = it changed no key. */
  readonly revision: number;
  readonly kind: EntryKind;
  /** '' for entries without a key, and where the text is not known (yet). */
  readonly key: string;
  readonly value: string;
  /** Call that caused it; 0 = none. */
  readonly call: number;
  readonly lock?: LockEntry | undefined;
  /** Term of the committed entry that conflicts with this one; 0 = none. Raft §5.3. */
  readonly replacedBy: number;
  /** The entry can never be committed, or it was committed and has been replaced after a wipe. */
  readonly isDoomed: boolean;
  /** Every running member has applied the entry. */
  readonly isSettled: boolean;
  /** Whether a snapshot has replaced the entry; 'last' marks the snapshot's own index. Raft §7. */
  readonly compacted: 'no' | 'yes' | 'last';
  /** Index of this member's snapshot; 0 = nothing is compacted. */
  readonly snapshot: number;
}

export interface LogRow {
  /** Ordinal. */
  readonly member: number;
  readonly name: string;
  readonly health: Health;
  /** Why it is down, unless it has crashed. */
  readonly stopLabel?: string | undefined;
  readonly role: Role;
  readonly term: number;
  /** Undefined while the member is down: the commit index is volatile state. Raft Figure 2. */
  readonly commitIndex: number | undefined;
  /** Index of its last entry. */
  readonly lastIndex: number;
  readonly leaderMark: LeaderMarkStyle;
  readonly membership: MembershipStatus;
  readonly catchingUp: 'snapshot' | 'log' | undefined;
  readonly discarded: DiscardedEntries | undefined;
  /** One per column, ascending. */
  readonly cells: readonly LogCell[];
}

/** The rows of one island. */
export interface LogGroup {
  /** Label of the island; '' while the cluster is not partitioned. */
  readonly label: string;
  readonly hasQuorum: boolean;
  readonly rows: readonly LogRow[];
}

/** A range of entries with the same term, for the overview. */
export interface TermRun {
  readonly term: number;
  readonly from: number;
  /** Inclusive. */
  readonly to: number;
}

export interface LogGrid {
  /** Indexes of the first and last of the consecutive columns. */
  readonly first: number;
  readonly last: number;
  /** The highest commit index that any member has known. */
  readonly highestCommitIndex: number;
  /** Number of entries after the last column. */
  readonly entriesAfter: number;
  /** One group per island; a single group while the cluster is not partitioned. */
  readonly groups: readonly LogGroup[];
  /** Messages still pass in one direction between two islands. */
  readonly isPartlySplit: boolean;
}

export interface LogWindow {
  /** At least 1. */
  readonly columns: number;
  /** The last column if the user has scrolled; undefined = follow the commit index. */
  readonly last: number | undefined;
}

/**
 * The state of a member's entry at `index`; undefined if it has none. A stopped member has only its disk, and learns again what is
 * committed after a restart.
 */
export function fillAt(member: MemberFrame, index: number): Fill | undefined {
  if (index < member.firstIndex) return undefined; // compacted
  if (logTerm(member.log, index) === 0) return undefined;
  if (member.health !== 'up') return index <= member.durableIndex ? 'disk' : undefined;
  if (index <= member.appliedIndex) return 'applied';
  // The others can commit an entry while this member's fsync is still running.
  if (index > member.durableIndex) return 'memory';
  return index <= member.commitIndex ? 'committed' : 'disk';
}

/** Solid for the leader with the highest term, hollow for any other member that considers itself leader. */
export function leaderMarkOf(frame: Frame, member: MemberFrame): LeaderMarkStyle {
  if (!actsAsLeader(member)) return 'none';
  return member.former !== undefined || highestTermLeader(frame)?.term === member.term ? 'current' : 'stale';
}

/** Highest index that any member holds. */
export function newestIndex(frame: Frame): number {
  let newest = 0;
  for (const member of frame.members) if (isPresent(member)) newest = Math.max(newest, logEnd(member.log));
  return newest;
}

/**
 * The first and last column. Unless the user has scrolled, the last one is the latest entry, but the highest commit index always
 * stays visible.
 */
export function logWindow(frame: Frame, window: LogWindow): { readonly first: number; readonly last: number } {
  const columns = Math.max(1, window.columns);
  const end = Math.max(newestIndex(frame), frame.highestCommitIndex, columns);
  const defaultLast = Math.min(end, Math.max(columns, frame.highestCommitIndex + Math.max(1, columns - 2)));
  // A leader's nextIndex may point at the index after the newest entry.
  const last =
    window.last === undefined ? defaultLast : Math.max(columns, Math.min(Math.max(end, newestIndex(frame) + 1), window.last));
  return { first: last - columns + 1, last };
}

/** The grid for a window of columns. @param clearedAt see `isLatest` */
export function logGrid(frame: Frame, window: LogWindow, clearedAt = 0): LogGrid {
  const { first, last } = logWindow(frame, window);
  const newest = newestIndex(frame);
  const indexes = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  const running = frame.members.filter((member) => isPresent(member) && member.health === 'up');
  const settled = Math.min(...running.map(({ appliedIndex }) => appliedIndex));

  const row = (member: MemberFrame): LogRow => ({
    member: member.ordinal,
    name: member.name,
    health: member.health,
    stopLabel: stopLabelOf(member)?.type,
    role: member.role,
    term: member.term,
    commitIndex: member.health === 'up' ? member.commitIndex : undefined,
    lastIndex: logEnd(member.log),
    leaderMark: leaderMarkOf(frame, member),
    membership: membershipStatusOf(member),
    catchingUp: catchUp(frame, member),
    discarded: discardedEntries(frame, member, clearedAt),
    cells: indexes.map((index) => cellAt(frame, member, index, settled)),
  });

  return {
    first,
    last,
    highestCommitIndex: frame.highestCommitIndex,
    entriesAfter: Math.max(0, newest - last),
    isPartlySplit: isPartlySplit(frame),
    groups: groupMembers(frame).map(({ members, ...group }) => ({ ...group, rows: members.map(row) })),
  };
}

/** Splits the longest log into runs of equal terms, from its end. Beyond `maxRuns`, the oldest runs are merged. */
export function termRuns(frame: Frame, maxRuns = 200): readonly TermRun[] {
  let log: Chunks<number> | undefined;
  for (const member of frame.members) if (log === undefined || member.log.end > log.end) log = member.log;
  if (log === undefined) return [];
  const runs: TermRun[] = [];
  let to = logEnd(log);
  while (to >= 1) {
    const term = logTerm(log, to);
    let from = to;
    if (runs.length === maxRuns - 1) from = 1;
    else {
      // Terms never decrease along a log, so binary search finds the start of a run.
      let low = 1;
      while (low < from) {
        const middle = (low + from) >> 1;
        if (logTerm(log, middle) >= term) from = middle;
        else low = middle + 1;
      }
    }
    if (term !== 0) runs.push({ term, from, to });
    to = from - 1;
  }
  return runs.reverse();
}

function cellAt(frame: Frame, member: MemberFrame, index: number, settled: number): LogCell {
  const fill = fillAt(member, index);
  const term = fill === undefined ? 0 : logTerm(member.log, index);
  const text = term === 0 ? undefined : entryTextOn(textsOn(frame, member), term, index, member.ordinal);
  const fate = term === 0 ? undefined : fateOn(frame, member, index);
  const isCurrent = member.former === undefined;
  const isApplied = index <= (member.health === 'up' ? member.appliedIndex : frame.highestCommitIndex);
  return {
    index,
    term,
    fill,
    revision: fill === 'applied' ? (tablesOn(frame, member).revisionAt.get(index) ?? 0) : 0,
    kind: text?.kind ?? 'other',
    key: text?.key ?? '',
    value: text?.value ?? '',
    call: text?.call ?? 0,
    lock: text && lockEntryOf(frame, text, isCurrent && isApplied && fate === 'committed'),
    replacedBy: isCurrent && term !== 0 && fate !== 'committed' ? committedTerm(frame, index) : 0,
    isDoomed: fate === 'doomed',
    isSettled: fill === 'applied' && index <= settled,
    compacted: !isCompacted(member, index) ? 'no' : index === member.firstIndex - 1 ? 'last' : 'yes',
    snapshot: member.firstIndex - 1,
  };
}

/** A cache: the effect of an applied entry never changes, and computing it reads every key. */
const lockOutcomes = new WeakMap<EntryText, LockEntry['step']>();

/** Describes an entry of a `lock` or `elect` command. Returns undefined for the entries of other commands. */
export function lockEntryOf(frame: Frame, entry: EntryText, isApplied: boolean): LockEntry | undefined {
  const session = frame.lockSessions?.find(({ calls }) => calls.includes(entry.call));
  if (session === undefined || (entry.kind !== 'txn' && entry.kind !== 'delete')) return undefined;
  const { kind, client, calls } = session;
  if (entry.call !== calls[0]) return { kind, client, step: 'released' };
  if (isApplied && !lockOutcomes.has(entry)) {
    const state = lockStatusOf(frame, session, entry.index)?.state;
    if (state === 'holding' || state === 'waiting') lockOutcomes.set(entry, state);
  }
  return { kind, client, step: (isApplied && lockOutcomes.get(entry)) || 'asked' };
}

/** Whether a snapshot has replaced this entry in the member's log. */
export function isCompacted(member: MemberFrame, index: number): boolean {
  return index >= 1 && index < member.firstIndex;
}

export function isPartlySplit(frame: Frame): boolean {
  const sends = (from: Island, to: Island): boolean => from.members.some((a) => to.members.some((b) => !isCut(frame, a, b)));
  return frame.islands.some((from) => frame.islands.some((to) => from !== to && sends(from, to)));
}

interface MemberGroup extends Omit<LogGroup, 'rows'> {
  readonly members: readonly MemberFrame[];
}

/** Groups members by island. A stopped member goes with the island to which it has the most intact links. */
export function groupMembers(frame: Frame): readonly MemberGroup[] {
  const members = frame.members.filter(isPresent);
  if (frame.islands.length < 2) return [{ label: '', hasQuorum: frame.islands[0]?.hasQuorum ?? false, members }];
  const islandLabelOf = (member: MemberFrame): string => {
    const own = islandOf(frame, member.ordinal);
    if (own !== undefined) return own.label;
    const linkCountTo = (island: Island): number => island.members.filter((other) => isLinked(frame, member.ordinal, other)).length;
    const linked = frame.islands.filter((island) => linkCountTo(island) > 0);
    const near = linked.sort((a, b) => linkCountTo(b) - linkCountTo(a))[0];
    return near?.label ?? '';
  };
  const groups: MemberGroup[] = frame.islands.map(({ label, hasQuorum }) => ({
    label,
    hasQuorum,
    members: members.filter((member) => islandLabelOf(member) === label),
  }));
  const alone = members.filter((member) => islandLabelOf(member) === '');
  return alone.length === 0 ? groups : [...groups, { label: '', hasQuorum: false, members: alone }];
}
