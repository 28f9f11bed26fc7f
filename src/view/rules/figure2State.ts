/** Reads the variables of Figure 2's State box from a member, and from its disk as a crash would leave it. */
import { ZERO_ID } from '../../base/index.ts';
import {
  type MemoryStorage,
  type Raft,
  raftFirstIndex,
  raftTermAt,
  storageLastIndex,
  storageTerm,
} from '../../engine/raft/index.ts';
import { type InlineRun, memberRaftStateOf, ordinalOf, storageAfterCrash, storageOnDisk } from '../../sim/index.ts';
import type { Figure2State, PersistentState } from './decision.ts';
import { rangeOf } from './uses.ts';

/** Undefined if the member is not running. */
export function figure2StateOf({ hosts, kernel }: InlineRun, member: number): Figure2State | undefined {
  const host = hosts.get(member);
  const slot = kernel.members[member - 1];
  if (host === undefined || slot === undefined) return undefined;
  const { raft } = host.member;
  const { role, term, vote, commit, applied, lastIndex, lastTerm, progress } = memberRaftStateOf(host, slot.isPaused);
  const storage = storageAfterCrash(host, slot.disk, kernel.now);
  const { hardState, snapshot } = storage;
  const storedIndex = storageLastIndex(storage);
  return {
    member,
    role,
    currentTerm: term,
    votedFor: vote,
    log: termRunsOf(raft, lastIndex),
    last: { term: lastTerm, index: lastIndex },
    commitIndex: commit,
    lastApplied: applied,
    peers: progress.flatMap(({ member: peer, matchIndex, nextIndex }) =>
      peer === member ? [] : { member: peer, matchIndex, nextIndex },
    ),
    afterCrash: {
      ...persistentStateOf(storage, ordinalOf(host, hardState.vote)),
      commitIndex: Math.max(hardState.commit, snapshot.index),
      lostEntries: rangeOf(lastCommonIndex(raft, storage, Math.min(lastIndex, storedIndex)) + 1, lastIndex),
    },
  };
}

/** The persistent state on a stopped member's disk. Undefined if the run has no such member. */
export function storedStateOf({ kernel }: InlineRun, member: number): PersistentState | undefined {
  const slot = kernel.members[member - 1];
  if (slot === undefined) return undefined;
  const storage = storageOnDisk(kernel, slot);
  const { vote } = storage.hardState;
  return persistentStateOf(storage, vote === ZERO_ID ? 0 : kernel.members.findIndex(({ id }) => id === vote) + 1);
}

function persistentStateOf(storage: MemoryStorage, votedFor: number): PersistentState {
  const index = storageLastIndex(storage);
  return { currentTerm: storage.hardState.term, votedFor, last: { term: storedTermAt(storage, index) ?? 0, index } };
}

function termRunsOf(raft: Raft, lastIndex: number): Figure2State['log'] {
  const runs: { term: number; first: number; last: number }[] = [];
  for (let index = raftFirstIndex(raft); index <= lastIndex; index++) {
    const term = raftTermAt(raft, index) ?? 0;
    const run = runs.at(-1);
    if (run?.term === term) run.last = index;
    else runs.push({ term, first: index, last: index });
  }
  return runs;
}

/** The disk may still have entries that the member has replaced in memory. Compacted entries count as equal. */
function lastCommonIndex(raft: Raft, storage: MemoryStorage, from: number): number {
  for (let index = from; index > 0; index--) {
    const inMemory = raftTermAt(raft, index);
    const stored = storedTermAt(storage, index);
    if (inMemory === undefined || stored === undefined || inMemory === stored) return index;
  }
  return 0;
}

function storedTermAt(storage: MemoryStorage, index: number): number | undefined {
  const term = storageTerm(storage, index);
  return term.ok ? term.value : undefined;
}
