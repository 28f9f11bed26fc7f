/** Public API of the invariant checkers. */
export {
  type ClientCall,
  type ClientHistory,
  checkLinearizability,
  checkReadsByRevision,
  checkRevisionOrder,
  createClientHistory,
  noteClients,
} from './clientHistory.ts';
export { checkAgreement, checkLogs, checkStores, type RunningMembers } from './replicaConsistency.ts';
export { isLinearizable, type RegisterOperation } from './linearizability.ts';
export { checkRows, createSafetyChecker, type SafetyChecker } from './raftSafety.ts';
export { type CheckedRule, makeViolation, type Violation } from './violation.ts';
