/**
 * A time scale that keeps only the order of events, like that of Porcupine's visualizer. Every instant gets the least position that
 * leaves the required distances, so a request of 2 ms and an idle minute take similar room. Positions are in ems.
 */
import { firstWhere } from '../../base/index.ts';

/** The instant `to` must be at least `distance` after the earlier instant `from`. */
export interface MinDistance {
  readonly from: number;
  readonly to: number;
  readonly distance: number;
}

/** Strictly increasing and piecewise linear. Times and positions outside it are clamped. */
export interface CompressedScale {
  readonly length: number;
  positionOf(time: number): number;
  timeAt(position: number): number;
}

/** @param step the least distance between two instants */
export function createCompressedScale(
  instants: readonly number[],
  distances: readonly MinDistance[],
  step: number,
): CompressedScale {
  const times = [...new Set([...instants, ...distances.flatMap(({ from, to }) => [from, to])])].sort((a, b) => a - b);
  const pending = distances.toSorted((a, b) => b.to - a.to);
  const placed = new Map<number, number>();
  let position = -step;
  for (const time of times) {
    position += step;
    for (let next = pending.at(-1); next?.to === time; next = pending.at(-1)) {
      position = Math.max(position, (placed.get(next.from) ?? 0) + next.distance);
      pending.pop();
    }
    placed.set(time, position);
  }
  const positions = [...placed.values()];
  return {
    length: positions.at(-1) ?? 0,
    positionOf: (time) => interpolate(times, positions, time),
    timeAt: (at) => interpolate(positions, times, at),
  };
}

function interpolate(inputs: readonly number[], outputs: readonly number[], input: number): number {
  const next = firstWhere(inputs.length, (i) => (inputs[i] ?? 0) > input);
  const x0 = inputs[next - 1];
  const x1 = inputs[next];
  const y0 = outputs[next - 1];
  const y1 = outputs[next];
  if (x0 === undefined || x1 === undefined || y0 === undefined || y1 === undefined) return y0 ?? y1 ?? 0;
  return y0 + ((input - x0) / (x1 - x0)) * (y1 - y0);
}
