/** Divides the chart's width among its revisions, by the labels that stand on them. All lengths are in em. */
import type { StoreBar, StoreChartData } from '../../../../view/index.ts';
import { textWidth } from '../../../core/format/textWidth.ts';

/** A column with a change fits "version 1". Only a label makes it wider than `max`. */
export const COLUMN_WIDTH = { narrow: 2.2, changed: 5.5, max: 10 };
export const BAR_PADDING = 1;
/** Other revisions leave the window for a value of up to this many characters. */
const MAX_REQUIRED_CHARS = 40;
/** The shortest useful text and the whole text: of a lease's client and countdown, and of a place in a lock's queue. */
const LEASE_WIDTH = { required: 11.1, whole: 21 };
const LOCK_WIDTH = { required: 8.5, whole: 15 };
const LANE_LABEL_WIDTH = 6.5;

/** The revision at which a bar's label starts: after its compacted part and its wait for a lock, if those end before `end`. */
export function labelStart({ from, to, lock }: StoreBar, compactRevision: number, end: number): number {
  return Math.max(from, ...[compactRevision, lock?.since ?? 0].filter((revision) => revision < Math.min(to, end)));
}

/** Their sum exceeds `available` if the columns do not fit. */
export function columnWidths(data: StoreChartData, available: number, isOneLine: boolean): readonly number[] {
  const { columns, compactRevision } = data;
  const first = columns[0]?.revision ?? data.revision;
  const end = first + columns.length;
  const labels = data.rows
    .flatMap(({ bars }) => bars)
    .map((bar) => ({ bar, from: Math.max(first, labelStart(bar, compactRevision, end)) }))
    .sort((a, b) => b.from - a.from);
  const isChanged = columns.map(({ revision }) => revision >= compactRevision && labels.some(({ bar }) => bar.from === revision));
  const widths = columns.map(({ revision, entry }, at) => {
    const tick = String(Math.max(revision, entry?.index ?? 0)).length * 0.75 + 1;
    return Math.max(tick, isChanged[at] || revision === data.revision ? COLUMN_WIDTH.changed : COLUMN_WIDTH.narrow);
  });
  const spare = () => Math.max(0, available - sum(widths));
  /** Widens the last changed column of a span, which most other bars cross too, or else its last column. */
  function widen(from: number, to: number, width: number, limit = available): void {
    const start = from - first;
    const stop = Math.min(to, end) - first;
    const changed = isChanged.lastIndexOf(true, stop - 1);
    const at = changed >= start ? changed : stop - 1;
    const missing = Math.min(width, available) - sum(widths.slice(start, stop));
    widths[at] = (widths[at] ?? 0) + Math.max(0, Math.min(limit, missing));
  }

  if (compactRevision > first) widen(first, compactRevision, COLUMN_WIDTH.changed);
  for (const { bar, from } of labels) widen(from, bar.to, Math.max(COLUMN_WIDTH.changed, requiredWidth(bar, isOneLine)));
  for (const { bar, from } of labels) widen(from, bar.to, textWidth(bar.value) + BAR_PADDING, spare());
  for (const { bar, from } of labels) widen(from, bar.to, wholeWidth(bar, isOneLine), spare());
  // The lanes label their events, and the revision at which they met a compaction.
  const onLanes = data.watches.flatMap(({ events, unknownFrom, end: cause }) => [
    cause?.cause === 'compacted' ? cause.from : unknownFrom,
    ...events.map(({ revision }) => revision),
  ]);
  for (const revision of onLanes) if (revision >= first && revision < end) widen(revision, revision + 1, LANE_LABEL_WIDTH, spare());
  const share = spare() / Math.max(1, isChanged.filter(Boolean).length);
  return widths.map((width, at) => (isChanged[at] ? Math.max(width, Math.min(COLUMN_WIDTH.max, width + share)) : width));
}

export function sum(lengths: readonly number[]): number {
  return lengths.reduce((total, length) => total + length, 0);
}

function requiredWidth({ kind, value, isCurrent, emphasis, lease, lock }: StoreBar, isOneLine: boolean): number {
  // "lease expired" wraps in a row of two lines.
  if (kind !== 'value') return isOneLine && kind !== 'deleted' ? 8 : 0;
  if (!isCurrent && emphasis === undefined) return 0;
  if (lock !== undefined) return isOneLine ? LOCK_WIDTH.required : 0;
  const title = textWidth(value.slice(0, MAX_REQUIRED_CHARS)) + BAR_PADDING;
  const detail = isCurrent && lease !== '' ? LEASE_WIDTH.required : 0;
  return isOneLine ? title + detail : Math.max(title, detail);
}

function wholeWidth({ value, isCurrent, lease, lock }: StoreBar, isOneLine: boolean): number {
  const lockWidth = isCurrent ? LOCK_WIDTH.whole : LOCK_WIDTH.required;
  const title = textWidth(value) + BAR_PADDING + (lock === undefined ? 0 : lockWidth);
  const detail = isCurrent && lease !== '' ? LEASE_WIDTH.whole : 0;
  return isOneLine ? title + detail : Math.max(title, detail);
}
