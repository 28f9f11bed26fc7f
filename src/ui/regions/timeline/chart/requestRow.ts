/**
 * Lays out the row of requests. Every request has a label, or is counted in one: where the labels lack room they get shorter, and
 * then neighbours share one. Failed requests are merged only with each other.
 */
import type { RequestSummary } from '../../../../view/index.ts';
import type { Extent } from '../markerLayout.ts';
import {
  type Band,
  type ChartFigure,
  type ChartLabel,
  type ChartMark,
  centredBand,
  extentOf,
  inset,
  isInSpan,
  MIN_BAR_WIDTH,
  overlaps,
  PADDING,
  widthOf,
} from './figure.ts';
import { hasFailed, requestForms, requestGroupForms } from './wording.ts';

interface Group extends Extent {
  readonly requests: readonly RequestSummary[];
  readonly hasFailed: boolean;
  readonly forms: readonly { readonly text: string; readonly width: number }[];
}

interface Placed {
  readonly group: Group;
  readonly line: number;
  readonly text: string;
  readonly label: Extent;
  /** The label and the marks. */
  readonly taken: Extent;
}

const DOT_RADIUS = 3.5;
/** Anything wider is drawn as a line under its label, and not as a dot beside it. */
const MAX_DOT_WIDTH = 8;
/** No more labels than this can fit for either the failed requests or the others. */
const MAX_GROUPS = 16;
/** The forms that are tried, as indexes for the failed requests and for the others. */
const ATTEMPTS = [
  { failed: 0, other: 0 },
  { failed: 1, other: 1 },
  { failed: 1, other: 2 },
  { failed: 2, other: 2 },
] as const;

export function layoutRequests(figure: ChartFigure, requests: readonly RequestSummary[], row: Band, lineCount: number): void {
  const visible = requests.filter((request) => isInSpan(figure.plot, request));
  let failed = initialGroups(figure, visible.filter(hasFailed));
  let others = initialGroups(
    figure,
    visible.filter((request) => !hasFailed(request)),
  );
  for (;;) {
    const groups = [...failed, ...others];
    let placed: readonly Placed[] = [];
    for (const attempt of ATTEMPTS) {
      placed = place(figure, groups, lineCount, attempt);
      if (placed.length === groups.length) break;
    }
    if (placed.length === groups.length || (failed.length <= 1 && others.length <= 1)) {
      for (const each of lengthen(figure, placed, lineCount)) draw(figure, each, lineOf(row, each.line, lineCount));
      return;
    }
    const lacksRoomForFailed = placed.length < failed.length && failed.length > 1;
    if (lacksRoomForFailed || others.length <= 1) failed = mergeClosest(figure, failed);
    else others = mergeClosest(figure, others);
  }
}

/** The first line is the lowest, next to the cluster's row. */
function lineOf({ top, bottom }: Band, line: number, lineCount: number): Band {
  const height = (bottom - top) / lineCount;
  return { top: bottom - (line + 1) * height, bottom: bottom - line * height };
}

/** Divides the requests at the longest pauses between them. Of many requests, those that look continuous stay together. */
function initialGroups(figure: ChartFigure, requests: readonly RequestSummary[]): readonly Group[] {
  const { plot } = figure;
  const minPause = requests.length > MAX_GROUPS ? (MAX_DOT_WIDTH * (plot.to - plot.from)) / widthOf(plot) : 0;
  const pauses: { readonly index: number; readonly length: number }[] = [];
  requests.forEach(({ from }, index) => {
    const length = from - (requests[index - 1]?.from ?? Number.MIN_SAFE_INTEGER);
    if (length >= minPause) pauses.push({ index, length });
  });
  const starts = pauses
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_GROUPS)
    .map(({ index }) => index)
    .sort((a, b) => a - b);
  return starts.map((start, i) => groupOf(figure, requests.slice(start, starts[i + 1])));
}

function groupOf({ plot, messages, measure }: ChartFigure, requests: readonly RequestSummary[]): Group {
  const [first] = requests;
  const to = requests.reduce((latest, request) => Math.max(latest, request.to), 0);
  const texts =
    first !== undefined && requests.length === 1
      ? requestForms(messages.timeline, first)
      : requestGroupForms(messages.timeline, requests);
  return {
    ...extentOf(plot, { from: first?.from ?? 0, to }),
    requests,
    hasFailed: requests.some(hasFailed),
    forms: texts.map((text) => ({ text, width: measure(text, false) })),
  };
}

function mergeClosest(figure: ChartFigure, groups: readonly Group[]): readonly Group[] {
  const gaps = groups.slice(1).map(({ left }, i) => left - (groups[i]?.right ?? 0));
  const at = gaps.indexOf(Math.min(...gaps));
  const requests = groups.slice(at, at + 2).flatMap((group) => group.requests);
  return groups.toSpliced(at, 2, groupOf(figure, requests));
}

/** Stops at the first group that has no room. */
function place(
  figure: ChartFigure,
  groups: readonly Group[],
  lineCount: number,
  attempt: (typeof ATTEMPTS)[number],
): readonly Placed[] {
  const placed: Placed[] = [];
  for (const group of groups) {
    const free = freePlace(figure, group, group.hasFailed ? attempt.failed : attempt.other, placed, lineCount);
    if (free === undefined) break;
    placed.push(free);
  }
  return placed;
}

/** Gives each label the longest form for which the others leave room. */
function lengthen(figure: ChartFigure, placed: readonly Placed[], lineCount: number): readonly Placed[] {
  const result = [...placed];
  placed.forEach((current, i) => {
    const others = result.toSpliced(i, 1);
    const places = current.group.forms.map((_, form) => freePlace(figure, current.group, form, others, lineCount));
    result[i] = places.find((each) => each !== undefined) ?? current;
  });
  return result;
}

/** @param form an index of the group's forms */
function freePlace(
  figure: ChartFigure,
  group: Group,
  form: number,
  others: readonly Placed[],
  lineCount: number,
): Placed | undefined {
  const { text = '', width = 0 } = group.forms[form] ?? {};
  const marks = isDot(group) ? { left: group.left - DOT_RADIUS, right: group.left + DOT_RADIUS } : group;
  for (const label of labelPlaces(figure, group, marks, width)) {
    const taken = { left: Math.min(label.left, marks.left), right: Math.max(label.right, marks.right) };
    const inTheWay = others.filter((other) => overlaps(other.taken, inset(taken, -2 * PADDING)));
    for (let line = 0; line < lineCount; line++)
      if (!inTheWay.some((other) => other.line === line)) return { group, line, text, label, taken };
  }
  return undefined;
}

function isDot(group: Group): boolean {
  return widthOf(group) <= MAX_DOT_WIDTH;
}

function labelPlaces({ plot }: ChartFigure, group: Group, marks: Extent, width: number): readonly Extent[] {
  const lefts = isDot(group)
    ? [marks.right + PADDING, marks.left - PADDING - width]
    : [Math.min(marks.left, plot.right - width), marks.right - width];
  return lefts.filter((left) => left >= plot.left && left + width <= plot.right).map((left) => ({ left, right: left + width }));
}

function draw(figure: ChartFigure, { group, text, label }: Placed, line: Band): void {
  const tone = group.hasFailed ? 'fault' : 'plain';
  const textBand = { top: line.top, bottom: line.top + figure.lineHeight };
  const placed: ChartLabel = { text, ...label, ...textBand, tone };
  figure.labels.push(placed);
  if (isDot(group)) {
    const band = centredBand(line.top + figure.lineHeight / 2, 2 * DOT_RADIUS);
    const kind = group.hasFailed ? 'cross' : 'dot';
    figure.marks.push({ kind, tone, left: group.left - DOT_RADIUS, right: group.left + DOT_RADIUS, ...band });
    return;
  }
  const band = { top: textBand.bottom, bottom: textBand.bottom + 2 };
  const underlines: ChartMark[] = [];
  for (const request of group.requests) {
    const { left, right } = extentOf(figure.plot, request);
    const last = underlines.at(-1);
    if (last !== undefined && left <= last.right + 1)
      underlines[underlines.length - 1] = { ...last, right: Math.max(last.right, right) };
    else underlines.push({ kind: 'duration', tone, left, right: Math.max(right, left + MIN_BAR_WIDTH), ...band });
  }
  figure.marks.push(...underlines);
}
