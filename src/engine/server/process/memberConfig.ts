/** The startup configuration of a member. */
import type { LogIndex, MemberId, RaftRules } from '../../raft/index.ts';
import type { ClusterIdentity } from '../stateMachine/memberAndClusterIds.ts';
import type { ServerRules } from './safetyRules.ts';
import type { ServerOptions } from './serverFlags.ts';

/** Immutable, shared by copies. */
export interface MemberConfig {
  readonly id: MemberId;
  /** The cluster id and the initial members. */
  readonly cluster: ClusterIdentity;
  /**
   * 'lean': membership comes from the config and the log begins empty. 'etcd': as in the real server, the log begins with a conf
   * change for each member, and each member publishes its attributes through the log.
   */
  readonly boot: 'lean' | 'etcd';
  /** Joins an existing cluster instead of bootstrapping one. */
  readonly isJoining: boolean;
  /** etcd: --force-new-cluster. */
  readonly forceNewCluster?: boolean;
  /** The member's own name and URLs. It publishes the name and client URLs after starting. */
  readonly attributes: { readonly name: string; readonly peerUrls: readonly string[]; readonly clientUrls: readonly string[] };
  /** Entries that are applied between two snapshots on the disk. etcd: --snapshot-count. */
  readonly snapshotCount: number;
  /** Entries kept in memory before a snapshot's index, for lagging followers. etcd: --snapshot-catchup-entries. */
  readonly catchUpEntries: number;
  /** Raft's storage mode. etcd's server writes synchronously. */
  readonly storageWrites: 'sync' | 'async';
  /** The disk position after the boot records, minus their number. */
  readonly diskStart: number;
  /** Seed of the member's own random stream. */
  readonly seed: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** Wall time at virtual 0, ms since 1970: request ids derive from it. */
  readonly epoch: number;
  /** Process flags. Default: etcd's defaults. */
  readonly options?: ServerOptions;
  /** Backend quota in bytes. 0 or undefined: etcd's default of 2 GiB; negative: no quota. */
  readonly quotaBytes?: number;
  /** Pinned election timeouts in ticks. Default: random. */
  readonly electionTimeouts?: readonly number[];
  /** Limits each MsgApp to one entry. Default: as many as fit. */
  readonly oneEntry?: boolean;
  /** Entries that the store on disk counts as applied although it lacks their changes. They are not executed. Default: none. */
  readonly lostChanges?: readonly LogIndex[];
  readonly raftRules: RaftRules;
  readonly serverRules: ServerRules;
}
