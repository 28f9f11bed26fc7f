/** Public API of the Store view's data. */
export { buildStoreChart, type StoreOverlays } from './buildStoreChart.ts';
export { countGuardedWrites, hasComparedModRevision } from './guardedWrites.ts';
export * from './keyData.ts';
export { findVersion, type KeyListing, type KeyListingOptions, listKeys } from './keyListing.ts';
export * from './leaseData.ts';
export { leasesOf } from './leasesQuery.ts';
export { appliedLease } from './pastStore.ts';
export type * from './storeChart.ts';
export { storeChartAt } from './storeChartQuery.ts';
export { rangeKind, slashPrefix } from './storeRows.ts';
export { storeSubject, withoutOutcomes, withoutPredictions, withTraceFacts } from './storeSubject.ts';
export { cropColumns, cropRows } from './storeWindow.ts';
export * from './watchData.ts';
