/** Public API of the Raft engine. Start reading at `raft.ts` (the driver's functions) and `step.ts` (message handling). */

export { applyConfChange } from './applyConfChange.ts';
export {
  applySimpleChange,
  type ChangeContext,
  enterJoint,
  invariantError,
  leaveJoint,
  restoreMembership,
  type TrackedConfig,
} from './confChange.ts';
export { decodeConfChange, encodeConfChange } from './confCodec.ts';
export { configError, type RaftConfig, raftConfig } from './config.ts';
export * from './describe.ts';
export { makeEntry, payloadSize } from './entry.ts';
export { assertRaftInvariants } from './invariants.ts';
export { labAcceptsOlderTerm } from './labHooks.ts';
export { describeConfig, formatLogLine, LOG_LEVELS, type LogLevel, type LogLine } from './logLines.ts';
export { createMessage, isLocalMessage, isLocalTarget, isResponseMessage } from './message.ts';
export { RaftPanic } from './panic.ts';
export { describeProgress, type Progress } from './progress.ts';
export { jointVoteResult, quorumIndex, voteResult } from './quorum.ts';
export * from './raft.ts';
export { decodePosition } from './readTracker.ts';
export { advance, hasReady, ready } from './ready.ts';
export { etcdRules, type RaftRules, type VoteResult } from './rules.ts';
export { isEmptyHardState, type Raft, type StepObserver } from './state.ts';
export { confStateOf, progressViews, status, statusJson } from './status.ts';
export {
  appendToStorage,
  applySnapshot,
  cloneStorage,
  compactStorage,
  createSnapshot,
  createStorage,
  type MemoryStorage,
  setHardState,
  storageEntries,
  storageFirstIndex,
  storageLastIndex,
  storageSnapshot,
  storageTerm,
} from './storage.ts';
export { EMPTY_CONFIG, isQuorumActive, trackerQuorumIndex } from './tracker.ts';
export * from './types.ts';
export { takeVoteRefusals } from './voteRefusals.ts';
