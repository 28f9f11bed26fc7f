/** Lays out the cluster's row: the intervals in which no leader had a majority, and the events that no lane shows. */
import type { Outage } from '../../../../view/index.ts';
import { xOf } from '../geometry.ts';
import type { Extent } from '../markerLayout.ts';
import type { Marker } from '../markers.ts';
import {
  addLabel,
  atLeast,
  type Band,
  beside,
  type ChartFigure,
  type ChartLabel,
  centredBand,
  extentOf,
  inset,
  isInSpan,
  MIN_BAR_WIDTH,
  middleOf,
  PADDING,
  widthOf,
  within,
} from './figure.ts';
import { durationOf } from './wording.ts';

/** One outage, or several that are too close to tell apart. */
interface Bar extends Extent {
  readonly outages: readonly Outage[];
}

const MIN_BAR_GAP = 2;
const MARKER_RADIUS = 5;

/** @param markers in order of time */
export function layoutClusterRow(figure: ChartFigure, outages: readonly Outage[], markers: readonly Marker[], row: Band): void {
  const { plot, messages } = figure;
  const middle = middleOf(row);
  const bars = barsOf(figure, outages);
  const band = centredBand(middle, figure.lineHeight + 2);
  for (const bar of bars)
    figure.marks.push({ kind: isStartup(bar) ? 'startup' : 'outage', left: bar.left, right: bar.right, ...band });
  const taken: Extent[] = [...bars];
  const visible = markers.filter(({ time }) => time >= plot.from && time <= plot.to);
  const violations = visible.filter(({ kind }) => kind === 'violation');
  const actions = visible.filter(({ kind }) => kind !== 'violation');
  const warnings = addMarkers(figure, violations, middle, taken);
  labelOutages(
    figure,
    bars.filter((bar) => !isStartup(bar)),
    middle,
    taken,
    warnings,
  );
  addMarkers(figure, actions, middle, taken);
  const quiet = { tone: 'quiet' } as const;
  for (const bar of bars.filter(isStartup)) {
    const texts = [messages.timeline.startup];
    const label =
      addLabel(
        figure,
        texts,
        within(
          inset(bar, PADDING / 2),
          taken.filter((each) => each !== bar),
        ),
        middle,
        quiet,
      ) ?? addLabel(figure, texts, beside(plot, bar, taken), middle, quiet);
    if (label !== undefined) taken.push(label);
  }
}

function isStartup({ outages }: Bar): boolean {
  return outages.every((outage) => outage.isStartup);
}

function barsOf({ plot }: ChartFigure, outages: readonly Outage[]): readonly Bar[] {
  const bars: Bar[] = [];
  for (const outage of outages.filter((each) => isInSpan(plot, each))) {
    const extent = atLeast(plot, extentOf(plot, outage), MIN_BAR_WIDTH);
    const last = bars.at(-1);
    if (last === undefined || extent.left - last.right >= MIN_BAR_GAP) bars.push({ ...extent, outages: [outage] });
    else bars[bars.length - 1] = { left: last.left, right: extent.right, outages: [...last.outages, outage] };
  }
  return bars;
}

/** Gives each bar its duration, the longest first, and then says beside one of them what the bars mean. */
function labelOutages(
  figure: ChartFigure,
  bars: readonly Bar[],
  middle: number,
  taken: Extent[],
  warnings: readonly Extent[],
): void {
  const texts = figure.messages.timeline;
  const labelled: Bar[] = [];
  let isExplained = false;
  for (const bar of bars.toSorted((a, b) => widthOf(b) - widthOf(a))) {
    const total = durationOf(texts, bar.outages, figure.end);
    const duration = bar.outages.length === 1 ? total : texts.times(bar.outages.length, total);
    const inside = within(inset(bar, PADDING - 1), warnings);
    const label: ChartLabel | undefined =
      addLabel(figure, [texts.detailed(texts.outage, duration), duration], inside, middle, { tone: 'inverse', isBold: true }) ??
      addLabel(figure, [duration], beside(figure.plot, bar, taken), middle, { tone: 'fault', isBold: true });
    if (label === undefined) {
      figure.unlabelled.add('outage');
      continue;
    }
    isExplained ||= label.text !== duration;
    taken.push(label);
    labelled.push({ ...bar, left: Math.min(bar.left, label.left), right: Math.max(bar.right, label.right) });
  }
  for (const bar of labelled) {
    const splitTerm = bar.outages.length === 1 ? bar.outages[0]?.splitTerm : undefined;
    const cause = splitTerm === undefined ? [] : [texts.splitVote(splitTerm)];
    const forms: readonly string[] = isExplained
      ? cause
      : [...cause.map((each) => texts.named(texts.outage, each)), ...cause, texts.outage];
    const label = addLabel(figure, forms, beside(figure.plot, bar, taken), middle, { tone: 'fault' });
    if (label === undefined) continue;
    taken.push(label);
    isExplained ||= label.text.startsWith(texts.outage);
  }
  if (bars.length > 0 && !isExplained) figure.unlabelled.add('outage');
}

/**
 * Markers that would overlap become one. Returns the extents of the markers and their labels.
 */
function addMarkers(figure: ChartFigure, markers: readonly Marker[], middle: number, taken: Extent[]): readonly Extent[] {
  const { plot, messages } = figure;
  const groups: { readonly x: number; readonly markers: Marker[] }[] = [];
  for (const marker of markers) {
    const x = xOf(plot, marker.time);
    const last = groups.at(-1);
    if (last !== undefined && x - last.x < 2 * MARKER_RADIUS) last.markers.push(marker);
    else groups.push({ x, markers: [marker] });
  }
  const extents = groups.map(({ x }) => ({ left: x - MARKER_RADIUS, right: x + MARKER_RADIUS }));
  const before = taken.length;
  taken.push(...extents);
  groups.forEach(({ x, markers: [first, ...others] }, i) => {
    const extent = extents[i];
    if (first === undefined || extent === undefined) return;
    const isViolation = first.kind === 'violation';
    const tone = isViolation || first.kind === 'fault' ? 'fault' : 'plain';
    const band = centredBand(middle, figure.lineHeight);
    // An action's marker stands below the labels, which it therefore never crosses.
    const notch = { left: x - 4, right: x + 4, top: band.bottom, bottom: band.bottom + 4 };
    figure.marks.push(isViolation ? { kind: 'warning', ...inset(extent, -2), ...band } : { kind: 'action', tone, ...notch });
    const names = [...new Set([first, ...others].map(({ name }) => name))];
    const list = names.reduce((a, b) => messages.timeline.detailed(a, b));
    const short = others.length > 0 && !isViolation ? messages.timeline.moreActions(others.length + 1) : first.shortName;
    const forms = short === undefined ? [list] : [list, short];
    const label = addLabel(figure, forms, beside(plot, extent, taken), middle, { tone, isBold: isViolation });
    if (label !== undefined) taken.push(label);
    else if (!isViolation) figure.unlabelled.add('action');
  });
  return taken.slice(before);
}
