/** The data of the inspector's entry and request views. */
export { type EntryHolder, entryHolders } from './entryHolders.ts';
export { entryReport } from './entryReport.ts';
export { requestReport } from './requestReport.ts';
export { txnReport } from './txnReport.ts';
export type * from './types.ts';
