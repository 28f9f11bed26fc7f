/** Public API of the invariant checkers. */
export {
  type ClientCall,
  type ClientHistory,
  checkLinearizability,
  checkReadsByRevision,
  checkRevisionOrder,
  createClientHistory,
  recordClientCalls,
} from './clientHistory.ts';
export { isLinearizable, type RegisterOperation } from './linearizability.ts';
export { checkRows, createSafetyChecker, type SafetyChecker } from './raftSafety.ts';
export { checkAgreement, checkLogs, checkStores, type RunningMembers } from './replicaConsistency.ts';
export { type CheckedInvariant, makeViolation, type Violation } from './violation.ts';
