/** The data of the inspector's entry and request views. */
export { entryReport } from './entryReport.ts';
export { conflictingTerms, type EntryHolder, type EntryStatus, entryStatus } from './entryStatus.ts';
export { requestReport } from './requestReport.ts';
export { txnReport } from './txnReport.ts';
export type * from './types.ts';
