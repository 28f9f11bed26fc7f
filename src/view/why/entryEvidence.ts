/**
 * Chooses the summary and the evidence for an entry that is committed, waits or is lost. Each function takes the entry's events.
 * The summaries state Raft's rules, so a run with an unsafe switch gets none.
 */

import type { CausalEvent, Configuration, EventOf, LogPosition } from '../../sim/index.ts';
import { holds } from '../facts/fate.ts';
import { leadersAmong } from '../facts/leader.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { type QuorumTally, tallyOf } from '../frame/quorum.ts';
import { faultBehind, repairOf } from './causes.ts';
import { type ClusterState, followsRaft, votersOf, type WhyContext, winOf } from './clusterState.ts';
import { type EventRow, eventEvidence, type ReplicaRow, rowOf, type ShortAnswer } from './evidence.ts';
import { absenceOf, countAmong, requestFaults } from './obstacles.ts';
import type { Reason } from './reasons.ts';

/** @param response the answer to the client, if the question is about the request */
export function summarizeCommit(
  context: WhyContext,
  { term, index }: LogPosition,
  events: readonly CausalEvent[],
  response?: CausalEvent,
): ShortAnswer {
  const { log } = context;
  const commit = events.find((event) => event.kind === 'commit');
  if (!commit?.isLeader || !followsRaft(context)) return {};
  const holders = commit.progress.filter(({ matchIndex }) => matchIndex >= commit.index).map(({ member }) => member);
  const stored = tallyOf(commit.config, holders);
  if (!stored.isMet) return {};
  const synced = events.findLast(
    (event) => event.kind === 'fsync' && event.at <= commit.at && stored.members.includes(event.member),
  );
  const by = { term: commit.term, index: commit.index };
  const isOlder = term < by.term;
  const summary: Reason = isOlder
    ? { type: 'committedWithLater', term, index, by }
    : { type: 'majorityStored', stored, isLasting: keepsDisks(context) };
  const committed = isOlder ? by : { term, index };
  const evidence = eventEvidence([
    appendRow(events, { term, index }),
    isOlder ? rowOf(log, winOf(context, by.term, commit.member)) : undefined,
    synced && { at: synced.at, reason: { type: 'onDisks', stored } },
    {
      at: commit.at,
      reason: { type: 'leaderCommitted', leader: commit.member, index: committed.index },
      entry: { ...committed, isCommitted: true },
    },
    rowOf(log, response),
  ]);
  return { summary: [summary], evidence };
}

export function summarizeWait(cluster: ClusterState, { term, index }: LogPosition, [append]: readonly CausalEvent[]): ShortAnswer {
  const { frame } = cluster.model;
  const holders = frame.members.filter((member) => holds(member, { term, index }));
  const leader = cluster.members.get(leadersAmong(holders)[0]?.ordinal ?? 0);
  const appender = holders.find(({ ordinal }) => append?.kind === 'append' && ordinal === append.member);
  const sender = leader ?? cluster.members.get(appender?.ordinal ?? 0);
  if (sender === undefined) return {};

  function stateOf(member: number): ReplicaRow['state'] {
    const holder = holders.find(({ ordinal }) => ordinal === member);
    if (holder === undefined) return 'missing';
    if (holder.durableIndex < index) return 'inMemory';
    return leader?.progress.some((peer) => peer.member === member && peer.matchIndex < index) ? 'unacknowledged' : 'stored';
  }
  const rows = votersOf(sender.config, sender.member).map((member): ReplicaRow => {
    const state = stateOf(member);
    if (state === 'stored') return { member, state, obstacle: undefined };
    const fault = requestFaults(cluster, 'MsgApp', sender.member, [member])?.reasons.findLast(
      (each) => each.type === 'faultInEffect',
    );
    return { member, state, obstacle: absenceOf(cluster, member, sender.member) ?? fault?.action };
  });
  const onDisk = holders.filter(({ durableIndex }) => durableIndex >= index);
  const stored = countAmong(sender, onDisk);
  const isShort = !stored.isMet && rows.length > 1 && frame.unsafe.length === 0;
  return { summary: isShort ? [{ type: 'lacksMajority', stored }] : undefined, evidence: { type: 'replicas', index, rows } };
}

export function summarizeLoss(
  context: WhyContext,
  cluster: ClusterState,
  entry: LogPosition,
  events: readonly CausalEvent[],
): ShortAnswer {
  const truncations = events.filter((event) => event.kind === 'truncate');
  const truncation = truncations.at(-1);
  const laterCommit = firstCommitAfter(cluster, entry.term);
  const overwriter = truncation && context.log.stateAt(truncation.member, truncation.at + 1);
  const lastWin = overwriter && winOf(context, overwriter.term);
  const committerWin = laterCommit && winOf(context, laterCommit.term);
  const win = committerWin && committerWin.at <= (lastWin?.at ?? committerWin.at) ? committerWin : lastWin;
  if (win === undefined || !followsRaft(context) || !keepsDisks(context)) return {};

  const { holders, majority } = replicationOf(events, win.config);
  const members = truncations.filter(({ leader }) => leader === truncation?.leader).map(({ member }) => member);
  const overwrite: EventRow | undefined = truncation && {
    at: truncation.at,
    reason: { type: 'overwritten', members: [...new Set(members)].sort(), index: entry.index, leader: truncation.leader },
  };
  const evidence = eventEvidence([
    appendRow(events, entry, majority ? undefined : holders),
    majority && { at: majority.at, reason: { type: 'onDisks', stored: majority.stored } },
    winRow(context, win, laterCommit, truncations[0]?.at),
    lastWin && lastWin.at > win.at ? winRow(context, lastWin) : undefined,
    overwrite,
    faultBehind(context, win),
    truncation && repairOf(context, members, win.at, truncation.at),
  ]);
  const summary: Reason = {
    type: 'neverCommitted',
    wasOnMajority: majority !== undefined,
    isOverwritten: truncation !== undefined,
  };
  return { summary: [summary], evidence };
}

export function keepsDisks({ source, time }: WhyContext): boolean {
  return !source.history.run.kernel.journal.some(
    ({ at, action }) => at < time && ['wipe', 'forceNewCluster'].includes(action.type),
  );
}

/** Undefined for an entry that was on the disks when the run began. */
function appendRow(
  [append]: readonly CausalEvent[],
  { term, index }: LogPosition,
  holders?: readonly number[],
): EventRow | undefined {
  if (append?.kind !== 'append' || !append.isLeader) return undefined;
  const reason: Reason = { type: 'leaderAppended', leader: append.member, index, holders };
  return { at: append.at, reason, entry: { term, index, isCommitted: false } };
}

/** The first committed entry of a later term. Its leader was elected without the uncommitted entries of this term. */
function firstCommitAfter({ model: { frame } }: ClusterState, term: number): LogPosition | undefined {
  let index = logEnd(frame.committed);
  if (logTerm(frame.committed, index) <= term) return undefined;
  while (logTerm(frame.committed, index - 1) > term) index--;
  return { term: logTerm(frame.committed, index), index };
}

/** The row stands at the commit if the winner made it in the same term, and before the first deletion that its win led to. */
function winRow({ log, time }: WhyContext, win: EventOf<'role'>, entry?: LogPosition, deletedAt = time): EventRow {
  const { term } = win.after;
  const commit = entry && log.eventsOfEntry(entry.term, entry.index, time).find((event) => event.kind === 'commit');
  const reason = { type: 'wonWithout', leader: win.member, term, committed: undefined } as const;
  if (entry?.term !== term || commit?.term !== term || commit.at >= deletedAt) return { at: win.at, reason };
  return { at: commit.at, reason: { ...reason, committed: entry.index }, entry: { ...entry, isCommitted: true } };
}

interface Replication {
  /** Every member that has ever stored the entry. */
  readonly holders: readonly number[];
  /** When a majority first had it at the same time. */
  readonly majority: { readonly at: number; readonly stored: QuorumTally } | undefined;
}

function replicationOf(events: readonly CausalEvent[], config: Configuration): Replication {
  const isHeld = new Map<number, boolean>();
  let majority: Replication['majority'];
  for (const event of events) {
    const isOnDiskAtBoot = event.kind === 'append' && event.at === 0;
    if (event.kind === 'fsync' || isOnDiskAtBoot) isHeld.set(event.member, true);
    else if (event.kind === 'truncate' && isHeld.has(event.member)) isHeld.set(event.member, false);
    const stored = tallyOf(
      config,
      [...isHeld.keys()].filter((member) => isHeld.get(member)),
    );
    if (stored.isMet) majority ??= { at: event.at, stored };
  }
  return { holders: [...isHeld.keys()].sort(), majority };
}
