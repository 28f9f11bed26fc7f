/** Public API of the invariant checkers. */

export type { Availability, WaitingRequest } from './availability.ts';
export {
  type ClientCall,
  type ClientHistory,
  checkLinearizability,
  checkReadsByRevision,
  checkRevisionOrder,
  createClientHistory,
  recordClientCalls,
} from './clientHistory.ts';
export type { AcknowledgedWrite, Baseline, EntrySummary, Fact, FactOf, Loss, StoreSummary } from './facts.ts';
export { checkAgreement } from './finalAgreement.ts';
export { isLinearizable, type RegisterOperation } from './linearizability.ts';
export { checkReleased, createMonitor, type MemberPanic, type Monitor, watchRun } from './monitor.ts';
export { type InvariantReport, type InvariantStatus, invariantReport } from './report.ts';
export {
  type CheckedInvariant,
  INVARIANTS,
  type Invariant,
  invariantOf,
  isSupportingRule,
  makeViolation,
  type Violation,
} from './violation.ts';
