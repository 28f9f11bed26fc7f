/** The client history's chart: bars on a compressed time scale, their lanes, and the visible part; and the checker's verdict. */
export { chartHistory, type HistoryBar, type HistoryChart, RETURN_OFFSET } from './historyChart.ts';
export { historyLanes } from './historyLanes.ts';
export * from './historyVerdict.ts';
export * from './historyViewport.ts';
export * from './operationState.ts';
export * from './summarizeOperation.ts';
