/** Boots a member from its config and the records on its disk (etcd-io/etcd:server/etcdserver/bootstrap.go). */
import { assert, byText } from '../../base/index.ts';
import { createKv, currentRevision } from '../kv/index.ts';
import {
  appendToStorage,
  applySnapshot,
  bootstrap,
  createRaft,
  createStorage,
  type MemoryStorage,
  raftConfig,
  setHardState,
  storageLastIndex,
} from '../raft/index.ts';
import { emitMembers } from './cluster/applyConfChange.ts';
import { publishAttributes } from './cluster/attributeAndVersionEntries.ts';
import { committedRecords, forcedRecords } from './cluster/forceNewCluster.ts';
import { createCalls } from './localState/callState.ts';
import { createClusterChanges } from './localState/clusterChangeState.ts';
import { createCompaction, createCompactor } from './localState/compactionState.ts';
import { createDisk } from './localState/diskState.ts';
import { createLabelledMetrics } from './localState/labelledMetrics.ts';
import { createLessor } from './localState/lessorState.ts';
import { createLogins } from './localState/loginState.ts';
import { createCounters } from './localState/metricCounters.ts';
import { createLinks } from './localState/peerConnections.ts';
import { createReads } from './localState/readState.ts';
import { createClock } from './localState/tickState.ts';
import { createWrites } from './localState/writeState.ts';
import { type ForcedStart, logStartupAfterRaft, logStartupBeforeRaft } from './logging/startupLog.ts';
import { processReadys, takeOutputs } from './memberLoop.ts';
import { advanceTicks } from './peers/initialElectionTicks.ts';
import { readAuthToken } from './process/authTokenFlag.ts';
import type { DiskRecord } from './process/inputsAndOutputs.ts';
import type { MemberConfig } from './process/memberConfig.ts';
import { electionTicks } from './process/serverFlags.ts';
import type { Member } from './state/memberState.ts';
import { growFile } from './state/quota.ts';
import { NO_AUTH } from './stateMachine/auth.ts';
import { createLeases } from './stateMachine/leases.ts';
import { EMPTY_MEMBERSHIP, encodeMemberContext, membershipOf } from './stateMachine/membership.ts';
import { installState, type StateSnapshot } from './stateMachine/stateSnapshot.ts';

const HEARTBEAT_TICKS = 1;
const MAX_SIZE_PER_MESSAGE = 1024 * 1024;
const MAX_INFLIGHT_MESSAGES = 512;
/** A lean cluster starts with this version instead of setting one through the log. */
const LEAN_VERSION = '3.6.0';

/**
 * Starts a member process.
 *
 * @param records the member's disk contents in write order; empty for a new member
 * @param now the monotonic clock, µs
 * @param wallOffset how far the wall clock is ahead of it, µs
 */
export function bootMember(config: MemberConfig, records: readonly DiskRecord[], now: number, wallOffset = 0): Member {
  if (config.forceNewCluster !== true) return startMember(config, records, now, wallOffset);
  const { storage } = readDisk(config, records);
  const { hardState } = storage;
  const committed = committedRecords(records, hardState.commit);
  // The membership is the result of replaying the committed log.
  const { membership } = startMember({ ...config, isJoining: true, forceNewCluster: false }, committed, now, wallOffset);
  const rewritten = [...committed, ...forcedRecords(config.id, membership, hardState)];
  const diskStart = config.diskStart + records.length;
  const forced = { commit: hardState.commit, discarded: storageLastIndex(storage) - hardState.commit };
  const member = startMember({ ...config, diskStart }, rewritten, now, wallOffset, forced);
  member.outputs.unshift({
    type: 'write',
    records: rewritten,
    position: diskStart + rewritten.length,
    sync: false,
    replaces: true,
  });
  return member;
}

function startMember(
  config: MemberConfig,
  records: readonly DiskRecord[],
  now: number,
  wallOffset: number,
  forced?: ForcedStart,
): Member {
  const { storage, state } = readDisk(config, records);
  const raft = createRaft(
    raftConfig({
      id: config.id,
      electionTicks: electionTicks(config.options),
      heartbeatTicks: HEARTBEAT_TICKS,
      maxSizePerMsg: config.oneEntry === true ? 1 : MAX_SIZE_PER_MESSAGE, // Raft always sends at least one entry
      maxCommittedSizePerReady: MAX_SIZE_PER_MESSAGE,
      maxInflightMsgs: MAX_INFLIGHT_MESSAGES,
      asyncStorageWrites: config.storageWrites === 'async',
      checkQuorum: config.checkQuorum,
      preVote: config.preVote,
      electionTimeouts: config.electionTimeouts,
      seed: config.seed,
      logLevel: config.options?.logLevel === 'debug' ? 'DEBUG' : 'INFO',
      applied: storage.snapshot.index,
    }),
    storage,
    config.raftRules,
  );
  const tokenProvider = readAuthToken(config.options?.authToken ?? 'simple');
  assert(tokenProvider.ok, 'a process starts with options that can be read', { authToken: config.options?.authToken });
  const member: Member = {
    config,
    raft,
    kv: createKv(),
    leases: createLeases(),
    auth: NO_AUTH,
    alarms: [],
    downgrade: '',
    membership: config.boot === 'lean' ? membershipOf(config.cluster.members, LEAN_VERSION) : EMPTY_MEMBERSHIP,
    now,
    outputs: [],
    appliedIndex: storage.snapshot.index,
    appliedTerm: 0,
    replayTo: raft.log.committed,
    clock: createClock(now, config.boot === 'etcd', wallOffset),
    links: createLinks(now),
    disk: createDisk(config.diskStart + records.length, storage.snapshot.index),
    calls: createCalls(Math.max(0, config.epoch + (now + wallOffset) / 1000)),
    writes: createWrites(),
    reads: createReads(),
    logins: createLogins(tokenProvider.value),
    lessor: createLessor(),
    changes: createClusterChanges(),
    compaction: createCompaction(now),
    counters: createCounters(),
    labelledMetrics: createLabelledMetrics(),
  };
  if (state !== undefined) installState(member, state);
  growFile(member);
  if (config.boot === 'etcd' && !config.isJoining && records.length === 0) bootstrapCluster(member);
  const raftLines = takeOutputs(member);
  if (member.membership.members.length > 0) emitMembers(member, member.appliedIndex);
  // A member that joins a lean cluster must publish its name too, because it is not in the initial membership.
  if (config.boot === 'etcd' || config.isJoining) publishAttributes(member);
  advanceTicks(member);
  processReadys(member);
  member.compaction.compactor = createCompactor(config.options?.autoCompaction, now, currentRevision(member.kv));
  // The first startup log lines describe the store, which exists here only after log replay, so the outputs are reordered.
  const rest = takeOutputs(member);
  logStartupBeforeRaft(member, records.length === 0, state !== undefined, forced);
  member.outputs.push(...raftLines);
  logStartupAfterRaft(member);
  member.outputs.push(...rest);
  return member;
}

/** Bootstraps a new cluster: the log begins with one conf change per member, in ascending id order. */
function bootstrapCluster(member: Member): void {
  const members = [...member.config.cluster.members].sort((a, b) => byText(a.id, b.id));
  const error = bootstrap(
    member.raft,
    members.map((peer) => ({ id: peer.id, context: encodeMemberContext({ ...peer, clientUrls: [] }, undefined) })),
  );
  assert(error === undefined, 'a new member has an empty log, and peers', { error });
}

/** Rebuilds Raft's storage from the disk records, and returns it with the applied state of the latest snapshot. */
export function readDisk(
  config: MemberConfig,
  records: readonly DiskRecord[],
): { storage: MemoryStorage; state: StateSnapshot | undefined } {
  const storage = createStorage();
  let state: StateSnapshot | undefined;
  if (config.boot === 'lean') {
    // Membership comes from the config, as a snapshot that holds only the configuration (raft v3.7 accepts one at index 0).
    const voters = config.cluster.members.map((member) => member.id).sort(byText);
    const confState = { voters, votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
    applySnapshot(storage, { index: 0, term: 0, data: '', confState });
  }
  for (const record of records) {
    switch (record.type) {
      case 'snapshot':
        applySnapshot(storage, record.snapshot);
        state = record.state;
        break;
      case 'hardState':
        setHardState(storage, record.hardState);
        break;
      case 'entries':
        appendToStorage(storage, record.entries);
        break;
    }
  }
  return { storage, state };
}
