/** Lists what entries do when the first member applies them, the restart of leases, and the members that apply entries late. */
import { memberName } from '../../base/index.ts';
import {
  ApplyRow,
  type ChangeNote,
  isWorkloadCall,
  LeaseRow,
  machineOf,
  monotonicTime,
  type Row,
  SECOND,
} from '../../sim/index.ts';
import { keysChangedAt, storeNoteAt } from '../fold/appliedNotes.ts';
import type { Lag } from '../fold/changeState.ts';
import { type Fold, type FoldContext, type FoldedMember, textsOf } from '../fold/state.ts';
import type { ChangeData, LeaseTimer } from '../frame/changeTypes.ts';
import { entryText, isLeaseRevoke } from '../frame/entryTexts.ts';
import { summarizeKeys } from '../frame/keyChanges.ts';
import { logTerm } from '../frame/lookup.ts';
import { addChange, type Instant, isAway } from './instant.ts';
import { noteSkippedWrite } from './skippedWrites.ts';
import { awaitEvents } from './watchChanges.ts';

const WRITES = ['put', 'delete', 'txn'];

export function applyEntries(fold: Fold, member: FoldedMember, row: Row, context: FoldContext): void {
  const state = fold.changeState;
  if (member.generation !== (fold.newCluster?.generation ?? 0) || member.lost !== undefined) return;
  const replica = state.replicas[row.a - 1];
  if (row.index > (replica?.applied ?? 0)) state.replicas[row.a - 1] = { ...replica, applied: row.index };
  for (let index = state.applied + 1; index <= row.index; index++) {
    const entry = entryText(textsOf(context, member.generation, row.time), logTerm(fold.committed, index), index);
    const changes = keysChangedAt(context.notes, row, index);
    if (changes.length > 0) state.lastWrite = index;
    if (entry === undefined || isWorkloadCall(entry.call)) continue;
    const timer = isLeaseRevoke(entry) ? state.leases.get(entry.key) : undefined;
    if (timer !== undefined && state.leases.delete(timer.id) && entry.call === 0) {
      const clock = machineOf(fold.faults.machines, timer.leader).clock.rate > 1 && { fastClock: memberName(timer.leader) };
      addChange(fold, { type: 'leaseExpired', count: 1, lease: timer.id, index, changes: summarizeKeys(changes), ...clock });
    }
    if (entry.kind === 'compact' && entry.call === 0) addChange(fold, { type: 'autoCompacted', revision: Number(entry.key) });
    if (entry.kind === 'lease') describeLease(fold, entry.key, { client: fold.calls.get(entry.call)?.client });
    const revision = ApplyRow.revision(row) - (row.index - index);
    if (WRITES.includes(entry.kind)) noteSkippedWrite(fold, entry.call, changes, revision);
    if (changes.length === 0) continue;
    for (const { lease, key } of changes) if (lease !== undefined) describeLease(fold, lease, { key });
    awaitEvents(fold, changes, revision, row.time);
    noteQueues(fold, changes, index);
  }
  const store = row.index > state.applied ? storeNoteAt(context.notes, row) : undefined;
  if (store !== undefined && store.alarm !== state.alarm) {
    state.alarm = store.alarm;
    addChange(fold, { type: 'alarm', alarm: store.alarm });
  }
  state.applied = Math.max(state.applied, row.index);
}

/** A field that is known already stays. */
function describeLease({ changeState: { leases } }: Fold, id: string, fields: Pick<LeaseTimer, 'client' | 'key'>): void {
  const timer = leases.get(id);
  if (timer !== undefined) leases.set(id, { ...fields, ...timer });
}

/** Lists the contenders whose keys have changed, and then those that a deletion may have made the holder. */
function noteQueues(fold: Fold, changes: readonly ChangeNote[], index: number): void {
  const found = fold.lockSessions.flatMap(({ client, kind, name, command, key, lease, step }) => {
    const isOwn = changes.some(({ bytes, version = 0 }) => bytes === key && version <= 1);
    const isFreed = changes.some(({ bytes, version }) => version === 0 && bytes?.startsWith(`${name}/`));
    const contender = { client, kind, name, command, key, lease };
    return isOwn || (isFreed && step !== 'release' && step !== 'confirm')
      ? { contender, isNext: !isOwn, isPaused: fold.faults.pausedClients.includes(client) }
      : [];
  });
  for (const each of found.sort((a, b) => Number(a.isNext) - Number(b.isNext))) addChange(fold, { type: 'lock', index, ...each });
}

export function startLeaseTimer(fold: Fold, { term }: FoldedMember, row: Row): void {
  const state = fold.changeState;
  const id = LeaseRow.id(row);
  const endsAt = LeaseRow.endsAt(row);
  const old = state.leases.get(id);
  // A leader starts them again for each no-op that it applies, which can be several at one instant.
  if (LeaseRow.isInherited(row) ? old?.term === term && old.endsAt === endsAt : term < (old?.term ?? 0)) return;
  state.leases.set(id, { ...old, id, ttl: LeaseRow.ttl(row), leader: row.a, term, endsAt, isInherited: LeaseRow.isInherited(row) });
  if (!LeaseRow.isInherited(row)) return;
  const left = (endsAt - monotonicTime(machineOf(fold.faults.machines, row.a).clock, row.time)) / SECOND;
  const last = state.found.at(-1);
  const others = last?.type === 'leasesRestarted' ? last : undefined;
  if (others !== undefined) state.found = state.found.slice(0, -1);
  const seconds = others === undefined || others.seconds === left ? left : undefined;
  addChange(fold, { type: 'leasesRestarted', leader: memberName(row.a), count: (others?.count ?? 0) + 1, seconds });
}

/** After lost entries or a new cluster, indexes are used again. */
export function rewindReplicas({ changeState: state, highestCommitIndex: end, members }: Fold): void {
  state.applied = Math.min(state.applied, end);
  state.lastWrite = Math.min(state.lastWrite, end);
  state.writes.clear();
  members.forEach(({ appliedIndex }, i) => {
    state.replicas[i] = { applied: Math.min(appliedIndex, end) };
  });
}

/** Compares each member's applied index with the highest one. */
export function replicaChanges(instant: Instant): readonly ChangeData[] {
  const { fold } = instant;
  const state = fold.changeState;
  const changes: ChangeData[] = [];
  const oldData: number[] = [];
  state.cluster.members.forEach(({ presence }, i) => {
    const member = fold.members[i] as FoldedMember; // there is one for every slot
    const { snapshotsInstalled: snapshots } = member;
    const members = [memberName(i + 1)];
    if (presence === 'absent' || member.isWiped) {
      state.replicas[i] = { applied: 0 };
      return;
    }
    const { applied = 0, lag: earlier, gap: earlierGap } = state.replicas[i] ?? {};
    const lateGap = earlierGap?.isLate ? earlierGap : undefined;
    if (applied >= state.applied) {
      const isOnlyVoter = `${state.cluster.voters}` === `${i + 1}`;
      if (earlier?.isLate && !isOnlyVoter) {
        const lacked = lateGap ? lateGap.to - lateGap.from : 0;
        const entries = earlier.snapshots === snapshots ? lacked : undefined;
        const learned = entries === 0 && { committedIndex: state.lastWrite > earlier.from ? state.lastWrite : applied };
        changes.push({ type: 'caughtUp', members, entries, ...learned });
      }
      if (earlier !== undefined) state.replicas[i] = { applied };
      return;
    }
    const lag = { snapshots, ...lagOf(instant, i + 1, applied, earlier) };
    if (lag.isLate && !earlier?.isLate && !isAway(fold, i + 1)) changes.push({ type: 'fallsBehind', members });
    let stored = Math.min(member.durableIndex, state.applied);
    while (stored > applied && logTerm(member.log, stored) !== logTerm(fold.committed, stored)) stored--;
    const gap = stored < state.applied ? lagOf(instant, i + 1, Math.max(stored, applied), earlierGap) : lateGap;
    state.replicas[i] = { applied, lag, gap };
    if (lag.isLate && applied < state.lastWrite) oldData.push(i + 1);
  });
  if (oldData.length + state.oldData.length > 0 && `${oldData}` !== `${state.oldData}`) state.oldData = oldData;
  return changes;
}

/** Continues the lag of a member that has come as far as `index`. A member that keeps advancing is not late. */
function lagOf({ fold, time, isLate }: Instant, ordinal: number, index: number, earlier: Lag | undefined): Lag {
  const lag = earlier && (earlier.isLate || earlier.from === index) ? earlier : { since: time, from: index, isLate: false };
  return { ...lag, to: fold.changeState.applied, isLate: lag.isLate || isLate(lag.since, isAway(fold, ordinal)) };
}
