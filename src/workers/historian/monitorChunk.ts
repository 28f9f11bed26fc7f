/** The entry of the invariant monitor's lazy chunk. */
export { checkReleased, createMonitor, invariantReport, watchRun } from '../../sim/index.ts';
