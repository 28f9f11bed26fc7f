/**
 * Lays out the faults. A lasting fault of members or links is a band over their lanes, and one that acts on messages is a line
 * along the top. The start of a fault, and every repair, is a vertical line.
 */
import { type FaultBand, faultBandsIn, firstIdAfter } from '../../../../view/index.ts';
import type { LaneEvent } from './marks.ts';
import { anchorsOnLane, clampedX, emphasisOf, type LabelAnchor, type LayoutContext, RANK } from './sheet.ts';

/** Further along its band, a label such as "crash n4" would suggest a later moment. */
const MAX_FAULT_ANCHORS = 4;
const MESSAGE_RULES: readonly string[] = ['drop', 'hold', 'loss', 'duplicate', 'reorder'];

interface PlacedBand {
  readonly band: FaultBand;
  readonly left: number;
  readonly right: number;
  /** These are the positions of its lanes. */
  readonly ys: readonly number[];
}

export function layoutFaults(context: LayoutContext, events: readonly LaneEvent[]): void {
  const bands = placeBands(context);
  const rules = bands.filter(({ band }) => MESSAGE_RULES.includes(band.description.is));
  const others = bands.filter((each) => !rules.includes(each));
  for (const { y } of context.rows) tintLane(context, y, others);
  for (const each of others) labelBand(context, each);
  layoutRules(context, rules);
  for (const event of events) {
    if (event.type !== 'fault') continue;
    const hasLabel = bands.some(({ band }) => band.id === event.id);
    layoutInstant(context, event, hasLabel);
  }
}

/** Of the bands that would look the same, only the first is kept. */
function placeBands(context: LayoutContext): readonly PlacedBand[] {
  const { index, range, live } = context;
  const lastId = firstIdAfter(index, Math.min(range.to, live));
  const placed = new Map<string, PlacedBand>();
  for (const band of faultBandsIn(index, range)) {
    const { id, from, to, members, description } = band;
    const left = clampedX(context, from);
    const right = Math.max(left + 1, clampedX(context, Math.min(to, live)));
    const key = [Math.round(left), Math.round(right), members, MESSAGE_RULES.includes(description.is) && description.text].join();
    if (id < lastId && !placed.has(key))
      placed.set(key, { band, left, right, ys: members.flatMap((lane) => context.yOf(lane) ?? []) });
  }
  return [...placed.values()];
}

/** A lane has one tint, however many faults affect it. The bands are in the order of their starts. */
function tintLane({ layers, pitch, palette }: LayoutContext, y: number, bands: readonly PlacedBand[]): void {
  let tintedUntil = Number.NEGATIVE_INFINITY;
  for (const { left, right } of bands.filter(({ ys }) => ys.includes(y))) {
    const x = Math.max(left, tintedUntil);
    if (right > x)
      layers.bands.push({ type: 'box', x, y: y - pitch / 2, width: right - x, height: pitch, colour: palette.fault, alpha: 0.12 });
    tintedUntil = Math.max(tintedUntil, right);
  }
}

function labelBand(context: LayoutContext, { band, left, right, ys }: PlacedBand): void {
  const { plot, fontSize, live } = context;
  const end = band.to > live ? plot.x + plot.width : right;
  const besideLanes = [-1, 1].flatMap((side) => ys.map((y) => y + side * 1.25 * fontSize));
  const onLanes = ys.slice(0, 2).flatMap((y) => anchorsOnLane(context, y, left, end).slice(0, MAX_FAULT_ANCHORS));
  requestLabel(context, band, [...onLanes, ...anchorsAt(left, besideLanes)], context.palette.fault);
}

/** Each rule takes the highest line that is free at its start. Its label stands in a gap of that line. */
function layoutRules(context: LayoutContext, rules: readonly PlacedBand[]): void {
  const { plot, fontSize, layers, palette, scale } = context;
  const takenUntil: number[] = [];
  for (const { band, left, right } of rules) {
    const level = [...takenUntil, left].findIndex((x) => x <= left);
    takenUntil[level] = right;
    const y = plot.y + (0.55 + 1.2 * level) * fontSize;
    layers.lanes.push({
      type: 'line',
      from: { x: left, y },
      to: { x: right, y },
      width: scale,
      colour: palette.fault,
      dash: [6, 3],
    });
    const anchors = anchorsOnLane(context, y, left, plot.x + plot.width).slice(0, MAX_FAULT_ANCHORS);
    requestLabel(context, band, [...anchors, ...anchorsAt(left, gapsOf(context))], palette.fault);
  }
}

function layoutInstant(context: LayoutContext, event: LaneEvent & { readonly type: 'fault' }, hasLabel: boolean): void {
  const { plot, palette, layers, scale } = context;
  const x = context.xOf(event.at);
  const colour = event.isHarmful ? palette.fault : palette.muted;
  const from = { x, y: plot.y };
  const to = { x, y: plot.y + plot.height };
  const width = (emphasisOf(context, event) === 'selected' ? 3 : 1.25) * scale;
  layers.bands.push({ type: 'line', from, to, width, colour, dash: event.isHarmful ? undefined : [5, 3] });
  context.targets.push({ id: event.id, from, to });
  if (!hasLabel) requestLabel(context, event, anchorsAt(x, gapsOf(context)), colour);
}

function requestLabel(
  { labelRequests, labels }: LayoutContext,
  { id, description }: Pick<FaultBand, 'id' | 'description'>,
  anchors: readonly LabelAnchor[],
  colour: string,
): void {
  labelRequests.push({ texts: labels.action(description), anchors, colour, font: 'bold', rank: RANK.fault, id });
}

/** The positions above the first lane and between the lanes. */
function gapsOf({ plot, rows, pitch, fontSize }: LayoutContext): readonly number[] {
  return [plot.y + 0.55 * fontSize, ...rows.slice(1).map(({ y }) => y - pitch / 2)];
}

function anchorsAt(x: number, ys: readonly number[]): LabelAnchor[] {
  return ys.flatMap((y): LabelAnchor[] => [
    { x: x + 5, y, side: 'right' },
    { x: x - 5, y, side: 'left' },
  ]);
}
