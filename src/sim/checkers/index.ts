/** Public API of the invariant checkers. */

export { type ClientCall, type ClientHistory, createClientHistory, recordClientCalls } from './clientHistory.ts';
export type { ResponseDetail } from './clients/findings.ts';
export { clientHistoryAt, countUndecidedKeys, writesAfterSnapshot } from './clients/historyQuery.ts';
export { execute as executeInModel } from './clients/modelRequests.ts';
export { type AppliedEntry, changesIn, pairsAt, revisionOf } from './clients/modelStore.ts';
export type { CheckFinding, HistoryOperation, HistoryPage, HistoryWindow, LaterWrites } from './clients/operation.ts';
export type { ClientModel } from './clients/state.ts';
export { describeViolation, exactSeconds } from './describeViolation.ts';
export type { Baseline, EntrySummary, Fact, FactOf, LostEntries, StoreSummary } from './facts.ts';
export { checkAgreement } from './finalAgreement.ts';
export type { ExcusedDamage, FirstExceptions } from './findings.ts';
export { firstExceptions } from './findings.ts';
export { checkReleased, createMonitor, type MemberPanic, type Monitor, violationsOf, watchRun } from './monitor.ts';
export { type InvariantReport, type InvariantStatus, invariantReport } from './report.ts';
export {
  type CheckedInvariant,
  type Invariant,
  invariantOf,
  isSupportingRule,
  makeViolation,
  type Violation,
} from './violation.ts';
