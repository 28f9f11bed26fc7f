/** The entry of the invariant monitor's lazy chunk. */
export {
  checkReleased,
  clientHistoryAt,
  createMonitor,
  firstExceptions,
  invariantReport,
  watchRun,
  writesAfterSnapshot,
} from '../../sim/index.ts';
