/** Emits a member's trace rows by comparing its state with the values last emitted (`Host.emitted`). */
import { assert, ZERO_ID } from '../../base/index.ts';
import { currentRevision } from '../../engine/kv/index.ts';
import {
  type MemberId,
  type Raft,
  raftFirstIndex,
  raftLastIndex,
  raftTermAt,
  storageLastIndex,
  takeTruncation,
  takeVoteRefusals,
  type VoteRefusal,
} from '../../engine/raft/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeRow, PROGRESS_STATE_CODE, REFUSAL_CODE, REPEATED_ROW, ROLE_CODE, ROW_KIND, type Row } from '../run/trace.ts';
import { noteEntries } from './displayNotes.ts';
import { faultySync, timeAfterRaftTicks } from './machineTiming.ts';
import type { Effects, Host } from './state.ts';

export function emitRow(host: Host, effects: Effects, row: Row): void {
  effects.rows.push({ sequence: host.sequence++, row });
}

/** Emits a row that gives only an index of this member's log. */
function emitLogRow(host: Host, effects: Effects, time: SimTime, kind: number, index: number): void {
  emitRow(host, effects, { time, kind, a: host.config.ordinal, b: 0, term: 0, index, p: 0, q: 0, r: 0, ref: 0 });
}

function emitAppendRow(host: Host, effects: Effects, row: Row): void {
  emitRow(host, effects, row);
  effects.probe?.onAppend(row, host.member);
}

/** Emits the log that a process read back from its disk, as one row per run of equal terms. */
export function emitRestoredLog(host: Host, effects: Effects, time: SimTime): void {
  const { raft } = host.member;
  const a = host.config.ordinal;
  const last = storageLastIndex(raft.storage);
  const { compactedIndex, compactedTerm } = raft.storage;
  if (compactedIndex > 0) {
    emitRow(host, effects, makeRow(time, ROW_KIND.snapshot, { a, term: compactedTerm, index: compactedIndex }));
    host.emitted.snapshot = compactedIndex;
    host.emitted.compacted = compactedIndex;
  }
  forEachTermRun(raft, compactedIndex + 1, last, (index, count, term) => {
    emitAppendRow(host, effects, makeRow(time, ROW_KIND.append, { a, term, index, p: count, q: 1 }));
  });
  host.emitted.last = last;
  host.emitted.commit = raft.storage.hardState.commit;
  host.emitted.durable = last;
  if (last > 0) emitLogRow(host, effects, time, ROW_KIND.durable, last);
}

/** Emits a row for every part of the member's state that has changed since the last call. */
export function emitStateRows(host: Host, effects: Effects, time: SimTime): void {
  const { member, emitted } = host;
  const { raft } = member;
  const a = host.config.ordinal;
  emitLog(host, effects, time);
  emitConfig(host, effects, time);
  const isOtherBallot = raft.term !== emitted.term || raft.role !== emitted.role;
  const isChanged = isOtherBallot || raft.vote !== emitted.vote || raft.lead !== emitted.lead;
  const q = ordinalOf(host, raft.vote);
  const r = ordinalOf(host, raft.lead);
  // A newly added member may be the leader, or get this member's vote, before its slot is known here.
  if (isChanged || q !== emitted.votePlace || r !== emitted.leadPlace) {
    emitted.term = raft.term;
    emitted.role = raft.role;
    emitted.vote = raft.vote;
    emitted.lead = raft.lead;
    emitted.votePlace = q;
    emitted.leadPlace = r;
    const ref = isChanged ? 0 : REPEATED_ROW;
    emitRow(host, effects, makeRow(time, ROW_KIND.role, { a, term: raft.term, p: ROLE_CODE[raft.role], q, r, ref }));
  }
  emitVotes(host, effects, time, isOtherBallot);
  emitRefusals(host, effects, time);
  if (raft.log.committed !== emitted.commit) {
    emitted.commit = raft.log.committed;
    emitLogRow(host, effects, time, ROW_KIND.commit, emitted.commit);
  }
  emitApplied(host, effects, time);
  emitFaultySync(host, effects, time);
  emitTimer(host, effects, time);
  emitProgress(host, effects, time);
}

/** Emits one row per run of entries that each raised the revision by one, so that the rows map every revision to its entry. */
function emitApplied(host: Host, effects: Effects, time: SimTime): void {
  const { member, emitted } = host;
  const a = host.config.ordinal;
  const r = host.config.generation;
  const { steps } = effects;
  for (let from = 0; from < steps.length;) {
    const first = steps[from] as Effects['steps'][number]; // from < steps.length
    let to = from + 1;
    while (steps[to]?.index === first.index + to - from && steps[to]?.revision === first.revision + to - from) to++;
    emitted.applied = first.index + to - from - 1;
    const p = first.revision + to - from - 1;
    const row = { time, kind: ROW_KIND.apply, a, b: 0, term: 0, index: emitted.applied, p, q: to - from, r, ref: 0 };
    emitRow(host, effects, row);
    effects.probe?.onApply(row, member, steps.slice(from, to));
    from = to;
  }
  if (steps.length > 0) effects.steps = [];
  if (member.appliedIndex === emitted.applied) return;
  emitted.applied = member.appliedIndex;
  const row = makeRow(time, ROW_KIND.apply, { a, index: emitted.applied, p: currentRevision(member.kv), r });
  emitRow(host, effects, row);
  effects.probe?.onApply(row, member, []);
}

function emitLog(host: Host, effects: Effects, time: SimTime): void {
  const { emitted } = host;
  const { raft } = host.member;
  const a = host.config.ordinal;
  const truncated = takeTruncation(raft);
  if (truncated !== undefined && truncated <= emitted.last) {
    emitted.last = truncated - 1;
    emitted.durable = Math.min(emitted.durable, emitted.last);
    emitLogRow(host, effects, time, ROW_KIND.truncate, truncated);
  }
  const pending = raft.log.unstable.snapshot;
  if (pending !== undefined && pending.index !== emitted.snapshot) {
    emitted.snapshot = pending.index;
    emitted.compacted = pending.index;
    emitted.last = pending.index;
    emitRow(host, effects, makeRow(time, ROW_KIND.snapshot, { a, term: pending.term, index: pending.index, p: 1 }));
  }
  const last = raftLastIndex(raft);
  if (last > emitted.last) {
    if (raft.role === 'StateLeader') noteEntries(raft, emitted.last + 1, last, effects.notes);
    forEachTermRun(raft, emitted.last + 1, last, (index, count, term) => {
      emitAppendRow(host, effects, { time, kind: ROW_KIND.append, a, b: 0, term, index, p: count, q: 0, r: 0, ref: 0 });
    });
    emitted.last = last;
  }
  // A stale tail on disk that is about to be overwritten is not durable: the unstable log begins at the offset.
  const durable = pending === undefined ? Math.min(emitted.last, raft.log.unstable.offset - 1) : 0;
  if (durable !== emitted.durable) {
    emitted.durable = durable;
    emitLogRow(host, effects, time, ROW_KIND.durable, durable);
  }
  const compacted = raftFirstIndex(raft) - 1;
  if (compacted <= emitted.compacted) return;
  emitted.compacted = compacted;
  emitLogRow(host, effects, time, ROW_KIND.compact, compacted);
}

/** Emits the configuration that this member has applied. Members without a slot are only counted. */
function emitConfig(host: Host, effects: Effects, time: SimTime): void {
  const { emitted } = host;
  const { config } = host.member.raft.tracker;
  if (config === emitted.config) return;
  emitted.config = config;
  const slotMask = (ids: readonly MemberId[]) => ids.reduce((mask, id) => mask | (1 << ordinalOf(host, id)), 0) >> 1;
  const countSlotless = (ids: readonly MemberId[]) => ids.filter((id) => ordinalOf(host, id) === 0).length;
  const { voters, votersOutgoing, learners, learnersNext } = config;
  const fields = {
    a: host.config.ordinal,
    b: countSlotless(voters),
    term: countSlotless(votersOutgoing),
    index: host.member.appliedIndex,
  };
  const masks = { p: slotMask(voters), q: slotMask(votersOutgoing), r: slotMask(learners), ref: slotMask(learnersNext) };
  emitRow(host, effects, makeRow(time, ROW_KIND.config, { ...fields, ...masks }));
}

/** @param isOtherBallot a new term or role has begun, so every vote is emitted, even if it equals the previous one */
function emitVotes(host: Host, effects: Effects, time: SimTime, isOtherBallot: boolean): void {
  const { emitted, config } = host;
  const { raft } = host.member;
  const isCampaigning = raft.role === 'StateCandidate' || raft.role === 'StatePreCandidate';
  if (!isCampaigning) {
    if (emitted.votes.length > 0) emitted.votes = [];
    return;
  }
  const votes = new Array<number>(config.ids.length).fill(0);
  for (const [id, vote] of raft.tracker.votes) {
    const ordinal = ordinalOf(host, id);
    if (ordinal > 0) votes[ordinal - 1] = vote ? 1 : 2;
  }
  votes.forEach((p, i) => {
    const isChanged = p !== emitted.votes[i];
    if (p === 0 || !(isChanged || isOtherBallot)) return;
    emitRow(host, effects, makeRow(time, ROW_KIND.tally, { a: config.ordinal, b: i + 1, p, ref: isChanged ? 0 : REPEATED_ROW }));
  });
  emitted.votes = votes;
}

function emitRefusals(host: Host, effects: Effects, time: SimTime): void {
  const a = host.config.ordinal;
  for (const refusal of takeVoteRefusals(host.member.raft)) {
    const fields = { a, b: ordinalOf(host, refusal.candidate), p: REFUSAL_CODE[refusal.type], ref: refusal.isAnswered ? 1 : 0 };
    emitRow(host, effects, makeRow(time, ROW_KIND.refusal, { ...fields, ...refusalFields(host, refusal, time) }));
  }
}

function refusalFields(host: Host, refusal: VoteRefusal, time: SimTime): Partial<Row> {
  switch (refusal.type) {
    case 'newerLog':
      return { term: refusal.lastTerm, index: refusal.lastIndex, q: refusal.candidateTerm, r: refusal.candidateIndex };
    case 'voted':
      return { term: refusal.term, q: ordinalOf(host, refusal.vote) };
    case 'hearsLeader':
      return { term: refusal.term, q: ordinalOf(host, refusal.lead), r: time - host.leaderHeardAt };
    case 'laterTerm':
      return { term: refusal.term, q: refusal.requestTerm };
  }
}

/** Emits the start and the end of a sync on a slow or stalled disk. */
function emitFaultySync(host: Host, effects: Effects, time: SimTime): void {
  const sync = faultySync(host);
  if (sync?.position === host.emitted.faultySync) return;
  host.emitted.faultySync = sync?.position;
  const { ordinal, member } = host.config;
  const fields = sync && {
    p: 1,
    q: member.storageWrites === 'sync' ? 1 : 0,
    ref: sync.startedAt,
  };
  emitRow(host, effects, makeRow(time, ROW_KIND.faultySync, { a: ordinal, ...fields }));
}

/** Emits the timer after the user has set its timeout, which does not restart it. */
export function emitChosenTimeout(host: Host, effects: Effects, time: SimTime): void {
  host.emitted.chosenDraw = host.member.raft.timeoutDraws;
  emitTimer(host, effects, time, true);
}

/** Emits the time of the tick at which the election timer will expire unless it is reset. Raft §5.2. */
function emitTimer(host: Host, effects: Effects, time: SimTime, isChoice = false): void {
  const { emitted } = host;
  const { raft } = host.member;
  const ticksLeft = Math.max(1, raft.randomizedElectionTimeout - raft.electionElapsed);
  const expiresAt = timeAfterRaftTicks(host, ticksLeft);
  const timerAt = raft.role === 'StateLeader' || expiresAt === Number.POSITIVE_INFINITY ? 0 : expiresAt;
  if (timerAt === emitted.timerAt && !isChoice) return;
  const isRestart = timerAt > 0 && raft.electionElapsed === 0 && !isChoice;
  const wasStalled = emitted.timerAt === 0 && host.machines !== undefined;
  if (isRestart || wasStalled || emitted.timerFrom === 0) emitted.timerFrom = time;
  emitted.timerAt = timerAt;
  const p = timerAt === 0 ? 0 : timerAt - time;
  const q = timerAt === 0 ? 0 : timerAt - emitted.timerFrom;
  const r = raft.electionElapsed + ticksLeft;
  // `ref` says whether the user has set this timeout. It is part of the digest of stored runs.
  const ref = emitted.chosenDraw === raft.timeoutDraws ? 1 : 0;
  emitRow(host, effects, { time, kind: ROW_KIND.timer, a: host.config.ordinal, b: 0, term: 0, index: 0, p, q, r, ref });
}

function emitProgress(host: Host, effects: Effects, time: SimTime): void {
  const { emitted, config } = host;
  const { raft } = host.member;
  if (raft.role !== 'StateLeader') {
    if (emitted.progress.length > 0) emitted.progress = [];
    return;
  }
  const a = config.ordinal;
  const progress = new Array<(typeof emitted.progress)[number]>(config.ids.length);
  for (const { id, matchIndex: index, nextIndex: p, state } of raft.tracker.progress) {
    const b = ordinalOf(host, id);
    if (b === a || b === 0) continue;
    const q = PROGRESS_STATE_CODE[state];
    const before = emitted.progress[b - 1];
    const isSame = before !== undefined && before[0] === index && before[1] === p && before[2] === q;
    progress[b - 1] = isSame ? before : [index, p, q];
    if (!isSame) emitRow(host, effects, { time, kind: ROW_KIND.progress, a, b, term: 0, index, p, q, r: 0, ref: 0 });
  }
  emitted.progress = progress;
}

function forEachTermRun(raft: Raft, from: number, to: number, onRun: (index: number, count: number, term: number) => void): void {
  for (let index = from; index <= to;) {
    const term = raftTermAt(raft, index);
    assert(term !== undefined, 'the log has a term for each of its entries', { index });
    let end = index + 1;
    while (end <= to && raftTermAt(raft, end) === term) end++;
    onRun(index, end - index, term);
    index = end;
  }
}

/** 0 = no member, or one without a slot. */
export function ordinalOf(host: Host, id: MemberId): number {
  if (id === ZERO_ID) return 0;
  const { ids } = host.config;
  for (let i = 0; i < ids.length; i++) if (ids[i] === id) return i + 1; // `indexOf` compares the characters of unequal ids
  return host.added.get(id) ?? 0;
}
