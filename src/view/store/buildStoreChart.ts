/**
 * Builds the chart's data from an MVCC store. It needs no cluster. It lists all keys once, and reads versions only in the window.
 */
import { type Bytes, formatHex, truncate, ZERO_ID } from '../../base/index.ts';
import {
  compactRevision,
  currentRevision,
  type Kv,
  storedKeys,
  type VersionSpan,
  versionSpans,
  visitChanges,
} from '../../engine/kv/index.ts';
import { drawRequest, type PlacedRequest, type RequestDescription } from './drawRequest.ts';
import { drawWatch, type PlacedWatch, type WatchDescription } from './drawWatch.ts';
import { type ContenderDescription, lockRoles } from './lockRoles.ts';
import type { DrawnRequest, RowRange, StoreBar, StoreChartData, StoreWindow } from './storeChart.ts';
import { describeKey, escapeBytes, rowOfKey, slashPrefix } from './storeRows.ts';
import { windowStarts } from './storeWindow.ts';

/** Characters. */
const MAX_VALUE_LENGTH = 400;

/** The overlays that are drawn on the store. */
export interface StoreOverlays {
  readonly request?: RequestDescription | undefined;
  readonly watches?: readonly WatchDescription[];
  readonly contenders?: readonly ContenderDescription[];
  /** Further keys to keep in view, such as those of the request's lease or lock. */
  readonly relatedKeys?: readonly Bytes[];
}

export function buildStoreChart(kv: Kv, window: StoreWindow, overlays: StoreOverlays = {}): StoreChartData {
  const allKeys = storedKeys(kv);
  const keys = scatteredKeys(kv, allKeys, window, overlays) ?? allKeys;
  const revision = currentRevision(kv);
  const request = overlays.request && drawRequest(kv, keys, overlays.request);
  const watches = (overlays.watches ?? []).map((watch) => drawWatch(kv, keys, watch));
  const lanes = watches.map(({ lane }) => lane);
  const roleOf = lockRoles(kv, allKeys, overlays.contenders ?? []);

  // Revision 1 is the empty store, and has a column only if there is no other, or a request has read it.
  const reads = [...(request?.drawn.operations ?? []), ...(request?.drawn.compares ?? [])];
  const minRevision = revision === 1 || reads.some((each) => each.revision === 1) ? 1 : 2;
  const revisions = positionsFrom(window.firstRevision, window.columns) ?? wantedRevisions(kv, window, request?.drawn, lanes);
  const first = windowStarts(minRevision, revision, window.columns, revisions).highest;
  const last = Math.min(revision, first + window.columns - 1);
  const rows = positionsFrom(window.firstRow, window.rows) ?? wantedRows(kv, keys, window, overlays.relatedKeys, request, lanes);
  const firstRow = windowStarts(0, keys.length - 1, window.rows, rows).lowest;

  function barOf(span: VersionSpan): StoreBar {
    const { pair, next } = span;
    return {
      kind: pair.version === 0 ? 'deleted' : 'value',
      from: pair.modRevision,
      to: next?.modRevision ?? revision + 1,
      isCurrent: next === undefined,
      // A character has at most four bytes.
      value: truncate(escapeBytes(pair.value.slice(0, 4 * (MAX_VALUE_LENGTH + 1))), MAX_VALUE_LENGTH),
      createRevision: pair.createRevision,
      version: pair.version,
      lease: pair.lease === ZERO_ID ? '' : formatHex(pair.lease),
      emphasis: request?.emphasisOf(span),
      lock: roleOf(span),
      dots: watches.flatMap((watch) => watch.dotOf(pair) ?? []),
    };
  }

  return {
    member: 0,
    isUp: true,
    revision,
    compactRevision: Math.max(0, compactRevision(kv)),
    minRevision,
    rowCount: keys.length,
    ...(keys !== allKeys && { otherKeys: allKeys.length - keys.length }),
    firstRow,
    rows: keys
      .slice(firstRow, firstRow + window.rows)
      .map((bytes) => ({ ...describeKey(allKeys, bytes), bars: versionSpans(kv, bytes, first, last).map(barOf) })),
    columns: Array.from({ length: last - first + 1 }, (_, i) => ({ revision: first + i })),
    wanted: { rows, revisions },
    request: request?.drawn,
    watches: watches.map(({ lane, eventsIn }) => ({ ...lane, events: eventsIn(first, last) })),
    watchCount: lanes.length,
    leases: [],
  };
}

/** The request's own keys, if they fit in the window only without the keys between them, and the user has not scrolled it. */
function scatteredKeys(kv: Kv, keys: readonly Bytes[], window: StoreWindow, overlays: StoreOverlays): readonly Bytes[] | undefined {
  if (overlays.request === undefined || window.firstRow !== undefined || window.reveal || window.named?.keys.length)
    return undefined;
  const { compares, operations, writeRevision } = drawRequest(kv, keys, overlays.request).drawn;
  const own = new Set<Bytes>();
  for (const { range } of [...compares, ...operations])
    for (const key of keys.slice(range.firstRow, Math.min(range.endRow, range.firstRow + window.rows + 1))) own.add(key);
  if (writeRevision > 0) visitChanges(kv, writeRevision, writeRevision, ({ key }) => own.add(key));
  if (own.size === 0 || own.size > window.rows) return undefined;
  const sorted = [...own].sort();
  const first = rowOfKey(keys, sorted[0] ?? '');
  const span = rowOfKey(keys, sorted.at(-1) ?? '') - first + 1;
  // Each prefix has a heading of nearly a row's height, and so has the button for the keys above.
  const headings = new Set(keys.slice(first, first + Math.min(span, window.rows)).map(slashPrefix)).size + 1;
  return span > own.size && span + headings > window.rows && keys.length + headings > window.rows ? sorted : undefined;
}

function positionsFrom(start: number | undefined, length: number): readonly number[] | undefined {
  return start === undefined ? undefined : Array.from({ length }, (_, i) => start + i);
}

/** The most important first. */
function wantedRevisions(
  kv: Kv,
  { reveal, named }: StoreWindow,
  request: DrawnRequest | undefined,
  lanes: readonly PlacedWatch['lane'][],
): readonly number[] {
  const { writeRevision = 0, compaction = 0, operations = [], compares = [] } = request ?? {};
  const lane = lanes.find(({ call }) => call === request?.call);
  const compactedTo = lane?.end?.cause === 'compacted' ? lane.end.to : compaction;
  const read = [...operations, ...compares].map(({ revision }) => revision);
  return [
    reveal?.revision ?? 0,
    ...(named?.revisions ?? []),
    // A compaction leaves the current values as they are, which the chart must go on showing.
    compaction > 0 ? currentRevision(kv) : 0,
    // The column before shows what was replaced, deleted or compacted.
    ...[writeRevision, compactedTo].flatMap((revision) => [revision, revision - 1]),
    ...read,
    request?.revision ?? 0,
    ...(lane === undefined ? [] : [lane.pendingFrom, lane.deliveredTo, lane.from]),
    currentRevision(kv),
    ...read.map((revision) => revision - 1),
  ].filter((revision) => revision > 0);
}

/** The most important first. */
function wantedRows(
  kv: Kv,
  keys: readonly Bytes[],
  { reveal, named, rows }: StoreWindow,
  relatedKeys: readonly Bytes[] | undefined,
  request: PlacedRequest | undefined,
  lanes: readonly PlacedWatch['lane'][],
): readonly number[] {
  const rowsOf = (some: readonly Bytes[] = []) => some.slice(0, rows).map((key) => rowOfKey(keys, key));
  const changedAt = (revision: number, range?: RowRange) => {
    const changed: Bytes[] = [];
    visitChanges(kv, revision, revision, ({ key }) => changed.push(key));
    return rowsOf(changed).filter((row) => range === undefined || (row >= range.firstRow && row < range.endRow));
  };
  const edgesOf = ({ firstRow, endRow }: RowRange) => [firstRow, endRow - 1];
  const { call, writeRevision = 0, operations = [], compares = [] } = request?.drawn ?? {};
  const ownLanes = lanes.filter((lane) => lane.call === call);
  const ranges = [...compares, ...operations, ...ownLanes].map(({ range }) => range);
  const revealed = reveal && (reveal.key === undefined ? changedAt(reveal.revision) : rowsOf([reveal.key]));
  return [
    ...(revealed ?? []),
    ...rowsOf(named?.keys),
    ...changedAt(writeRevision),
    ...compares.flatMap(({ found }) => (typeof found === 'object' ? found.row : [])),
    ...rowsOf(request?.returnedKeys),
    ...rowsOf(relatedKeys),
    ...ownLanes.flatMap((lane) => changedAt(lane.pendingFrom || lane.deliveredTo, lane.range)),
    ...ranges.flatMap(edgesOf),
    // A range that does not fit fills the window from its first row.
    ...ranges.flatMap(({ firstRow, endRow }) => positionsFrom(firstRow, Math.min(endRow - firstRow, rows)) ?? []),
    ...(ranges.length === 0 ? changedAt(currentRevision(kv)) : []),
    ...lanes.flatMap(({ range }) => edgesOf(range)),
    ...ranges.flatMap(({ firstRow, endRow }) => [endRow, firstRow - 1]),
  ];
}
