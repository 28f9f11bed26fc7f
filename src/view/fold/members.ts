/** Folds the rows that change a member's state or the cluster's configuration. */
import { chunkAt, chunkDrop, chunkPush, chunkTruncate, cloneChunks, createChunks } from '../../base/index.ts';
import {
  AppendRow,
  BootRow,
  ConfigRow,
  isFailedStart,
  MAX_MEMBERS,
  ProgressRow,
  REFUSAL_CODE,
  RefusalRow,
  ROW_KIND,
  RoleRow,
  type Row,
  SnapshotRow,
  StopRow,
  TallyRow,
  TimerRow,
} from '../../sim/index.ts';
import type { ConfigFrame, MemberFrame, PeerProgress, PeerProgressState, Role, Vote } from '../frame/frame.ts';
import { extendCommitted, logEnd, logTerm } from '../frame/lookup.ts';
import { isInFaultySync } from '../frame/machineSelectors.ts';
import type { Refusal } from '../frame/missingVotes.ts';
import { linkCalls } from './calls.ts';
import { foldInternalWrites } from './internalWrites.ts';
import { withRepair } from './logRepair.ts';
import { foldLossByElection, foldLossByWipe } from './lostEntries.ts';
import { emptyLog, type Fold, type FoldContext, type FoldedMember, isFormer, textsOf } from './state.ts';

export function foldMember(fold: Fold, member: FoldedMember, row: Row, context: FoldContext): void {
  ROW_EFFECTS[row.kind]?.(fold, member, row, context);
  // A crash in the instant of a start has its stop row before the rows of the boot, so it is applied again after each of them.
  if (member.startedAt === undefined && member.health !== 'threw' && row.kind !== ROW_KIND.wipe && !isReadBack(row)) {
    stopMember(fold, member, member.since, 'stopped');
    if (member.isWiped) wipeMember(member);
  }
}

const ROW_EFFECTS: Readonly<Partial<Record<number, typeof foldMember>>> = {
  [ROW_KIND.wipe](fold, member, row) {
    member.wipedIndex = Math.max(member.wipedIndex ?? 0, logEnd(member.log));
    wipeMember(member);
    foldLossByWipe(fold, row.time);
  },
  [ROW_KIND.boot](fold, member, row) {
    member.generation = BootRow.generation(row);
    if (BootRow.isForced(row)) beginNewCluster(fold, row);
    member.health = 'up';
    member.role = 'follower';
    member.refusals = [];
    member.termIncreasedAt = undefined;
    member.lostVotes = undefined;
    member.unsentRefusals = undefined;
    member.elected = undefined;
    member.log = emptyLog();
    member.commitIndex = BootRow.commitIndex(row);
    if (isCurrent(fold, member)) fold.highestCommitIndex = Math.max(fold.highestCommitIndex, member.commitIndex);
    member.appliedIndex = 0;
    member.durableIndex = 0;
    member.firstIndex = 1;
    member.hasStarted = true;
    member.isAdded = false;
    member.isReAdded = false;
    member.wasJoining = BootRow.isJoining(row);
    clearLeader(fold, row.a);
    fold.count = Math.max(fold.count, row.a);
    member.since = row.time;
    member.changedAt = row.time;
    fold.topology++;
  },
  [ROW_KIND.stop](fold, member, row) {
    member.ending = StopRow.reason(row);
    if (member.role === 'leader') fold.leadershipChangedAt = row.time;
    member.termAgeAtStop = termAgeAtStop(fold, member, row);
    if (row.index > 0) member.durableIndex = Math.min(member.durableIndex, row.index - 1);
    // The process has exited before it booted.
    if (isFailedStart(member.ending) || (member.ending === 'removed' && member.health !== 'up')) member.startedAt = undefined;
    stopMember(fold, member, row.time, member.ending === 'threw' ? 'threw' : 'stopped');
    if (isFailedStart(member.ending)) wipeMember(member);
  },
  [ROW_KIND.role]: foldRole,
  [ROW_KIND.timer](_, member, row) {
    member.timerAt = TimerRow.remaining(row) === 0 ? 0 : row.time + TimerRow.remaining(row);
    member.timerFrom = member.timerAt === 0 ? 0 : member.timerAt - TimerRow.duration(row);
    member.timeoutTicks = TimerRow.timeoutTicks(row);
  },
  [ROW_KIND.append](fold, member, row, context) {
    // Two boots in one instant have their rows interleaved, so each entry is reported twice.
    if (row.index >= member.log.start && row.index < member.log.end) chunkTruncate(member.log, row.index);
    for (let i = 0; i < AppendRow.count(row); i++) chunkPush(member.log, row.term);
    // A new leader appends its pending proposals before its role row is emitted, so a candidate counts as well.
    if (!AppendRow.isFromDisk(row) && member.role !== 'follower')
      linkCalls(fold, row, textsOf(context, member.generation, row.time));
    else if (isCurrent(fold, member)) extendCommitted(fold.committed, member.log, member.commitIndex); // read back from its disk
  },
  [ROW_KIND.truncate](_, member, row) {
    member.highestRemovedIndex = Math.max(member.highestRemovedIndex ?? 0, logEnd(member.log));
    if (row.index <= (member.lost?.from ?? 0)) member.lost = undefined;
    member.truncation = { at: row.time, index: row.index, term: chunkAt(member.log, row.index) ?? 0 };
    noteDiscarded(member, row.index, row.time);
    chunkTruncate(member.log, row.index);
    member.durableIndex = Math.min(member.durableIndex, row.index - 1);
  },
  [ROW_KIND.durable](_, member, row) {
    member.durableIndex = row.index;
  },
  [ROW_KIND.commit](fold, member, row, context) {
    member.commitIndex = row.index;
    if (!isCurrent(fold, member)) return;
    extendCommitted(fold.committed, member.log, row.index);
    foldInternalWrites(fold, row, textsOf(context, member.generation, row.time));
    fold.highestCommitIndex = Math.max(fold.highestCommitIndex, row.index);
  },
  [ROW_KIND.apply](_, member, row) {
    member.appliedIndex = row.index;
  },
  [ROW_KIND.progress](_, member, row) {
    const progress = {
      match: row.index,
      next: ProgressRow.nextIndex(row),
      state: PROGRESS_STATES[ProgressRow.stateCode(row)] ?? 'probe',
    };
    member.progress[row.b - 1] = withRepair(progress, member.progress[row.b - 1], row.time);
  },
  [ROW_KIND.snapshot](fold, member, row) {
    member.highestRemovedIndex = Math.max(member.highestRemovedIndex ?? 0, logEnd(member.log));
    if (isCurrent(fold, member) && !isReadBack(row)) noteDiscarded(member, firstConflict(fold, member), row.time);
    member.log = createChunks<number>(row.index);
    chunkPush(member.log, row.term); // the term of the snapshot's last entry is known
    member.firstIndex = row.index + 1;
    if (isReadBack(row)) return;
    member.snapshotsInstalled++;
    member.lost = undefined;
  },
  [ROW_KIND.compact](fold, member, row) {
    // Entries that are committed and compacted in one step have this row before their commit row.
    if (isCurrent(fold, member)) extendCommitted(fold.committed, member.log, row.index);
    member.firstIndex = row.index + 1;
    chunkDrop(member.log, row.index);
  },
  [ROW_KIND.config](fold, member, row) {
    member.config = configOf(row);
    member.configAt = row.time;
    if (isCurrent(fold, member) && member.config !== undefined) foldConfig(fold, member.config, member);
  },
  [ROW_KIND.tally](_, member, row) {
    member.votes[row.b - 1] = TallyRow.isGranted(row) ? 'granted' : 'refused';
  },
};

/** The commits of a member of a replaced cluster, or of one with lost entries, are no part of the frame's committed log. */
function isCurrent({ newCluster }: Fold, { generation, lost }: FoldedMember): boolean {
  return generation === (newCluster?.generation ?? 0) && lost === undefined;
}

/** The most entries of one discard that are remembered. */
const MAX_DISCARDED = 8;

/** Call it before the entries from `first` on are removed. */
function noteDiscarded(member: FoldedMember, first: number, at: number): void {
  const last = logEnd(member.log);
  if (first > last) return;
  const entries: { term: number; index: number }[] = [];
  for (let index = Math.max(first, last - MAX_DISCARDED + 1); index <= last; index++)
    entries.push({ term: logTerm(member.log, index), index });
  member.discarded = { at, count: last - first + 1, entries };
}

/** The first index at which the member's entry is not the committed one, or else the index after its log. */
function firstConflict({ committed }: Fold, { log, commitIndex }: FoldedMember): number {
  let index = commitIndex + 1;
  while (index <= logEnd(log) && logTerm(log, index) === logTerm(committed, index)) index++;
  return index;
}

function termAgeAtStop({ faults }: Fold, { termIncreasedAt, since }: FoldedMember, row: Row): number | undefined {
  const sync = faults.syncs?.[row.a];
  const until = sync !== undefined && sync.since >= since ? sync.since : row.time;
  return termIncreasedAt === undefined ? undefined : until - termIncreasedAt;
}

function wipeMember(member: FoldedMember): void {
  Object.assign(member, { isWiped: true, wasWiped: true, log: emptyLog(), term: 0, vote: 0, durableIndex: 0, firstIndex: 1 });
  member.lost = undefined;
}

/** From here on, the configuration, the committed log and the last leader are those of the new cluster. */
function beginNewCluster(fold: Fold, row: Row): void {
  const { a: member, index } = row;
  fold.newCluster = { generation: BootRow.generation(row), member, index, lost: Math.max(0, fold.highestCommitIndex - index) };
  const { log = fold.committed } = fold.members[member - 1] ?? {};
  // A member of a cluster that was replaced earlier may have committed other entries than the latest cluster.
  let shared = 1;
  while (shared <= index && [0, logTerm(fold.committed, shared)].includes(logTerm(log, shared))) shared++;
  chunkTruncate(fold.committed, Math.min(fold.committed.end, shared));
  fold.highestCommitIndex = index;
  fold.config = { ...fold.config, index: 0 };
  fold.led = { term: 0, member: 0 };
  fold.internalWrites = fold.internalWrites.filter(({ entry }) => entry.index <= index);
  fold.losses = [];
  for (const other of fold.members) Object.assign(other, { version: other.version + 1, wipedIndex: 0, lost: undefined });
}

/** Whether the row restores the log from disk at boot. A `durable` row follows these. */
function isReadBack(row: Row): boolean {
  return row.kind === ROW_KIND.append
    ? AppendRow.isFromDisk(row)
    : row.kind === ROW_KIND.snapshot && !SnapshotRow.isFromLeader(row);
}

/** The state of a process that has ended, without its log: everything that it held only in memory is gone. */
export function stoppedState(time: number): Partial<FoldedMember & MemberFrame> {
  return {
    role: 'follower',
    leader: 0,
    commitIndex: 0,
    appliedIndex: 0,
    timerFrom: 0,
    timerAt: 0,
    votes: [],
    refusals: [],
    progress: [],
    heardAt: [],
    since: time,
    changedAt: time,
  };
}

function stopMember(fold: Fold, member: FoldedMember, time: number, health: 'stopped' | 'threw'): void {
  Object.assign(member, stoppedState(time), { health });
  chunkTruncate(member.log, Math.max(member.log.start, member.durableIndex + 1));
  fold.topology++;
}

function foldRole(fold: Fold, member: FoldedMember, row: Row): void {
  const role = ROLES[RoleRow.code(row)] ?? 'follower';
  const leader = RoleRow.leader(row);
  const isNew = role !== member.role || row.term !== member.term;
  const wasLeader = member.role === 'leader';
  // Earlier refusals are obsolete once it leads, or has lost the leader that it found in the meantime.
  if (leader === row.a || (leader === 0 && member.leader !== 0)) member.refusals = [];
  // When it follows a newer term, only the refusals caused by its stale term remain relevant.
  if (role === 'follower' && row.term > member.term)
    member.refusals = member.refusals.filter((refusal) => refusal.type === 'laterTerm');
  if (isNew || leader !== member.leader) member.changedAt = row.time;
  if (row.term > member.term && row.time > member.since) member.termIncreasedAt = row.time;
  if (wasLeader && role === 'follower' && row.term > member.term) member.deposedAt = row.time;
  member.role = role;
  member.term = row.term;
  member.vote = RoleRow.vote(row);
  member.leader = leader;
  if (!isNew) return;
  const isTimerOver = member.timerAt > 0 && member.timerAt <= row.time;
  // A candidate may instead have won its pre-vote, or been told to take over.
  member.hasTimedOut = role === 'preCandidate' || isTimerOver || fold.changeState.staged.get(row.a) === 'pending';
  const isUndisturbed = fold.led.term === 0 && fold.lastFault === undefined;
  if ((role === 'leader' || fold.led.member === row.a) && !isUndisturbed) fold.leadershipChangedAt = row.time;
  if (role === 'leader') member.elected = { term: row.term, log: cloneChunks(member.log) };
  if (role === 'leader' && !wasLeader && !isFormer(fold, member)) foldLossByElection(fold, member, row);
  if (role === 'leader' && row.term >= fold.led.term && !isFormer(fold, member)) fold.led = { term: row.term, member: row.a };
  else if (role !== 'leader') clearLeader(fold, row.a);
  // With a switch, a leader keeps its role and its followers' progress in a later term.
  if (wasLeader && role === 'leader') return;
  const n = fold.count;
  member.votes = role === 'candidate' || role === 'preCandidate' ? new Array<Vote>(n).fill('waiting') : [];
  member.progress = role === 'leader' ? new Array<PeerProgress | undefined>(n).fill(undefined) : [];
  member.heardAt = role === 'leader' ? new Array<number>(n).fill(0) : [];
}

/** Stores a vote refusal with the candidate that received it. */
export function foldRefusal(fold: Fold, row: Row): void {
  const candidate = fold.members[row.b - 1];
  const voter = fold.members[row.a - 1];
  const refusal = refusalOf(row);
  if (candidate === undefined || voter === undefined || refusal === undefined) return;
  const wasBlocked = refusal.type === 'hearsLeader' && isInFaultySync(fold, { ...voter, ordinal: row.a });
  const stored = wasBlocked ? { ...refusal, wasBlocked } : refusal;
  candidate.refusals = [...candidate.refusals.filter((other) => other.voter !== row.a), stored];
  candidate.version++;
}

export function refusalOf(row: Row): Refusal | undefined {
  const { time: at, a: voter, term, index } = row;
  const common = { voter, at, isAnswered: RefusalRow.isAnswered(row) };
  switch (RefusalRow.code(row)) {
    case REFUSAL_CODE.newerLog:
      return {
        ...common,
        type: 'newerLog',
        term,
        index,
        candidateTerm: RefusalRow.candidateTerm(row),
        candidateIndex: RefusalRow.candidateIndex(row),
      };
    case REFUSAL_CODE.voted:
      return { ...common, type: 'voted', term, vote: RefusalRow.vote(row) };
    case REFUSAL_CODE.hearsLeader:
      return { ...common, type: 'hearsLeader', leader: RefusalRow.leader(row), ago: RefusalRow.leaderHeardAgo(row) };
    case REFUSAL_CODE.laterTerm:
      return { ...common, type: 'laterTerm', term, asked: RefusalRow.candidateTerm(row) };
    default:
      return undefined;
  }
}

/** A candidate sends a new request to a voter, which makes that voter's earlier response obsolete. */
export function resetVote(fold: Fold, candidate: number, voter: number): void {
  const member = fold.members[candidate - 1];
  if (member === undefined) return;
  member.refusals = member.refusals.filter((refusal) => refusal.voter !== voter);
  member.lostVotes = member.lostVotes?.filter((lost) => lost.voter !== voter);
  if (member.votes.length > 0) member.votes[voter - 1] = 'waiting';
  member.version++;
}

function clearLeader(fold: Fold, member: number): void {
  if (fold.led.member === member) fold.led = { ...fold.led, member: 0 };
}

/** Undefined for the empty configuration of a new process. */
function configOf(row: Row): ConfigFrame | undefined {
  if (ConfigRow.voters(row) === 0) return undefined;
  return {
    index: row.index,
    voters: ordinalsIn(ConfigRow.voters(row)),
    votersOutgoing: ordinalsIn(ConfigRow.votersOutgoing(row)),
    learners: ordinalsIn(ConfigRow.learners(row)),
    learnersNext: ordinalsIn(ConfigRow.learnersNext(row)),
    unplacedVoters: row.b,
    unplacedOutgoing: row.term,
  };
}

/** Keeps the latest configuration that any member has applied. */
function foldConfig(fold: Fold, config: ConfigFrame, reporter: FoldedMember): void {
  if (config.index < fold.config.index || JSON.stringify(config) === JSON.stringify(fold.config)) return;
  const slotsOf = ({ voters, votersOutgoing, learners }: ConfigFrame) => [...voters, ...votersOutgoing, ...learners];
  const before = slotsOf(fold.config);
  const after = slotsOf(config);
  fold.members.forEach((member, i) => {
    if (!after.includes(i + 1)) Object.assign(member, { isAdded: false, isReAdded: false });
    else if (before.includes(i + 1)) return;
    else if (member.startedAt === undefined) Object.assign(member, { isAdded: true, config: undefined });
    // It runs, or has exited by itself. Running members also enter the configuration in a bootstrap, in term 1, and when they
    // replay their own log.
    else member.isReAdded = member !== reporter && (member.health !== 'up' || Math.max(member.term, reporter.term) > 1);
  });
  fold.config = config;
  fold.count = Math.max(fold.count, ...config.voters, ...config.learners);
  fold.topology++;
  for (const member of fold.members) member.version++;
}

export function ordinalsIn(mask: number): number[] {
  const ordinals: number[] = [];
  for (let ordinal = 1; ordinal <= MAX_MEMBERS; ordinal++) if ((mask >> (ordinal - 1)) & 1) ordinals.push(ordinal);
  return ordinals;
}

export const ROLES: readonly Role[] = ['follower', 'preCandidate', 'candidate', 'leader'];
const PROGRESS_STATES: readonly PeerProgressState[] = ['probe', 'replicate', 'snapshot'];
