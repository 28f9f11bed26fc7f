/** The final check of a healed cluster, which compares the members' whole stores. */
import { digestOf } from '../../base/index.ts';
import { kvState } from '../../engine/kv/index.ts';
import { raftLastIndex } from '../../engine/raft/index.ts';
import type { Member } from '../../engine/server/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { makeViolation, type Violation } from './violation.ts';

/** The running members, by ordinal. */
type RunningMembers = ReadonlyMap<number, Member>;

/** After healing and settling, all members are running and agree on term, leader, last index, applied index and store. */
export function checkAgreement(members: RunningMembers, count: number, time: SimTime): Violation[] {
  const states = new Map<string, number>();
  for (const [ordinal, { kv, raft, appliedIndex }] of members) {
    const state = `${appliedIndex} ${raftLastIndex(raft)} ${raft.term} ${raft.lead} ${storeDigest(kv)}`;
    if (!states.has(state)) states.set(state, ordinal);
  }
  const isAgreed = states.size === 1 && members.size === count;
  return isAgreed ? [] : [makeViolation('agreement', time, { members: [...states.values()] })];
}

/** Digest of the replicated part of the store; watchers are local to a member. */
function storeDigest(kv: Member['kv']): string {
  const { revision, compactRevision, versions } = kvState(kv);
  return digestOf({ revision, compactRevision, versions });
}
