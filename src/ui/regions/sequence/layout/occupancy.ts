/** A coarse bitmap of what has been drawn, so that glyphs and labels can be placed without overlaps in constant time. */
import type { DiagramBox, DiagramPoint } from './primitives.ts';

export interface Occupancy {
  /** Reserves the box of a glyph, a mark or a label. */
  addBox(box: DiagramBox): void;
  addLine(from: DiagramPoint, to: DiagramPoint): void;
  addLane(y: number): void;
  /** The share of a box that lines and lanes cross; Infinity if it overlaps a reserved box or leaves the bounds. */
  costOf(box: DiagramBox, ignoresLanes?: boolean): number;
}

const CELL = 3;
const LINE = 1;
const LANE = 2;
const RESERVED = 3;

export function createOccupancy(bounds: DiagramBox): Occupancy {
  const columns = Math.max(0, Math.ceil(bounds.width / CELL));
  const rows = Math.max(0, Math.ceil(bounds.height / CELL));
  const cells = new Uint8Array(columns * rows);
  const columnOf = (x: number) => Math.max(0, Math.min(columns - 1, Math.floor((x - bounds.x) / CELL)));
  const rowOf = (y: number) => Math.max(0, Math.min(rows - 1, Math.floor((y - bounds.y) / CELL)));
  return {
    addBox({ x, y, width, height }) {
      const first = columnOf(x);
      const last = columnOf(x + width);
      for (let row = rowOf(y); row <= rowOf(y + height); row++)
        cells.fill(RESERVED, row * columns + first, row * columns + last + 1);
    },
    addLine(from, to) {
      const steps = Math.max(1, Math.ceil(Math.max(Math.abs(to.x - from.x), Math.abs(to.y - from.y)) / CELL));
      for (let step = 0; step <= steps; step++) {
        const fraction = step / steps;
        const cell = rowOf(from.y + fraction * (to.y - from.y)) * columns + columnOf(from.x + fraction * (to.x - from.x));
        if (cells[cell] !== RESERVED) cells[cell] = LINE;
      }
    },
    addLane(y) {
      cells.fill(LANE, rowOf(y) * columns, (rowOf(y) + 1) * columns);
    },
    costOf({ x, y, width, height }, ignoresLanes = false) {
      const isInside =
        x >= bounds.x && y >= bounds.y && x + width <= bounds.x + bounds.width && y + height <= bounds.y + bounds.height;
      if (!isInside) return Number.POSITIVE_INFINITY;
      const first = columnOf(x);
      const last = columnOf(x + width);
      const top = rowOf(y);
      const bottom = rowOf(y + height);
      let crossed = 0;
      for (let row = top; row <= bottom; row++) {
        for (let column = first; column <= last; column++) {
          const cell = cells[row * columns + column];
          if (cell === RESERVED) return Number.POSITIVE_INFINITY;
          if (cell === LINE || (cell === LANE && !ignoresLanes)) crossed++;
        }
      }
      return crossed / ((last - first + 1) * (bottom - top + 1));
    },
  };
}

export function boxAround({ x, y }: DiagramPoint, width: number, height = width): DiagramBox {
  return { x: x - width / 2, y: y - height / 2, width, height };
}
