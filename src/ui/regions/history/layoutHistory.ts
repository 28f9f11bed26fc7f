/** Lays out the visible part of a client history's chart as the sequence diagram's drawing primitives. It needs no DOM. */
import {
  chartHistory,
  type HistoryBar,
  type HistoryChart,
  type HistoryOperation,
  historyLanes,
  RETURN_OFFSET,
  type VisiblePart,
} from '../../../view/index.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { type AxisContext, layoutAxisTicks, layoutPlayhead, type Tick } from '../sequence/layout/axis.ts';
import type { DiagramBox, DiagramInput, DiagramPoint, DiagramScene, Primitive } from '../sequence/layout/primitives.ts';
import type { HistoryTexts } from './historyTexts.ts';
import { type BarInput, barLabel, barShapes, barWidth, type PlacedBar } from './layoutBar.ts';

export interface HistoryInput extends BarInput, Pick<DiagramInput, 'width' | 'height' | 'live' | 'playhead'> {
  readonly chart: HistoryChart;
  readonly part: VisiblePart;
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
  readonly pointColour: string;
}

export interface HistoryScene extends DiagramScene {
  /** The visible bars. */
  readonly placed: readonly PlacedBar[];
}

/** In ems: the distance between rows whose labels have one line, and two lines; and the greatest distance. */
const MIN_PITCH = 1.8;
const TWO_LINE_PITCH = 3.1;
const MAX_PITCH = 4;
/** In ems: the greatest height of a bar, and the room below it for its linearization point. */
const MAX_BAR_HEIGHT = 3;
const GUTTER = 0.6;
/** The room for the axis beyond its text, and below the last row; px. */
const AXIS_PADDING = 8;
const BOTTOM_PADDING = 4;
const MIN_LABELLED_ZOOM = 0.2;
/** Below this width, px, the lanes have their short names. */
const NARROW = 600;

/**
 * Makes each bar wide enough for its label. A label takes two lines if every row has room for that, so that more bars are in view.
 *
 * @param step the least distance between two instants, in ems
 */
export function fitChart(
  operations: readonly HistoryOperation[],
  input: Pick<HistoryInput, 'texts' | 'measure' | 'fontSize' | 'height' | 'live'>,
  step?: number,
): HistoryChart {
  const { texts, fontSize, height, live } = input;
  const chartWith = (lineCount: 1 | 2) =>
    chartHistory(operations, live, (operation) => barWidth(texts.bar(operation), lineCount, input), step);
  const chart = chartWith(2);
  const rows = new Set(chart.bars.map(({ operation, row }) => `${operation.client} ${row}`));
  const available = height - fontSize - AXIS_PADDING - BOTTOM_PADDING;
  return rows.size * TWO_LINE_PITCH * fontSize <= available ? chart : chartWith(1);
}

/** The area between the clients' names and the axis. */
export function historyPlot({ chart, width, height, fontSize, measure, texts }: Omit<HistoryInput, 'part'>): DiagramBox {
  const clients = new Set(chart.bars.map(({ operation }) => operation.client));
  const x = Math.round(16 + Math.max(0, ...[...clients].map((client) => measure(laneName(texts, client, width), 'bold'))));
  const y = fontSize + AXIS_PADDING;
  return { x, y, width: Math.max(1, width - x - 4), height: Math.max(1, height - y) };
}

function laneName(texts: HistoryTexts, client: number, width: number): string {
  return texts.client(client).at(width < NARROW ? -1 : 0) ?? '';
}

export function layoutHistory(input: HistoryInput): HistoryScene {
  const { chart, part, fontSize, palette, texts, width } = input;
  const plot = historyPlot(input);
  const xAt = (position: number) => plot.x + ((position - part.left) / part.width) * plot.width;
  const visible = chart.bars.filter(({ from, tailTo }) => tailTo >= part.left && from <= part.left + part.width);
  const available = plot.height - BOTTOM_PADDING;
  const lanes = historyLanes(chart.bars, visible, {
    capacity: Math.floor(available / (MIN_PITCH * fontSize)),
    wantsLabels: plot.width / (part.width * fontSize) >= MIN_LABELLED_ZOOM,
    selected: input.selected,
  });
  const pitch = Math.min(MAX_PITCH * fontSize, available / lanes.reduce((sum, { height }) => sum + height, 0));
  const frame: Primitive[] = [];
  const background: Primitive[] = [];
  for (const { client, top, height } of lanes) {
    const y = plot.y + (top + height) * pitch + 2;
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
    const room = band.height * pitch;
    const height = Math.min(MAX_BAR_HEIGHT * fontSize, Math.max(0.6 * room, room - GUTTER * fontSize));
    const y = plot.y + band.top * pitch + (room - height) / 2;
    return { x: xAt(from), y, width: xAt(to) - xAt(from), height };
  }
  const placed = visible.flatMap((bar) => {
    const box = boxOf(bar);
    return box === undefined ? [] : { bar, box, tailX: xAt(bar.tailTo) };
  });
  const points = chart.linearization.flatMap((bar) => {
    const box = boxOf(bar);
    if (box === undefined) return [];
    const size = Math.min(0.7 * fontSize, box.height + 3, box.width + 2);
    return { x: xAt(bar.point ?? 0), y: box.y + box.height + 0.4 * size, size };
  });
  const playheadX = input.playhead === undefined ? undefined : xAt(chart.scale.positionOf(input.playhead + RETURN_OFFSET));
  const isNear = ({ x }: DiagramPoint) => x >= plot.x - fontSize && x <= width + fontSize;
  // Every line comes before the bars, which cover it.
  const clipped = [
    ...background,
    ...playheadLine(input, plot, playheadX),
    ...linearizationLines(input, plot, points),
    ...realTimeArrows(input, placed),
    ...placed.flatMap((each) => barShapes(input, each)),
    ...points.filter(isNear).map((point): Primitive => ({ type: 'mark', shape: 'dot', ...point, colour: input.pointColour })),
    ...placed.flatMap((each) => barLabel(input, plot, each)),
    ...futureShade(input, plot, playheadX),
  ];
  return { plot, clipped, frame: [...frame, ...historyAxis(input, plot, xAt, placed)], placed };
}

function playheadLine({ palette, fontSize }: HistoryInput, plot: DiagramBox, x: number | undefined): Primitive[] {
  if (x === undefined) return [];
  const to = { x, y: plot.y + plot.height };
  return [{ type: 'line', from: { x, y: plot.y }, to, width: fontSize / 8, colour: palette.foreground }];
}

/** Fades what lies after the playhead. */
function futureShade({ playhead, live, palette }: HistoryInput, plot: DiagramBox, playheadX: number | undefined): Primitive[] {
  if (playheadX === undefined || playhead === live) return [];
  return [{ type: 'box', ...plot, x: Math.max(plot.x, playheadX + 1), colour: palette.background, alpha: 0.5 }];
}

function linearizationLines(
  { pointColour: colour, fontSize }: HistoryInput,
  plot: DiagramBox,
  points: readonly DiagramPoint[],
): Primitive[] {
  return points.flatMap((to, i): Primitive[] => {
    const from = points[i - 1];
    const isVisible = from !== undefined && to.x >= plot.x && from.x <= plot.x + plot.width;
    return isVisible ? [{ type: 'line', from, to, width: fontSize / 9, colour, alpha: 0.6 }] : [];
  });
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

/** The scale is not linear, so the ticks stand at the calls, as far as their times fit. */
function historyAxis(
  input: HistoryInput,
  plot: DiagramBox,
  xAt: (position: number) => number,
  placed: readonly PlacedBar[],
): Primitive[] {
  const { chart, part, texts, fontSize, measure } = input;
  const frame: Primitive[] = [];
  const timeAt = (position: number) => chart.scale.timeAt(position) - RETURN_OFFSET;
  const showsEnd = part.left + part.width >= chart.scale.length && !input.hasLater;
  const axisContext: AxisContext = {
    ...input,
    // The playhead's line must not continue into the plot here, because the frame is painted over the bars.
    ...{ plot: { ...plot, height: 0 }, frame, layers: { labels: [] }, labels: texts, scale: fontSize / 12 },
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
  const playhead = layoutPlayhead(axisContext, false);
  const notes = edgeNotes(input, plot).filter(({ left, right }) => right <= playhead[0] || left >= playhead[1]);
  for (const { text, left } of notes)
    frame.push({ type: 'text', x: left, y: plot.y / 2, text, font: 'plain', colour: input.palette.muted });
  layoutAxisTicks(axisContext, ticks, [playhead, ...notes.map(({ left, right }) => [left - 4, right + 4] as const)]);
  return frame;
}

interface EdgeNote {
  readonly text: string;
  readonly left: number;
  readonly right: number;
}

/** Says at each end of the axis whether there are operations beyond it. */
function edgeNotes({ chart, part, hasEarlier, hasLater, texts, measure }: HistoryInput, plot: DiagramBox): EdgeNote[] {
  const earlier = `← ${texts.earlier}`;
  const later = `${texts.later} →`;
  const right = plot.x + plot.width;
  const notes: EdgeNote[] = [];
  if (hasEarlier || chart.bars.some(({ from }) => from < part.left))
    notes.push({ text: earlier, left: 4, right: 4 + measure(earlier, 'plain') });
  if (hasLater || chart.bars.some(({ to }) => to > part.left + part.width))
    notes.push({ text: later, left: right - measure(later, 'plain'), right });
  return notes;
}

/** The nearest bar within `reach` px. */
export function barAtPoint({ placed }: HistoryScene, { x, y }: DiagramPoint, reach: number): HistoryBar | undefined {
  const distanceTo = ({ box }: PlacedBar) =>
    Math.hypot(Math.max(0, box.x - x, x - box.x - box.width), Math.max(0, box.y - y, y - box.y - box.height));
  return placed.filter((each) => distanceTo(each) <= reach).sort((a, b) => distanceTo(a) - distanceTo(b))[0]?.bar;
}
