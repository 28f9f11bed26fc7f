/** Lays out the visible part of a client history's chart as the sequence diagram's drawing primitives. It needs no DOM. */
import { type HistoryBar, type HistoryChart, historyLanes, RETURN_OFFSET, type VisiblePart } from '../../../view/index.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { type AxisContext, layoutAxisTicks, layoutPlayhead, type Tick } from '../sequence/layout/axis.ts';
import type { DiagramBox, DiagramInput, DiagramPoint, DiagramScene, Primitive } from '../sequence/layout/primitives.ts';
import type { HistoryTexts } from './historyTexts.ts';

export interface HistoryInput
  extends Pick<DiagramInput, 'width' | 'height' | 'fontSize' | 'palette' | 'measure' | 'live' | 'playhead'> {
  readonly chart: HistoryChart;
  readonly part: VisiblePart;
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
  /** The call of the selected operation. */
  readonly selected: number | undefined;
  /** The calls that have no valid order. */
  readonly conflicting: readonly number[];
  readonly pointColour: string;
  readonly texts: HistoryTexts;
}

interface PlacedBar {
  readonly bar: HistoryBar;
  readonly box: DiagramBox;
}

export interface HistoryScene extends DiagramScene {
  /** The visible bars. */
  readonly placed: readonly PlacedBar[];
}

/** In ems: the room on either side of a bar's label, and the least and the greatest distance between labelled rows. */
export const LABEL_PADDING = 0.6;
const MIN_PITCH = 1.6;
const MAX_PITCH = 3.6;
const MIN_LABELLED_ZOOM = 0.2;
/** Below this width, px, the lanes have their short names. */
const NARROW = 600;

/** The area between the clients' names and the axis. */
export function historyPlot({ chart, width, height, fontSize, measure, texts }: Omit<HistoryInput, 'part'>): DiagramBox {
  const clients = new Set(chart.bars.map(({ operation }) => operation.client));
  const x = Math.round(16 + Math.max(0, ...[...clients].map((client) => measure(laneName(texts, client, width), 'bold'))));
  return { x, y: fontSize + 8, width: Math.max(1, width - x - 4), height: Math.max(1, height - fontSize - 8) };
}

function laneName(texts: HistoryTexts, client: number, width: number): string {
  return texts.client(client).at(width < NARROW ? -1 : 0) ?? '';
}

export function layoutHistory(input: HistoryInput): HistoryScene {
  const { chart, part, fontSize, palette, texts, width } = input;
  const plot = historyPlot(input);
  const xAt = (position: number) => plot.x + ((position - part.left) / part.width) * plot.width;
  const visible = chart.bars.filter(({ from, tailTo }) => tailTo >= part.left && from <= part.left + part.width);
  const available = plot.height - 4;
  const lanes = historyLanes(chart.bars, visible, {
    capacity: Math.floor(available / (MIN_PITCH * fontSize)),
    wantsLabels: plot.width / (part.width * fontSize) >= MIN_LABELLED_ZOOM,
    selected: input.selected,
  });
  const pitch = Math.min(MAX_PITCH * fontSize, available / lanes.reduce((sum, { height }) => sum + height, 0));
  const frame: Primitive[] = [];
  const background: Primitive[] = [];
  for (const { client, top, height } of lanes) {
    const y = plot.y + (top + height) * pitch + 1;
    const name = { type: 'text', x: 8, text: laneName(texts, client, width), font: 'bold', colour: palette.muted } as const;
    if (height * pitch >= fontSize) frame.push({ ...name, y: y - (height * pitch) / 2 });
    background.push({ type: 'line', from: { x: plot.x, y }, to: { x: width, y }, width: 0.75, colour: palette.rule, alpha: 0.5 });
  }
  const gaps = chart.idleGaps.map(xAt).filter((x) => x > plot.x && x < width);
  frame.push({ type: 'ticks', xs: gaps.flatMap((x) => [x - 2, x + 2]), y: plot.y - 4, height: 8, slant: 4, colour: palette.muted });

  /** Undefined if the bar's row is not shown. */
  function boxOf({ operation, row, from, to }: HistoryBar): DiagramBox | undefined {
    const band = lanes.find(({ client }) => client === operation.client)?.rows.get(row);
    if (band === undefined) return undefined;
    const height = Math.min(2 * fontSize, 0.8 * band.height * pitch);
    const y = plot.y + (band.top + band.height / 2) * pitch - height / 2;
    return { x: xAt(from), y, width: xAt(to) - xAt(from), height };
  }
  const placed = visible.flatMap((bar) => {
    const box = boxOf(bar);
    return box === undefined ? [] : { bar, box };
  });
  const points = chart.linearization.flatMap((bar) => {
    const box = boxOf(bar);
    return box === undefined
      ? []
      : { x: xAt(bar.point ?? 0), y: box.y + box.height, size: Math.min(0.8 * fontSize, box.height + 3, box.width + 2) };
  });
  const labels = [...placed.flatMap((each) => barLabel(input, plot, each)), ...edgeNotes(input, plot, xAt)];
  layoutHistoryAxis(input, { plot, frame, labels, xAt }, placed);
  const bars = placed.flatMap((each) => barShapes(input, each, xAt(each.bar.tailTo)));
  const clipped = [
    ...background,
    ...bars,
    ...linearizationShapes(input, plot, points),
    ...realTimeArrows(input, placed),
    ...labels,
  ];
  return { plot, clipped, frame, placed };
}

/**
 * A closed outline for an operation that returned, dotted if it is a serializable read. One that is waiting or has an unknown
 * outcome is open at its end, and the latter continues as a dashed arrow.
 */
function barShapes(
  { palette, selected, conflicting, fontSize }: HistoryInput,
  { bar, box }: PlacedBar,
  tailX: number,
): Primitive[] {
  const { call, status, staleness } = bar.operation;
  const isConflicting = conflicting.includes(call);
  const colour = isConflicting ? palette.fault : call === selected ? palette.foreground : palette.muted;
  const scale = Math.min(fontSize / 12, box.height / 8);
  const stroke = { type: 'line', colour, width: call === selected ? 3 : (isConflicting ? 2 : 1) * scale } as const;
  const dash = staleness === undefined ? undefined : [2 * scale, 2.5 * scale];
  const left = box.x;
  const right = box.x + box.width;
  const top = box.y;
  const bottom = box.y + box.height;
  const edge = (x1: number, y1: number, x2: number, y2: number): Primitive => ({
    ...stroke,
    dash,
    from: { x: x1, y: y1 },
    to: { x: x2, y: y2 },
  });
  const shapes = [edge(left, top, right, top), edge(left, bottom, right, bottom), edge(left, top, left, bottom)];
  if (status === 'ok' || status === 'failed') shapes.push(edge(right, top, right, bottom));
  if (status !== 'failed') shapes.unshift({ type: 'box', ...box, colour, alpha: call === selected ? 0.2 : 0.09 });
  if (status === 'unknown')
    shapes.push({
      ...stroke,
      from: { x: right, y: bottom },
      to: { x: tailX, y: bottom },
      dash: [4 * scale, 3 * scale],
      head: 7 * scale,
    });
  if (isConflicting) shapes.push({ type: 'mark', shape: 'cross', x: left, y: bottom, size: 8 * scale, colour });
  return shapes;
}

/** The longest label that fits, in the visible part of the bar. */
function barLabel({ texts, measure, fontSize, palette }: HistoryInput, plot: DiagramBox, { bar, box }: PlacedBar): Primitive[] {
  if (box.height < fontSize) return [];
  const padding = LABEL_PADDING * fontSize;
  const x = Math.max(box.x, plot.x) + padding;
  const available = box.x + box.width - x - padding / 2;
  const text = texts.bar(bar.operation).find((each) => measure(each, 'plain') <= available);
  const y = box.y + box.height / 2 - 0.5;
  return text === undefined ? [] : [{ type: 'text', x, y, text, font: 'plain', colour: palette.foreground }];
}

function linearizationShapes(
  { pointColour: colour, fontSize }: HistoryInput,
  plot: DiagramBox,
  points: readonly (DiagramPoint & { readonly size: number })[],
): Primitive[] {
  const isNear = (from: DiagramPoint, to: DiagramPoint) => to.x >= plot.x - fontSize && from.x <= plot.x + plot.width + fontSize;
  const lines = points.flatMap((to, i): Primitive[] => {
    const from = points[i - 1];
    return from !== undefined && isNear(from, to) ? [{ type: 'line', from, to, width: fontSize / 9, colour, alpha: 0.6 }] : [];
  });
  return [
    ...lines,
    ...points.filter((point) => isNear(point, point)).map((point): Primitive => ({ type: 'mark', shape: 'dot', ...point, colour })),
  ];
}

/** From each conflicting operation to the next, if it returned before that was called. */
function realTimeArrows({ conflicting, palette, fontSize }: HistoryInput, placed: readonly PlacedBar[]): Primitive[] {
  const bars = placed.filter(({ bar }) => conflicting.includes(bar.operation.call));
  return bars.flatMap(({ bar, box }, i): Primitive[] => {
    const next = bars[i + 1];
    if (next === undefined || bar.operation.status !== 'ok' || next.bar.from <= bar.to) return [];
    const from = { x: box.x + box.width, y: box.y + box.height / 2 };
    const to = { x: next.box.x, y: next.box.y + next.box.height / 2 };
    return [{ type: 'line', from, to, width: fontSize / 8, head: 0.7 * fontSize, colour: palette.fault }];
  });
}

/** Says that the history continues beyond the loaded operations. */
function edgeNotes(
  { hasEarlier, hasLater, chart, texts, measure, palette, fontSize }: HistoryInput,
  plot: DiagramBox,
  xAt: (position: number) => number,
): Primitive[] {
  const note = { type: 'text', y: plot.y + fontSize, font: 'plain', colour: palette.muted } as const;
  const first = xAt(0) - fontSize / 2;
  const last = xAt(chart.scale.length) + fontSize / 2;
  const fitting = (text: string, available: number) => (measure(text, 'plain') <= available ? text : '…');
  const earlier = fitting(`← ${texts.earlier}`, first - plot.x);
  const later = fitting(`${texts.later} →`, plot.x + plot.width - last);
  return [
    ...(hasEarlier ? [{ ...note, text: earlier, x: first - measure(earlier, 'plain') }] : []),
    ...(hasLater ? [{ ...note, text: later, x: last }] : []),
  ];
}

interface AxisParts {
  readonly plot: DiagramBox;
  readonly frame: Primitive[];
  readonly labels: Primitive[];
  xAt(position: number): number;
}

/** The scale is not linear, so the ticks stand at the calls, as far as their times fit. */
function layoutHistoryAxis(input: HistoryInput, { plot, frame, labels, xAt }: AxisParts, placed: readonly PlacedBar[]): void {
  const { chart, part, texts, fontSize, measure } = input;
  const timeAt = (position: number) => chart.scale.timeAt(position) - RETURN_OFFSET;
  const showsEnd = part.left + part.width >= chart.scale.length && !input.hasLater;
  const axisContext: AxisContext = {
    ...input,
    ...{ plot, frame, layers: { labels }, labels: texts, scale: fontSize / 12 },
    range: {
      from: part.left <= 0 && !input.hasEarlier ? 0 : timeAt(part.left),
      to: showsEnd ? input.live + 1 : timeAt(part.left + part.width),
    },
    xOf: (time) => xAt(chart.scale.positionOf(time + RETURN_OFFSET)),
  };
  const ticks: Tick[] = [];
  let nextFreeX = plot.x;
  for (const { bar, box } of placed) {
    if (box.x < nextFreeX) continue;
    const text = formatClock(bar.operation.called);
    ticks.push({ x: box.x, text });
    nextFreeX = box.x + measure(text, 'mono') + 1.5 * fontSize;
  }
  layoutAxisTicks(axisContext, ticks, [layoutPlayhead(axisContext, true)]);
}

/** The nearest bar within `reach` px. */
export function barAtPoint({ placed }: HistoryScene, { x, y }: DiagramPoint, reach: number): HistoryBar | undefined {
  const distanceTo = ({ box }: PlacedBar) =>
    Math.hypot(Math.max(0, box.x - x, x - box.x - box.width), Math.max(0, box.y - y, y - box.y - box.height));
  return placed.filter((each) => distanceTo(each) <= reach).sort((a, b) => distanceTo(a) - distanceTo(b))[0]?.bar;
}
