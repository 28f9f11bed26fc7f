/** The entry of the invariant monitor's lazy chunk. */
export { checkReleased, clientHistoryAt, createMonitor, invariantReport, watchRun, writesAfterSnapshot } from '../../sim/index.ts';
