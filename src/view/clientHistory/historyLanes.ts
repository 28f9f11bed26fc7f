/** Divides a chart's height among the rows of its clients. Heights count rows that have room for a label. */
import { WORKLOAD_CLIENT } from '../../sim/index.ts';
import type { HistoryBar } from './historyChart.ts';

interface Band {
  readonly top: number;
  readonly height: number;
}

export interface HistoryLane extends Band {
  readonly client: number;
  /** By `HistoryBar.row`. A row that is not shown is absent. */
  readonly rows: ReadonlyMap<number, Band>;
}

export interface LaneOptions {
  /** The number of labelled rows that fit. */
  readonly capacity: number;
  /** False if the bars are too short for labels anyway. */
  readonly wantsLabels: boolean;
  /** The call of the selected operation. */
  readonly selected: number | undefined;
}

interface Row {
  readonly client: number;
  readonly row: number;
  readonly bars: HistoryBar[];
}

/**
 * The lanes, by client ordinal. If the rows exceed the capacity, only those with visible bars are kept. If they still do, the most
 * important keep their height and the others share the rest as thin lines: first comes the selected operation, then the user's
 * clients, then the rows with the most bars.
 */
export function historyLanes(
  all: readonly HistoryBar[],
  visible: readonly HistoryBar[],
  { capacity, wantsLabels, selected }: LaneOptions,
): readonly HistoryLane[] {
  const everyRow = rowsOf(all);
  const rows = everyRow.length <= capacity || visible.length === 0 ? everyRow : rowsOf(visible);
  const hasSelected = ({ bars }: Row) => Number(bars.some(({ operation }) => operation.call === selected));
  const isUserRow = ({ client }: Row) => Number(client !== WORKLOAD_CLIENT);
  const ranked = rows.toSorted(
    (a, b) => hasSelected(b) - hasSelected(a) || isUserRow(b) - isUserRow(a) || b.bars.length - a.bars.length,
  );
  const full = new Set(rows.length <= capacity ? rows : ranked.slice(0, wantsLabels ? Math.max(0, capacity - 1) : 0));
  const thinHeight = Math.max(1, capacity - full.size) / (rows.length - full.size);

  const lanes = new Map<number, HistoryLane & { readonly rows: Map<number, Band> }>();
  let top = 0;
  for (const each of rows.sort((a, b) => a.client - b.client || Number(full.has(b)) - Number(full.has(a)) || a.row - b.row)) {
    const { client, row } = each;
    const height = full.has(each) ? 1 : thinHeight;
    const lane = lanes.get(client) ?? { client, top, height: 0, rows: new Map<number, Band>() };
    lane.rows.set(row, { top, height });
    lanes.set(client, { ...lane, height: lane.height + height });
    top += height;
  }
  return [...lanes.values()];
}

function rowsOf(bars: readonly HistoryBar[]): Row[] {
  const rows = new Map<string, Row>();
  for (const bar of bars) {
    const { client } = bar.operation;
    const { row } = bar;
    const found = rows.get(`${client} ${row}`) ?? { client, row, bars: [] };
    found.bars.push(bar);
    rows.set(`${client} ${row}`, found);
  }
  return [...rows.values()];
}
