/**
 * Places a client history's operations as bars on a compressed time scale, in a row per client. Positions and widths are in ems.
 */
import type { HistoryOperation } from '../../sim/index.ts';
import { type CompressedScale, createCompressedScale, type MinDistance } from './compressedScale.ts';

export interface HistoryBar {
  readonly operation: HistoryOperation;
  /** Within its client's lane, from 0. A client has several rows if its operations overlap. */
  readonly row: number;
  readonly from: number;
  readonly to: number;
  /** Beyond `to` if the outcome is unknown, because the operation may still take effect. */
  readonly tailTo: number;
  readonly point: number | undefined;
}

export interface HistoryChart {
  readonly scale: CompressedScale;
  /** In the order of their calls. */
  readonly bars: readonly HistoryBar[];
  /** The bars that have a linearization point, in the order of those points. */
  readonly linearization: readonly HistoryBar[];
  /** The middles of the long intervals in which no operation was open. */
  readonly idleGaps: readonly number[];
}

/**
 * Within one µs, calls come first, then linearization points, then returns. So every bar has a length and contains its point, and
 * an operation that is called as another returns overlaps it, as it does for the checker.
 */
export const RETURN_OFFSET = 0.5;
const DEFAULT_STEP = 0.8;
const TAIL = 2;
const IDLE_WIDTH = 2.4;
/** Virtual µs. */
const MIN_IDLE_TIME = 100_000;

/**
 * @param operations in the order of their calls
 * @param until where open operations end
 * @param widthOf the least width of an operation's bar
 * @param step the least distance between two instants
 */
export function chartHistory(
  operations: readonly HistoryOperation[],
  until: number,
  widthOf: (operation: HistoryOperation) => number,
  step: number = DEFAULT_STEP,
): HistoryChart {
  const endOf = ({ called, returned }: HistoryOperation) => Math.max(called, returned ?? until) + RETURN_OFFSET;
  /** A tail takes no time, only room. */
  const tailEndOf = (operation: HistoryOperation) => endOf(operation) + (operation.status === 'unknown' ? RETURN_OFFSET / 2 : 0);
  const pointTimes = orderPoints(operations);
  const distances: MinDistance[] = [];
  const idle: MinDistance[] = [];
  let busyUntil: number | undefined;
  for (const operation of operations) {
    const from = operation.called;
    const to = endOf(operation);
    const point = pointTimes.get(operation);
    const width = widthOf(operation);
    distances.push({ from, to, distance: width });
    if (point !== undefined && point < to) distances.push({ from, to: point, distance: width / 2 });
    if (operation.status === 'unknown') distances.push({ from: to, to: tailEndOf(operation), distance: TAIL });
    if (busyUntil !== undefined && from - busyUntil >= MIN_IDLE_TIME)
      idle.push({ from: busyUntil, to: from, distance: IDLE_WIDTH });
    busyUntil = Math.max(busyUntil ?? 0, tailEndOf(operation), point ?? 0);
  }
  const scale = createCompressedScale([...pointTimes.values(), until + RETURN_OFFSET], [...distances, ...idle], step);

  /** By client: where the latest bar of each of its rows ends. */
  const rowEnds = new Map<number, number[]>();
  const bars = new Map<HistoryOperation, HistoryBar>();
  for (const operation of operations) {
    const pointTime = pointTimes.get(operation);
    const point = pointTime === undefined ? undefined : scale.positionOf(pointTime);
    const from = scale.positionOf(operation.called);
    const to = scale.positionOf(endOf(operation));
    const tailTo = Math.max(scale.positionOf(tailEndOf(operation)), point ?? 0);
    const ends = rowEnds.get(operation.client) ?? [];
    const free = ends.findIndex((end) => end < from);
    const row = free < 0 ? ends.length : free;
    ends[row] = tailTo;
    rowEnds.set(operation.client, ends);
    bars.set(operation, { operation, row, from, to, tailTo, point });
  }
  return {
    scale,
    bars: [...bars.values()],
    linearization: [...pointTimes.keys()].flatMap((operation) => bars.get(operation) ?? []),
    idleGaps: idle.map(({ from, to }) => (scale.positionOf(from) + scale.positionOf(to)) / 2),
  };
}

/** Gives each linearization point an instant of its own. The map is in their order. */
function orderPoints(operations: readonly HistoryOperation[]): Map<HistoryOperation, number> {
  const isRead = ({ request }: HistoryOperation) => Number(request.type === 'range');
  const points = operations
    .flatMap((operation) => (operation.point === undefined ? [] : { operation, ...operation.point }))
    .sort((a, b) => a.at - b.at || a.revision - b.revision || isRead(a.operation) - isRead(b.operation));
  return new Map(points.map(({ operation, at }, i) => [operation, at + (RETURN_OFFSET * (i + 1)) / (points.length + 1)]));
}
