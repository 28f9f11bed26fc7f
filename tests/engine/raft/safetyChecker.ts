/**
 * Checks Raft's safety properties (Raft Figure 3) from the outside, using only each member's log, disk and messages. Also checks
 * the rules that they depend on: one vote per term, and a quorum of disks for every commit.
 */
import { assert, ZERO_ID } from '../../../src/base/index.ts';
import {
  type ConfState,
  type Entry,
  type LogIndex,
  type MemberId,
  type MemoryStorage,
  type Message,
  type Raft,
  raftEntryAt,
  raftFirstIndex,
  raftLastIndex,
  raftTermAt,
  storageTerm,
  type Term,
} from '../../../src/engine/raft/index.ts';

/** One member and the checker's record of it. */
export interface ObservedMember {
  readonly id: MemberId;
  readonly raft: Raft | undefined;
  /** The state that would survive a crash. */
  readonly durable: MemoryStorage;
  /** Entries already checked, by index. */
  checkedEntries: (Entry | undefined)[];
  checkedCommit: LogIndex;
  /** The last term that it was seen to lead. */
  leaderTerm: Term;
}

export interface SafetyChecker {
  readonly leaders: Map<Term, MemberId>;
  /** The vote of each member in each term. */
  readonly votes: Map<string, MemberId>;
  /** The unique entry for each index and term, with the term of the preceding entry. */
  readonly entries: Map<string, { readonly entry: Entry; readonly before: Term }>;
  /** By index: the term of the entry, and in which term it was committed. */
  readonly committed: ({ readonly term: Term; readonly inTerm: Term } | undefined)[];
  /** For each read context, the minimum index that its response must have. */
  readonly reads: Map<string, LogIndex>;
  /** Coverage counters, so that the checks cannot pass vacuously. */
  readonly seen: Record<'leaders' | 'committed' | 'overwritten' | 'snapshots' | 'joint' | 'applied' | 'reads' | 'restarts', number>;
}

/** @param bootstrap the index of the term 1 snapshot from which the initial members start */
export function createSafetyChecker(bootstrap: LogIndex): SafetyChecker {
  const committed: SafetyChecker['committed'] = [];
  committed[bootstrap] = { term: 1, inTerm: 1 };
  const seen = { leaders: 0, committed: 0, overwritten: 0, snapshots: 0, joint: 0, applied: 0, reads: 0, restarts: 0 };
  return { leaders: new Map(), votes: new Map(), entries: new Map(), committed, reads: new Map(), seen };
}

/** Resets the record of a restarted member, so that its whole state is checked again. */
export function recordRestart(member: ObservedMember): void {
  member.checkedEntries = [];
  member.checkedCommit = 0;
  member.leaderTerm = 0;
}

/** Checks a member after each of its steps. */
export function observe(checker: SafetyChecker, member: ObservedMember, all: readonly ObservedMember[]): void {
  const { raft } = member;
  if (raft === undefined) return;
  checkLog(checker, member, raft);
  checkCommit(checker, member, raft, all);
  // A self-vote counts only once it is on disk, because a crash before that undoes it.
  const { term, vote } = member.durable.hardState;
  if (vote !== ZERO_ID) noteVote(checker, raft.id, term, vote);
  if (raft.role === 'StateLeader') checkLeader(checker, member, raft);
}

/** Rechecks all members from the beginning, to detect changes to entries that were already checked. */
export function observeAll(checker: SafetyChecker, all: readonly ObservedMember[]): void {
  for (const member of all) {
    member.checkedEntries = [];
    member.checkedCommit = 0;
    observe(checker, member, all);
  }
}

/** Checks a message that a member sends. */
export function checkSentMessage(checker: SafetyChecker, from: MemberId, message: Message): void {
  const { type, term, to, reject, index, logTerm, entries } = message;
  if (type === 'MsgVoteResp' && !reject) noteVote(checker, from, term, to);
  if (type === 'MsgSnap') checker.seen.snapshots++;
  if (type !== 'MsgApp') return;
  // An append is a log slice: consecutive entries after the previous index, with non-decreasing terms up to the leader's.
  let before = { index, term: logTerm };
  for (const entry of entries) {
    const follows = entry.index === before.index + 1 && entry.term >= before.term && entry.term <= term;
    assert(follows, 'an append is a slice of its leader’s log', { from, before, entry, term });
    before = entry;
  }
}

/** State Machine Safety. @param applied what the application had applied before */
export function checkAppliedEntry(checker: SafetyChecker, member: ObservedMember, entry: Entry, applied: LogIndex): void {
  assert(entry.index === applied + 1, 'entries are applied one after the other', { id: member.id, index: entry.index, applied });
  const committed = checker.committed[entry.index];
  assert(committed?.term === entry.term, 'all members apply the same entries', { id: member.id, entry, committed });
  checker.seen.applied++;
}

/** Checks an applied conf change: every old quorum must intersect every new one. */
export function checkConfChange(before: ConfState, now: ConfState): void {
  const changed = difference(before.voters, now.voters);
  const isSafe =
    before.votersOutgoing.length > 0
      ? changed === 0 && (now.votersOutgoing.length === 0 || difference(before.votersOutgoing, now.votersOutgoing) === 0)
      : now.votersOutgoing.length > 0
        ? difference(before.voters, now.votersOutgoing) === 0
        : changed <= 1;
  assert(isSafe, 'one voter comes or goes, or both halves decide', { before, now });
}

/** Records a read request. @returns its context */
export function recordReadRequest(checker: SafetyChecker): string {
  const context = `r${checker.reads.size}`;
  checker.reads.set(context, checker.committed.length - 1);
  return context;
}

/** Checks a read's response. */
export function checkReadResponse(checker: SafetyChecker, index: LogIndex, context: string): void {
  const needed = checker.reads.get(context);
  assert(needed !== undefined && index >= needed, 'a read sees all that was committed when it was asked for', {
    context,
    index,
    needed,
  });
  checker.seen.reads++;
}

/** Log Matching: an index and a term identify one entry and one log prefix. Scans back from the end to the checked entries. */
function checkLog(checker: SafetyChecker, member: ObservedMember, raft: Raft): void {
  const last = raftLastIndex(raft);
  const first = raftFirstIndex(raft);
  if (member.checkedEntries.length > last + 1) member.checkedEntries.length = last + 1;
  for (let index = last; index >= first; index--) {
    const entry = raftEntryAt(raft, index);
    assert(entry !== undefined && entry.index === index, 'an entry is stored at its own index', { id: raft.id, index, entry });
    const known = member.checkedEntries[index];
    if (known === entry) return;
    if (known !== undefined) checker.seen.overwritten++;
    member.checkedEntries[index] = entry;
    const before = raftTermAt(raft, index - 1);
    assert(before !== undefined && before <= entry.term, 'terms do not fall along a log', { id: raft.id, index, before });
    const name = `${index}/${entry.term}`;
    const other = checker.entries.get(name);
    if (other === undefined) checker.entries.set(name, { entry, before });
    else {
      const isSame = other.entry.type === entry.type && other.entry.data === entry.data && other.before === before;
      assert(isSame, 'an index and a term name one entry, and what is before it', { id: raft.id, entry, before, other });
    }
  }
}

/** Committed prefixes agree on all members, and each committed entry is on a quorum of disks. */
function checkCommit(checker: SafetyChecker, member: ObservedMember, raft: Raft, all: readonly ObservedMember[]): void {
  for (let index = Math.max(member.checkedCommit + 1, raftFirstIndex(raft) - 1); index <= raft.log.committed; index++) {
    const term = raftTermAt(raft, index);
    if (index === 0 || term === undefined) continue;
    const committed = checker.committed[index];
    if (committed !== undefined) {
      assert(committed.term === term, 'committed prefixes never differ', { id: raft.id, index, term, committed });
      continue;
    }
    assert(raft.role === 'StateLeader', 'a leader commits first', { id: raft.id, index, role: raft.role });
    const { voters, votersOutgoing } = raft.tracker.config;
    for (const half of [voters, votersOutgoing]) {
      const holding = half.filter((voter) => all.some((one) => one.id === voter && holds(one.durable, index, term)));
      const isQuorum = half.length === 0 || holding.length * 2 > half.length;
      assert(isQuorum, 'what is committed is on a quorum of disks', { id: raft.id, index, term, half, holding });
    }
    const top = raftTermAt(raft, raft.log.committed);
    assert(top === raft.term, 'a leader commits by an entry of its own term', { id: raft.id, index, top, term: raft.term });
    checker.committed[index] = { term, inTerm: raft.term };
    checker.seen.committed++;
  }
  member.checkedCommit = raft.log.committed;
}

function holds(disk: MemoryStorage, index: LogIndex, term: Term): boolean {
  if (disk.compactedIndex > index) return true;
  const storedTerm = storageTerm(disk, index);
  return storedTerm.ok && storedTerm.value === term;
}

/** Election Safety; Leader Completeness when it begins to lead, Leader Append-Only as long as it does. */
function checkLeader(checker: SafetyChecker, member: ObservedMember, raft: Raft): void {
  const leader = checker.leaders.get(raft.term);
  assert(leader === undefined || leader === raft.id, 'a term has one leader', { term: raft.term, leader, id: raft.id });
  if (raft.tracker.config.votersOutgoing.length > 0) checker.seen.joint++;
  if (member.leaderTerm === raft.term) return;
  member.leaderTerm = raft.term;
  checker.leaders.set(raft.term, raft.id);
  checker.seen.leaders++;
  const first = raftFirstIndex(raft);
  for (let index = first; index < checker.committed.length; index++) {
    const committed = checker.committed[index];
    if (committed === undefined || committed.inTerm >= raft.term) continue;
    const term = raftTermAt(raft, index);
    assert(term === committed.term, 'a leader has all that was committed before its term', { id: raft.id, index, term, committed });
  }
}

function noteVote(checker: SafetyChecker, voter: MemberId, term: Term, candidate: MemberId): void {
  const vote = `${voter} in ${term}`;
  const before = checker.votes.get(vote);
  assert(before === undefined || before === candidate, 'a member votes once in a term', { vote, before, candidate });
  checker.votes.set(vote, candidate);
}

/** The size of the symmetric difference. */
function difference(one: readonly MemberId[], other: readonly MemberId[]): number {
  return [...one, ...other].filter((voter) => one.includes(voter) !== other.includes(voter)).length;
}
