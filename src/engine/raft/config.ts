/** Options of a Raft node, with defaults and validation. */
import { ZERO_ID } from '../../base/index.ts';
import type { LogLevel } from './logLines.ts';
import { APPEND_THREAD, APPLY_THREAD, type LogIndex, type MemberId, type ReadOnlyOption } from './types.ts';

/** Options of one member (etcd: raft.Config). Immutable; shared by copies. {@link raftConfig} fills in etcd's defaults. */
export interface RaftConfig {
  readonly id: MemberId;
  /** Ticks without a leader before an election; the randomized timeout lies in [electionTicks, 2 · electionTicks). */
  readonly electionTicks: number;
  /** Must be below `electionTicks`, or followers would time out between the heartbeats of a healthy leader. Raft §5.6. */
  readonly heartbeatTicks: number;
  /** On a restart, the last index that the application has applied. Entries up to it are not returned for applying again. */
  readonly applied: LogIndex;
  /** Writes and applies become messages to two storage threads, so that a slow disk does not hold up the next Ready. */
  readonly asyncStorageWrites: boolean;
  /** Encoded bytes of entries in one MsgApp; 0 = at most one entry, Infinity = no limit. */
  readonly maxSizePerMsg: number;
  /** Encoded bytes handed out for applying and not yet acknowledged; 0 = as `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady: number;
  /** Payload bytes of a leader's uncommitted tail, which grows with every proposal while it has no quorum; 0 = no limit. */
  readonly maxUncommittedEntriesSize: number;
  /** Limit on in-flight MsgApp messages per follower. */
  readonly maxInflightMsgs: number;
  /** Soft limit on in-flight payload bytes per follower; 0 = no limit. */
  readonly maxInflightBytes: number;
  /** A leader that hears from no quorum steps down; vote requests are ignored while a leader is live. Thesis §6.2, §4.2.3. */
  readonly checkQuorum: boolean;
  /** Runs a PreVote round before incrementing the term, so that a partitioned member cannot disrupt the cluster. Thesis §9.6. */
  readonly preVote: boolean;
  readonly readOnlyOption: ReadOnlyOption;
  /** A follower drops proposals: needed if entries contain something that only the leader may decide, such as a time. */
  readonly disableProposalForwarding: boolean;
  /** The leader admits every conf change. The application must then keep them one at a time itself; see `admitConfChanges`. */
  readonly disableConfChangeValidation: boolean;
  /** A leader steps down when it applies its own removal or demotion. Otherwise its heartbeats go on delaying the next election. */
  readonly stepDownOnRemoval: boolean;
  /** Lines below this level are not generated. */
  readonly logLevel: LogLevel;
  /** Pinned election timeouts in ticks, used cyclically. If undefined or empty, timeouts are drawn from the seed. */
  readonly electionTimeouts: readonly number[] | undefined;
  /** Seed of the member's own stream of election timeouts. */
  readonly seed: number;
}

/** Fills in defaults. As in etcd-io/raft, `id`, the tick counts and `maxInflightMsgs` are required. */
export function raftConfig(
  options: Partial<RaftConfig> & Pick<RaftConfig, 'id' | 'electionTicks' | 'heartbeatTicks' | 'maxInflightMsgs'>,
): RaftConfig {
  return {
    id: options.id,
    electionTicks: options.electionTicks,
    heartbeatTicks: options.heartbeatTicks,
    applied: options.applied ?? 0,
    asyncStorageWrites: options.asyncStorageWrites ?? false,
    maxSizePerMsg: options.maxSizePerMsg ?? 0,
    maxCommittedSizePerReady: options.maxCommittedSizePerReady ?? 0,
    maxUncommittedEntriesSize: options.maxUncommittedEntriesSize ?? 0,
    maxInflightMsgs: options.maxInflightMsgs,
    maxInflightBytes: options.maxInflightBytes ?? 0,
    checkQuorum: options.checkQuorum ?? false,
    preVote: options.preVote ?? false,
    readOnlyOption: options.readOnlyOption ?? 'safe',
    disableProposalForwarding: options.disableProposalForwarding ?? false,
    disableConfChangeValidation: options.disableConfChangeValidation ?? false,
    stepDownOnRemoval: options.stepDownOnRemoval ?? false,
    logLevel: options.logLevel ?? 'INFO',
    electionTimeouts: options.electionTimeouts,
    seed: options.seed ?? 0,
  };
}

/** Validates a config in etcd's order and returns etcd's error text, or undefined (etcd-io/raft:raft.go, validate). */
export function configError(config: RaftConfig, hasStorage: boolean): string | undefined {
  if (config.id === ZERO_ID) return 'cannot use none as id';
  if (config.id === APPEND_THREAD || config.id === APPLY_THREAD) return 'cannot use local target as id';
  if (config.heartbeatTicks <= 0) return 'heartbeat tick must be greater than 0';
  if (config.electionTicks <= config.heartbeatTicks) return 'election tick must be greater than heartbeat tick';
  if (!hasStorage) return 'storage cannot be nil';
  if (config.maxInflightMsgs <= 0) return 'max inflight messages must be greater than 0';
  if (config.maxInflightBytes !== 0 && config.maxInflightBytes < config.maxSizePerMsg) {
    return 'max inflight bytes must be >= max message size';
  }
  // Without CheckQuorum the lease never ends: a cut-off leader would serve stale reads for as long as it is cut off.
  if (config.readOnlyOption === 'leaseBased' && !config.checkQuorum) {
    return 'CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased';
  }
  return undefined;
}

/** Replaces the special value 0 with the limit that it means. */
export function resolveConfig(config: RaftConfig): RaftConfig {
  return {
    ...config,
    maxUncommittedEntriesSize: config.maxUncommittedEntriesSize === 0 ? Number.POSITIVE_INFINITY : config.maxUncommittedEntriesSize,
    maxCommittedSizePerReady: config.maxCommittedSizePerReady === 0 ? config.maxSizePerMsg : config.maxCommittedSizePerReady,
    maxInflightBytes: config.maxInflightBytes === 0 ? Number.POSITIVE_INFINITY : config.maxInflightBytes,
  };
}
