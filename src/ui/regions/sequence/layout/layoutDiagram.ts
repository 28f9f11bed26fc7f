/** Lays out the diagram with Details as drawing primitives, and finds the event at a point. It needs no DOM. */

import { detailOf } from '../../../../view/index.ts';
import { distanceToSegment } from '../../stage/geometry/primitives.ts';
import { layoutAxis } from './axis.ts';
import { layoutFaults } from './faults.ts';
import { layoutLanes, layoutTicks } from './lanes.ts';
import { layoutMarks } from './marks.ts';
import { isTransfer, layoutMessages } from './messages.ts';
import type { Diagram, DiagramInput, DiagramPoint } from './primitives.ts';
import { detailedGeometry } from './rows.ts';
import { createLayoutContext, diagramOf, placeLabels } from './sheet.ts';

/** Events are drawn one by one while each has this much of the width, px. A narrow diagram still has room for an election. */
const PX_PER_EVENT = 3;
const MIN_EVENTS = 240;

export function layoutDiagram(input: DiagramInput): Diagram {
  const context = createLayoutContext(input, detailedGeometry(input));
  const { plot } = context;
  const untilLive = { ...input.range, to: Math.min(input.range.to, input.live) };
  const { events, folded } = detailOf(input.index, untilLive, input.filter, Math.max(MIN_EVENTS, plot.width / PX_PER_EVENT));
  const laneEvents = events.filter((event) => !isTransfer(event));
  layoutLanes(context);
  layoutTicks(context, folded);
  if (!input.filter.hidden.includes('fault')) layoutFaults(context, laneEvents);
  layoutMarks(context, laneEvents);
  layoutMessages(context, events.filter(isTransfer));
  placeLabels(context);
  layoutAxis(context);
  return diagramOf(context, folded.length > 0);
}

/** A mark or glyph wins over a line that is up to this much nearer, px. */
const POINT_BONUS = 6;

/** The id of the nearest event within `reach` px. */
export function eventAtPoint({ targets }: Diagram, point: DiagramPoint, reach: number): number | undefined {
  let nearest: number | undefined;
  let minDistance = reach;
  for (const target of targets) {
    const distance = distanceToSegment(target, point) - (target.from === target.to ? POINT_BONUS : 0);
    if (distance >= minDistance) continue;
    minDistance = distance;
    nearest = target.id;
  }
  return nearest;
}

/** The id of the drawn event after (1) or before (-1) another. Without another, it is the first or the last. */
export function adjacentTarget({ targets }: Diagram, id: number | undefined, direction: 1 | -1): number | undefined {
  const ids = targets.map((target) => target.id).sort((a, b) => direction * (a - b));
  return ids.find((each) => id === undefined || direction * (each - id) > 0);
}
