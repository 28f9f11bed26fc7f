/** Explains why an entry is committed, is not committed yet, or was overwritten. Raft §5.3, §5.4.2. */

import type { CausalEvent, EventLog, EventOf, LogPosition, MemberRaftState } from '../../sim/index.ts';
import { guarantees } from '../availability/index.ts';
import { fateByCommittedLog } from '../facts/fate.ts';
import { leadersAmong } from '../facts/leader.ts';
import { entryText } from '../frame/entryTexts.ts';
import { writeLabel } from '../frame/keyChanges.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { tallyOf } from '../frame/quorum.ts';
import { type ClusterState, clusterStateAt, type StatusReasons, termAt, type WhyContext } from './clusterState.ts';
import { summarizeCommit, summarizeLoss, summarizeWait } from './entryEvidence.ts';
import { reasonOf } from './eventReasons.ts';
import { inactivity, missingQuorum, peersOf, withSlowDisk } from './obstacles.ts';
import type { Reason, ReasonOf } from './reasons.ts';
import type { EntryOutcome, PartialAnswer } from './subject.ts';

/** Undefined if no member has appended the entry yet. */
export function explainEntry(context: WhyContext, entry: LogPosition): PartialAnswer | undefined {
  const { source, log, time } = context;
  const events = log.eventsOfEntry(entry.term, entry.index, time);
  if (events.length === 0) return undefined;
  const cluster = clusterStateAt(source, time);
  const text = entryText(cluster.model.frame.texts, entry.term, entry.index);
  const questionOf = (state: EntryOutcome) =>
    ({ type: 'entry', state, index: entry.index, write: text && writeLabel(text) }) as const;
  const commit = firstCommit(events);
  if (commit !== undefined) {
    const by = { term: commit.term, index: commit.index };
    const indirect: Reason[] = commit.index > entry.index && commit.isLeader ? [{ type: 'committedWithLater', ...entry, by }] : [];
    const reasons = [reasonOf(log, commit), ...indirect];
    return { question: questionOf('committed'), reasons, cause: commit.cause, ...summarizeCommit(context, entry, events) };
  }
  const { isOverwritten, ...status } = uncommittedStatus(log, cluster, entry, events);
  if (!isOverwritten && !superseded(cluster, entry)?.isFinal)
    return { question: questionOf('uncommitted'), ...status, ...summarizeWait(cluster, entry, events) };
  return {
    question: questionOf(isOverwritten ? 'overwritten' : 'superseded'),
    ...status,
    ...summarizeLoss(context, cluster, entry, events),
  };
}

export function firstCommit(events: readonly CausalEvent[]): EventOf<'commit'> | undefined {
  return events.find((event) => event.kind === 'commit');
}

/** @param events those of the entry, before the cluster's time */
export function uncommittedStatus(
  log: EventLog,
  cluster: ClusterState,
  { term, index }: LogPosition,
  events: readonly CausalEvent[],
): StatusReasons & { readonly isOverwritten: boolean } {
  const appended = events[0] ?? null;
  const leaders = leadersAmong(cluster.model.frame.members).flatMap((leader) =>
    leader.term >= term ? (cluster.members.get(leader.ordinal) ?? []) : [],
  );
  const holder = leaders.find(({ member }) => termAt(cluster, member, index) === term);
  const [top] = leaders;
  const truncation = events.findLast((event) => event.kind === 'truncate');
  if (truncation !== undefined && (holder === undefined || holder !== top))
    return { reasons: [reasonOf(log, truncation)], cause: truncation.cause, isOverwritten: true };

  const obstacle = holder && missingQuorum(cluster, holder);
  const status = (...reasons: Reason[]) => ({
    reasons: [...reasons, ...(obstacle?.reasons ?? [])],
    cause: (holder === undefined ? lostLeadership(log, cluster, appended) : obstacle?.cause) ?? appended,
    isOverwritten: false,
  });
  const replaced = superseded(cluster, { term, index });
  if (replaced !== undefined) return status(replaced);
  if (top === undefined) return status({ type: 'noLeaderForEntry', index, term });
  if (top !== holder) return status({ type: 'notOnLeader', leader: top.member, leaderTerm: top.term, index, term });
  const firstTerm = termAt(cluster, top.member, top.commit + 1);
  if (!guarantees(cluster.model, 'olderEntries') && firstTerm < top.term)
    return status({ type: 'commitStuck', leader: top.member, leaderTerm: top.term, index: top.commit + 1, term: firstTerm });
  const missing = top.progress.filter((peer) => peer.matchIndex < index).map((peer) => peer.member);
  if (top.term === term) {
    const losses = obstacle === undefined && appended !== null ? lostMessages(log, cluster, top, index, appended.at) : [];
    const waiting = status(awaitsAcks(top, index), ...losses.map((loss) => reasonOf(log, loss)));
    return withSlowDisk(cluster, missing, { ...waiting, cause: losses[0] ?? waiting.cause });
  }
  let ownIndex = index;
  while (ownIndex <= top.lastIndex && termAt(cluster, top.member, ownIndex) < top.term) ownIndex++;
  const older: Reason = { type: 'olderTerm', leader: top.member, leaderTerm: top.term, index, term, ownIndex };
  return obstacle === undefined && ownIndex <= top.lastIndex ? status(older, awaitsAcks(top, ownIndex)) : status(older);
}

/** For each reachable follower that the leader waits for, the latest lost AppendEntries with the entry, or ack of it. */
function lostMessages(
  log: EventLog,
  cluster: ClusterState,
  leader: MemberRaftState,
  index: number,
  since: number,
): EventOf<'loss'>[] {
  const latest = new Map<number, EventOf<'loss'>>();
  // Older losses explain nothing, because the leader retries after each heartbeat.
  const from = Math.max(since, cluster.time - cluster.model.frame.timing.electionTimeout);
  for (const event of log.between(from, cluster.time)) {
    if (event.kind !== 'loss') continue;
    const sent = log.get(event.sent);
    if (sent?.kind !== 'message' || sent.message.term !== leader.term) continue;
    const { message } = sent;
    if (message.type === 'MsgApp' && message.entries.some((entry) => entry.index === index)) latest.set(event.to, event);
    if (message.type === 'MsgAppResp' && !message.reject && message.index >= index) latest.set(event.from, event);
  }
  return peersOf(cluster, leader.member)
    .filter(({ ordinal }) => leader.progress.some((peer) => peer.member === ordinal && peer.matchIndex < index))
    .flatMap(({ ordinal }) => latest.get(ordinal) ?? []);
}

/** The cause of the former leader's missing quorum, or else its latest role change after the append. */
function lostLeadership(log: EventLog, cluster: ClusterState, appended: CausalEvent | null): StatusReasons['cause'] | undefined {
  if (appended?.kind !== 'append') return undefined;
  const state = cluster.members.get(appended.member);
  const obstacle = state === undefined ? inactivity(cluster, appended.member) : missingQuorum(cluster, state, 'MsgApp');
  if (obstacle?.cause) return obstacle.cause;
  const change = log.lastRoleChange(appended.member, cluster.time, 'any');
  return change !== undefined && change.at > appended.at ? change : undefined;
}

/** A reason if the committed log rules this entry out, or would without an unsafe switch. */
export function superseded({ model }: ClusterState, { term, index }: LogPosition): ReasonOf<'superseded'> | undefined {
  const { committed } = model.frame;
  if (fateByCommittedLog({ committed, unsafe: [] }, { term, index }) !== 'doomed') return undefined;
  const byIndex = Math.min(index, logEnd(committed));
  const byTerm = logTerm(committed, byIndex);
  return { type: 'superseded', index, term, byIndex, byTerm, isOfCall: false, isFinal: guarantees(model, 'safety') };
}

function awaitsAcks({ member, progress, config }: MemberRaftState, index: number): Reason {
  const holders = progress.filter((peer) => peer.matchIndex >= index).map((peer) => peer.member);
  return { type: 'awaitsAcks', leader: member, index, stored: tallyOf(config, holders) };
}
