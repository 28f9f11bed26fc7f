/** The client history's chart: bars on a compressed time scale, their lanes, and the visible part. */
export { chartHistory, type HistoryBar, type HistoryChart, RETURN_OFFSET } from './historyChart.ts';
export { historyLanes } from './historyLanes.ts';
export * from './historyViewport.ts';
export * from './summarizeOperation.ts';
