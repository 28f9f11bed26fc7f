/** Lays out the plain diagram, which shows one exchange like a figure in a textbook. */
import { faultBandsIn, type SequenceExchange } from '../../../../view/index.ts';
import { layoutFaults } from '../layout/faults.ts';
import { roleLine } from '../layout/lanes.ts';
import { isTransfer } from '../layout/messages.ts';
import { boxAround } from '../layout/occupancy.ts';
import type { Diagram, DiagramInput } from '../layout/primitives.ts';
import { anchorsOnLane, createLayoutContext, diagramOf, type LayoutContext, placeLabels, RANK } from '../layout/sheet.ts';
import { layoutFooter } from './footer.ts';
import { type PlainGeometry, plainGeometry } from './geometry.ts';
import { layoutEarlierNote, layoutPhases, layoutTitle } from './phaseBands.ts';
import { layoutArrivals, layoutPlainMarks } from './plainMarks.ts';
import { layoutWaves } from './waves.ts';

export function layoutExchange(input: DiagramInput, exchange: SequenceExchange): Diagram {
  const geometry = plainGeometry(input, exchange);
  // The deciding path is already strong, so a selection fades nothing.
  const highlight = input.highlight && { ...input.highlight, cone: undefined };
  // A message that is still held, or very slow, ends at the edge of the plot.
  const live = Math.min(input.live, geometry.endTime);
  const context = createLayoutContext({ ...input, highlight, live }, geometry);
  const laneEvents = exchange.events.filter((event) => !isTransfer(event));
  if (exchange.earlier !== undefined) layoutEarlierNote(context, exchange.earlier);
  layoutPhases(context, exchange.phases);
  if (exchange.repair !== undefined) layoutTitle(context, context.labels.plain.repair(exchange.repair));
  layoutPauses(context, geometry.pauses);
  layoutRoles(context, exchange);
  layoutFaults(context, laneEvents);
  layoutPlainMarks(context, exchange, laneEvents);
  layoutArrivals(context, exchange);
  layoutWaves(context, exchange, exchange.events.filter(isTransfer));
  placeLabels(context);
  layoutFooter(context, geometry.pauses);
  layoutPlayhead(context);
  return diagramOf(context, false);
}

/** Two strokes cross each lane at a pause, as on an axis that is cut. */
function layoutPauses({ rows, palette, scale, layers, occupancy }: LayoutContext, pauses: PlainGeometry['pauses']): void {
  for (const { x } of pauses) {
    for (const { y } of rows) {
      const xs = [x - 2 * scale, x + 2 * scale];
      layers.marks.push({ type: 'ticks', xs, y: y - 6 * scale, height: 12 * scale, slant: 4 * scale, colour: palette.muted });
      occupancy.addBox(boxAround({ x, y }, 10 * scale, 6 * scale));
    }
  }
}

/** A follower's lane is a plain line. Every other role has its style and its name. */
function layoutRoles(context: LayoutContext, { removed }: SequenceExchange): void {
  const { rows, plot, range, palette, layers, frame, labels, scale, xOf } = context;
  const right = plot.x + plot.width;
  const segments = context.segments.filter(({ from, to }) => from <= range.to && to >= range.from);
  const faulty = faultBandsIn(context.index, range).flatMap(({ members, description }) =>
    description.links === undefined ? members : [],
  );
  for (const { y, name, lanes } of rows) {
    frame.push({ type: 'text', x: 8, y, text: name, font: 'bold', colour: palette.foreground });
    context.occupancy.addLane(y);
    if (removed.includes(lanes[0] ?? 0)) {
      layoutRemovedLane(context, y);
      continue;
    }
    const own = segments.filter(({ member }) => member === lanes[0]);
    const plainLine = (from: number, to: number) =>
      layers.lanes.push({ type: 'line', from: { x: from, y }, to: { x: to, y }, width: scale, colour: palette.rule });
    if (own.length === 0) plainLine(plot.x, right);
    for (const segment of own) {
      const from = xOf(segment.from);
      const to = segment === own.at(-1) ? right : xOf(segment.to);
      if (segment.role === 'follower') {
        plainLine(from, to);
        continue;
      }
      const colour = segment.role === 'stopped' ? palette.muted : palette.term(segment.term);
      layers.lanes.push(...roleLine(segment.role, from, to, y, colour, scale));
      // The label of a crash's band already says why the lane is dotted.
      if (segment.role === 'stopped' && faulty.includes(segment.member)) continue;
      const anchors = anchorsOnLane(context, y, from - 0.5 * context.fontSize, to);
      // A new leader's stretch can be shorter than its label.
      if (segment.role === 'leader' && to === right) anchors.push({ x: right - 1, y: y - 1.3 * context.fontSize, side: 'left' });
      context.labelRequests.push({ texts: labels.plain.role(segment), anchors, colour, font: 'bold', rank: RANK.term });
    }
  }
}

/** A removed member may run for a moment longer, but its role no longer counts. */
function layoutRemovedLane(context: LayoutContext, y: number): void {
  const { plot, palette, labels, scale } = context;
  const right = plot.x + plot.width;
  context.layers.lanes.push(...roleLine('stopped', plot.x, right, y, palette.muted, scale));
  const anchors = anchorsOnLane(context, y, plot.x, right);
  context.labelRequests.push({ texts: [labels.plain.removed], anchors, colour: palette.muted, font: 'bold', rank: RANK.term });
}

/** The playhead is drawn only while it is inside the exchange. The arrows and marks after it are pale. */
function layoutPlayhead({ playhead, range, plot, palette, layers, scale, xOf }: LayoutContext): void {
  if (playhead === undefined || playhead < range.from || playhead >= range.to) return;
  const x = xOf(playhead);
  layers.marks.push(
    { type: 'box', ...plot, x, width: plot.x + plot.width - x, colour: palette.background, alpha: 0.4 },
    { type: 'line', from: { x, y: plot.y }, to: { x, y: plot.y + plot.height }, width: scale, colour: palette.foreground },
  );
}
