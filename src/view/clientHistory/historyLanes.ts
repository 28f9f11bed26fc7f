/** Divides a chart's height among the rows of its clients. */
import { WORKLOAD_CLIENT } from '../../sim/index.ts';
import type { HistoryBar } from './historyChart.ts';

/** `top` and `height` count rows of a usual client. */
export interface HistoryLane {
  readonly client: number;
  readonly top: number;
  readonly height: number;
  /** The bars' rows that it shows, ascending. They share its height equally. */
  readonly rows: readonly number[];
}

/**
 * The lanes, by client ordinal. If the rows exceed the capacity, only those with visible bars are kept, and then the workload's rows
 * become thin, so that the user's own requests keep their labels.
 *
 * @param capacity the number of rows that have room for labels
 */
export function historyLanes(all: readonly HistoryBar[], visible: readonly HistoryBar[], capacity: number): readonly HistoryLane[] {
  const countOf = (lanes: ReturnType<typeof rowsByClient>) => lanes.reduce((sum, { rows }) => sum + rows.length, 0);
  const everyRow = rowsByClient(all);
  const lanes = countOf(everyRow) <= capacity || visible.length === 0 ? everyRow : rowsByClient(visible);
  const workloadRoom = Math.max(1, capacity - countOf(lanes.filter(({ client }) => client !== WORKLOAD_CLIENT)));
  let bottom = 0;
  return lanes.map(({ client, rows }) => {
    const height = client === WORKLOAD_CLIENT ? Math.min(rows.length, workloadRoom) : rows.length;
    bottom += height;
    return { client, rows, height, top: bottom - height };
  });
}

function rowsByClient(bars: readonly HistoryBar[]): readonly Pick<HistoryLane, 'client' | 'rows'>[] {
  const byClient = new Map<number, Set<number>>();
  for (const { operation, row } of bars)
    byClient.set(operation.client, (byClient.get(operation.client) ?? new Set<number>()).add(row));
  return [...byClient]
    .map(([client, rows]) => ({ client, rows: [...rows].sort((a, b) => a - b) }))
    .sort((a, b) => a.client - b.client);
}
