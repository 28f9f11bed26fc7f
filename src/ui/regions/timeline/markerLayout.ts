/**
 * Places the timeline's markers and their labels in one row, and finds the marker at a position. The layout does not depend on the
 * playhead, which only hides the labels that it would overlap. Positions are in px.
 */
import { type Plot, xOf } from './geometry.ts';
import type { Marker } from './markers.ts';

export interface Extent {
  readonly left: number;
  readonly right: number;
}

interface Label extends Extent {
  readonly text: string;
}

export interface PlacedMarker extends Marker {
  readonly x: number;
  label?: Label;
  /** Another marker's label needs the place, so this one is drawn only below the row. */
  isCovered?: boolean;
  /** Its symbol would overlap a more important one, which stands for both. */
  sharesSymbol?: boolean;
}

export interface MarkerLayout {
  /** In order of time. */
  readonly all: readonly PlacedMarker[];
  /** Leaves out the commands that would overlap another marker. The most important marker comes first. */
  readonly drawn: readonly PlacedMarker[];
}

export interface LabelRow {
  /** The right end of the room for labels. */
  readonly right: number;
  /** The pins of annotations, which cover parts of the row. */
  readonly pins: readonly Extent[];
  readonly measure: (text: string, marker: Marker) => number;
}

const RANKS: Readonly<Record<Marker['kind'], number>> = { violation: 3, fault: 2, term: 2, action: 1, command: 1 };
/** The distance from a marker to its own label. */
const GAPS: Readonly<Record<Marker['kind'], number>> = { violation: 12, fault: 9, term: 6, action: 9, command: 9 };
/** A label's far end keeps this distance from other markers and labels, so that it cannot be taken for theirs. */
const CLEARANCE = 14;
/** Markers that are closer than this overlap. */
const MARKER_WIDTH = 7;
export const PLAYHEAD_RADIUS = 7;
/** The distance from the playhead to its time. */
const TIME_GAP = 12;

/**
 * Labels are placed by rank, and the newest first within a rank. A label that does not fit whole is left out.
 *
 * @param markers in order of time
 * @param row undefined if there is no row for labels
 */
export function layoutMarkers(markers: readonly Marker[], plot: Plot, row: LabelRow | undefined): MarkerLayout {
  const all = markers.map(
    (marker): PlacedMarker => ({ ...marker, x: Math.max(plot.left, xOf(plot, marker.time)), isCovered: row === undefined }),
  );
  const newestCommand = all.findLast(({ kind }) => kind === 'command');
  const isOlderCommand = (marker: Marker) => marker.kind === 'command' && marker !== newestCommand;
  const rankOf = (marker: Marker) => (isOlderCommand(marker) ? 0 : RANKS[marker.kind]);
  const important = all.filter((marker) => !isOlderCommand(marker));
  const drawn = [...important, ...thinOut(all.filter(isOlderCommand), important)];
  drawn.reverse().sort((a, b) => rankOf(b) - rankOf(a));
  if (row === undefined) return { all, drawn };

  // The short labels come first, so that a long one does not take the room of a neighbour's. A command gets what is left.
  const labelled = drawn.filter(({ kind }) => kind !== 'command');
  for (const marker of labelled) placeLabel(marker, marker.shortName ?? marker.name, drawn, plot, row);
  for (const marker of labelled) if (marker.shortName !== undefined) placeLabel(marker, marker.name, drawn, plot, row);
  if (newestCommand !== undefined) placeLabel(newestCommand, newestCommand.name, drawn, plot, row);
  hideOverlappingSymbols(drawn);
  return { all, drawn };
}

/** Gives the marker this label, if it has room. */
function placeLabel(marker: PlacedMarker, text: string, drawn: readonly PlacedMarker[], plot: Plot, row: LabelRow): void {
  const others = drawn.filter((other) => other !== marker);
  const isRepeated = others.some((other) => other.label !== undefined && other.name === marker.name && areTogether(other, marker));
  if (marker.isCovered || isRepeated) return;
  for (const label of candidateLabels(marker, text, row)) {
    if (label.left < plot.left || label.right > row.right || row.pins.some((pin) => overlaps(pin, label, 2))) continue;
    if (others.some((other) => other.label !== undefined && overlaps(other.label, label, CLEARANCE))) continue;
    const covered = others.filter((other) => isInTheWay(other, marker, label));
    if (!covered.every((other) => other.isCovered || mayCover(marker, other))) continue;
    for (const other of covered) other.isCovered = true;
    marker.label = label;
    return;
  }
}

/** Any label may cover a command. Only a violation's may cover a change to the cluster, and only one without a label. */
function mayCover(owner: PlacedMarker, { kind, label }: PlacedMarker): boolean {
  return label === undefined && (kind === 'command' || (owner.kind === 'violation' && kind !== 'violation'));
}

/** @param drawn the most important first */
function hideOverlappingSymbols(drawn: readonly PlacedMarker[]): void {
  const shown: PlacedMarker[] = [];
  // A term has only a line.
  for (const marker of drawn.filter(({ kind, isCovered }) => kind !== 'term' && !isCovered)) {
    if (shown.some((other) => areTogether(other, marker))) marker.sharesSymbol = true;
    else shown.push(marker);
  }
}

/** Thousands of commands become one row of dots. */
function thinOut(commands: readonly PlacedMarker[], important: readonly PlacedMarker[]): readonly PlacedMarker[] {
  const kept: PlacedMarker[] = [];
  for (const command of commands) {
    const previous = kept.at(-1);
    if (previous !== undefined && areTogether(previous, command)) continue;
    if (!important.some((other) => areTogether(other, command))) kept.push(command);
  }
  return kept;
}

/** A term's label stands over the term. The others prefer the left, which is the only free side while they are new. */
function candidateLabels(marker: PlacedMarker, text: string, { measure }: LabelRow): readonly Label[] {
  const { x, kind } = marker;
  const width = measure(text, marker);
  const after = x + GAPS[kind];
  const before = x - GAPS[kind] - width;
  return (kind === 'term' ? [after] : [before, after]).map((left) => ({ text, left, right: left + width }));
}

/** A marker that nearly coincides with the label's own is not in the way, as long as it stays clear of the text. */
function isInTheWay({ x }: PlacedMarker, owner: PlacedMarker, { left, right }: Label): boolean {
  const radius = MARKER_WIDTH / 2 + 1;
  return left > owner.x ? x > left - radius && x < right + CLEARANCE : x > left - CLEARANCE && x < right + radius;
}

/**
 * Places the playhead's time on its right, unless a marker or label is there and the left is free. Pins would hide the time, so
 * with pins on both sides it takes the nearest place beside one.
 */
export function placeTime(
  head: number,
  width: number,
  row: Extent,
  pins: readonly Extent[],
  markers: readonly PlacedMarker[],
): Extent {
  const at = (left: number): Extent => ({ left, right: left + width });
  const isVisible = (time: Extent) =>
    time.left > row.left && time.right <= row.right && !pins.some((pin) => overlaps(pin, time, 0));
  const distance = ({ left, right }: Extent) => Math.max(left - head, head - right);
  const sides = [at(head + TIME_GAP), at(head - TIME_GAP - width)].filter(isVisible);
  return (
    sides.find((time) => !markers.some((marker) => overlaps(extentOf(marker), time, MARKER_WIDTH))) ??
    sides[0] ??
    pins
      .flatMap(({ left, right }) => [at(right + 4), at(left - 4 - width)])
      .filter((time) => distance(time) >= TIME_GAP)
      .sort((a, b) => distance(a) - distance(b))
      .find(isVisible) ??
    at(head + TIME_GAP)
  );
}

/** Removes each label that the playhead or its time would cover in part, or separate from its marker. */
export function clearOfPlayhead(markers: readonly PlacedMarker[], head: number, time: Extent): readonly PlacedMarker[] {
  return markers.map((marker) => {
    if (marker.label === undefined) return marker;
    const { label, ...unlabelled } = marker;
    const isHidden =
      overlaps(label, { left: head, right: head }, PLAYHEAD_RADIUS) || overlaps(extentOf(marker), time, MARKER_WIDTH);
    return isHidden ? unlabelled : marker;
  });
}

/** @param isOnLabels the pointer is in the label row; below it only a marker's line counts */
export function markerAt(
  markers: readonly PlacedMarker[],
  x: number,
  isOnLabels: boolean,
  hitRadius: number,
): PlacedMarker | undefined {
  const pointer = { left: x, right: x };
  const labelled = markers.find((marker) => marker.label !== undefined && overlaps(extentOf(marker), pointer, 0));
  if (isOnLabels && labelled !== undefined) return labelled;
  const distance = (marker: PlacedMarker) => Math.abs(marker.x - x);
  return markers.filter((marker) => distance(marker) <= hitRadius).sort((a, b) => distance(a) - distance(b))[0];
}

/** Whether a pointer cannot tell the two apart. */
export function areTogether(a: PlacedMarker, b: PlacedMarker): boolean {
  return Math.abs(a.x - b.x) < MARKER_WIDTH;
}

function extentOf({ x, label }: PlacedMarker): Extent {
  return { left: Math.min(x, label?.left ?? x), right: Math.max(x, label?.right ?? x) };
}

function overlaps(a: Extent, b: Extent, margin: number): boolean {
  return a.left < b.right + margin && b.left < a.right + margin;
}
