/** Public API of the client checkers. */
export { checkClients } from './checkClients.ts';
export type { ClientFact, ClientFindings, ClientRule, ClientViolation } from './findings.ts';
export { clientHistoryAt } from './historyQuery.ts';
export type { HistoryOperation, HistoryPage, HistoryWindow } from './operation.ts';
export { type ClientChecker, createClientChecker } from './state.ts';
