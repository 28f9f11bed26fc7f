/**
 * Lays out the timeline chart. From the top it has the requests, the cluster's row, a lane per member, the axis, and a key to the
 * marks that have no label. The rows' heights depend only on the chart's size and the number of members. Pure.
 */
import { clamp } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import type { RunSummary } from '../../../../view/index.ts';
import { type Plot, type Span, ticksOf, tickText, xOf } from '../geometry.ts';
import type { Marker } from '../markers.ts';
import { layoutClusterRow } from './clusterRow.ts';
import {
  addLabel,
  type Band,
  type ChartFigure,
  type ChartLabel,
  type ChartMark,
  centredBand,
  isInSpan,
  KEYED_KINDS,
  type KeyedKind,
  type Measure,
  middleOf,
  PADDING,
} from './figure.ts';
import { laneBandsOf, layoutLane } from './lane.ts';
import { layoutRequests } from './requestRow.ts';
import { durationOf } from './wording.ts';

export interface ChartRequest {
  readonly summary: RunSummary;
  /** The events for the cluster's row, in order of time. */
  readonly markers: readonly Marker[];
  readonly span: Span;
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  readonly messages: Messages;
  readonly measure: Measure;
}

export interface ChartLayout {
  readonly plot: Plot;
  readonly marks: readonly ChartMark[];
  readonly labels: readonly ChartLabel[];
  /** The playhead's line runs from the cluster's row to the axis. */
  readonly playhead: Band;
}

/** A row with one line of text is this much higher than the font, px. The stylesheet's minimum height must match. */
const ROW_PADDING = 4;
const CLUSTER_ROW_PADDING = 10;
const MAX_REQUEST_LINES = 4;
/** In lines of text. */
const COMFORTABLE_LANE_HEIGHT = 2.4;
const MAX_LANE_HEIGHT = 4;
const SWATCH_WIDTH = 14;

export function layoutChart({ summary, markers, span, width, height, fontSize, messages, measure }: ChartRequest): ChartLayout {
  const texts = messages.timeline;
  const namesWidth = Math.max(measure(texts.requests, false), measure(texts.cluster, false)) + 2 * PADDING;
  const plot = { ...span, left: Math.ceil(namesWidth), right: width - PADDING };
  const lineHeight = fontSize + 2;
  const figure: ChartFigure = {
    plot,
    end: summary.end,
    messages,
    measure,
    lineHeight,
    marks: [],
    labels: [],
    unlabelled: new Set(),
  };
  const { requestLines, requests, cluster, lanes, axis, key } = rowsOf(height, fontSize, summary.lanes.length);
  const addName = (name: string, band: Band, isMember: boolean) =>
    addLabel(figure, [name], () => 0, middleOf(band), { tone: isMember ? 'plain' : 'quiet', isBold: isMember });

  layoutAxis(figure, axis, cluster.bottom);
  addName(texts.requests, { ...requests, top: requests.bottom - 2 * (fontSize + ROW_PADDING) }, false);
  layoutRequests(figure, summary.requests, requests, requestLines);
  addName(texts.cluster, cluster, false);
  layoutClusterRow(figure, summary.outages, markers, cluster);
  const leaderships = summary.lanes.flatMap(({ states }) => states.filter(({ state }) => state === 'leader'));
  const electedAt = new Map(leaderships.toReversed().map(({ term, from }) => [term, from]));
  summary.lanes.forEach((lane, i) => {
    const bands = laneBandsOf(lanes[i] ?? axis, lineHeight);
    addName(lane.name, bands.bar, true);
    layoutLane(figure, lane, bands, electedAt);
  });
  layoutKey(figure, summary, key);
  return { plot, marks: figure.marks, labels: figure.labels, playhead: { top: cluster.bottom, bottom: axis.top } };
}

/** The lanes get their comfortable height before the requests get more than two lines. */
function rowsOf(height: number, fontSize: number, memberCount: number) {
  const line = fontSize + ROW_PADDING;
  const clusterHeight = fontSize + CLUSTER_ROW_PADDING;
  const room = height - clusterHeight - 2 * line;
  const requestLines = clamp(Math.floor(room / line - COMFORTABLE_LANE_HEIGHT * memberCount), 2, MAX_REQUEST_LINES);
  const laneHeight = clamp((room - requestLines * line) / memberCount, line, MAX_LANE_HEIGHT * line);
  let bottom = 0;
  const nextRow = (rowHeight: number): Band => {
    bottom += rowHeight;
    return { top: bottom - rowHeight, bottom };
  };
  return {
    requestLines,
    requests: nextRow(requestLines * line),
    cluster: nextRow(clusterHeight),
    lanes: Array.from({ length: memberCount }, () => nextRow(laneHeight)),
    axis: nextRow(line),
    key: nextRow(line),
  };
}

function layoutAxis(figure: ChartFigure, axis: Band, gridTop: number): void {
  const { plot, lineHeight } = figure;
  const { times, step } = ticksOf(plot, 5.5 * lineHeight);
  let free = 0;
  for (const time of times) {
    const x = xOf(plot, time);
    figure.marks.push({ kind: 'gridLine', left: x, right: x + 1, top: gridTop, bottom: axis.top });
    const position = (width: number) => {
      const left = Math.min(x - width / 2, plot.right - width);
      return left >= free ? left : undefined;
    };
    const label = addLabel(figure, [tickText(time, step)], position, middleOf(axis) + 1, { tone: 'quiet' });
    if (label !== undefined) free = label.right + PADDING;
  }
}

/** Explains the most important marks first, for as far as the line reaches. */
function layoutKey(figure: ChartFigure, { outages }: RunSummary, row: Band): void {
  const { plot, messages, lineHeight } = figure;
  const texts = messages.timeline;
  const visible = outages.filter((outage) => !outage.isStartup && isInSpan(plot, outage));
  const total = durationOf(texts, visible, figure.end);
  const names: Readonly<Record<KeyedKind, string>> = {
    outage: texts.named(texts.outage, visible.length > 1 ? texts.times(visible.length, total) : total),
    merged: texts.merged,
    leader: texts.states.leader,
    absent: texts.absent,
    cutOff: texts.links.cutOff,
    linkCut: texts.links.short,
    candidate: texts.states.candidate,
    preCandidate: texts.states.preCandidate,
    follower: texts.states.follower,
    action: texts.otherAction,
  };
  const middle = middleOf(row);
  let left = 0;
  for (const kind of KEYED_KINDS.filter((each) => figure.unlabelled.has(each))) {
    const textLeft = left + SWATCH_WIDTH + PADDING;
    const position = (width: number) => (textLeft + width <= plot.right ? textLeft : undefined);
    const label = addLabel(figure, [names[kind]], position, middle, { tone: 'quiet' });
    if (label === undefined) continue;
    const band = centredBand(middle, kind === 'action' ? 6 : lineHeight - 4);
    figure.marks.push({ kind, left, right: left + SWATCH_WIDTH, ...band, term: 0, isBlank: true });
    left = label.right + 3 * PADDING;
  }
}
