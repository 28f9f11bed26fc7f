/** Public API of the etcd member: booting, input handling, state types and snapshot files. */
export * from './api/errors.ts';
export type * from './api/index.ts';
export { COMPARE_OPERATORS } from './api/index.ts';
export { bootMember, readDisk } from './boot.ts';
export { isReadOnly } from './calls/txn.ts';
export { isLeaderless } from './calls/watches.ts';
export { type BootstrapFailure, checkBootstrap, rejectedStart } from './cluster/bootstrapCheck.ts';
export { annotateFields } from './codec/annotate.ts';
export { InternalRaftRequest } from './codec/logMessages.ts';
export {
  type ClusterCommand,
  decodeClusterCommand,
  decodeCommand,
  decodeRequestId,
  encodeCommand,
  type LoggedRequest,
} from './codec/requestCodec.ts';
export { handleInput, observePeer, takeOutputs } from './memberLoop.ts';
export type {
  DiskRecord,
  MemberInput,
  MemberOutput,
  PeerCondition,
  PeerMessage,
  PeerObservation,
} from './process/inputsAndOutputs.ts';
export type { MemberConfig } from './process/memberConfig.ts';
export { etcdServerRules, type ServerRules } from './process/safetyRules.ts';
export {
  type AutoCompaction,
  electionTicks,
  type FeatureGate,
  maxMessageBytes,
  optionsError,
  type ServerOptions,
  tickIntervalOf,
} from './process/serverFlags.ts';
export type { ServerLine } from './process/serverLogLine.ts';
export { restoredRecords } from './restore/restore.ts';
export { type RestoreOptions, readRestoreOptions } from './restore/restoreOptions.ts';
export { decodeSnapshotFile, encodeSnapshotFile, type SnapshotFileError, snapshotFileId } from './restore/snapshotFile.ts';
export { countKeys, snapshotStatus } from './restore/snapshotStatus.ts';
export { findInvalidPath } from './restore/validateSnapshot.ts';
export { cloneMember, type Member, memberDigest, type ServerStep } from './state/memberState.ts';
export { type PutHeadroom, putHeadroom } from './state/quota.ts';
export { type ClusterIdentity, identifyCluster, type MemberAddress } from './stateMachine/memberAndClusterIds.ts';
export { decodeMemberContext, quorumOf } from './stateMachine/membership.ts';
export { captureState, type StateSnapshot } from './stateMachine/stateSnapshot.ts';
