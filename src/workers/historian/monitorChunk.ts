/** The entry of the invariant monitor's lazy chunk. */
export { checkReleased, clientHistoryAt, createMonitor, invariantReport, watchRun } from '../../sim/index.ts';
