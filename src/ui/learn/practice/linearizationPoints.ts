/** Places the linearization points of a valid order on its operations' bars. */
import type { KeyOperation } from '../../../practice/index.ts';

const SPREADING_PASSES = 8;

/**
 * Ascending times, each inside its operation.
 * @param horizon after every end; a timed-out put may take effect until then
 */
export function linearizationPoints(order: readonly KeyOperation[], horizon: number): readonly number[] {
  const endOf = ({ end, isTimedOut }: KeyOperation) => (isTimedOut ? horizon : end);
  const points = order.map((_, i) => {
    const earliest = Math.max(...order.slice(0, i + 1).map(({ call }) => call));
    const latest = Math.min(...order.slice(i).map(endOf));
    return earliest + ((latest - earliest) * (i + 1)) / (order.length + 1);
  });
  // Centring each point between its neighbours and its bar's ends keeps the order, and makes it easier to see.
  for (let pass = 0; pass < SPREADING_PASSES; pass++)
    for (const [i, operation] of order.entries())
      points[i] = (Math.max(operation.call, points[i - 1] ?? 0) + Math.min(endOf(operation), points[i + 1] ?? horizon)) / 2;
  return points;
}
