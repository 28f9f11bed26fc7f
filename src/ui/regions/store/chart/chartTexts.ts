/** The words on the chart: on a bar, below a key, and on the request's line. */
import { shortHex } from '../../../../base/index.ts';
import { formatResult, type Messages } from '../../../../i18n/index.ts';
import type {
  DrawnCompare,
  DrawnOperation,
  DrawnRequest,
  LeaseClock,
  RowRange,
  StoreBar,
  StoreChartData,
  StoreRow,
} from '../../../../view/index.ts';
import { estimateTextWidth } from '../../../core/format/estimateTextWidth.ts';
import { hasRow } from './chartLayout.ts';

type ChartMessages = Messages['storeChart'];

/** In em. */
const CHAR_WIDTH = 0.48;
const BAR_PADDING = 1;
const BOLD_FACTOR = 1.08;

export function joinParts(parts: readonly (string | false | undefined)[], separator = ' · '): string {
  return parts.filter(Boolean).join(separator);
}

/** The first text that fits a bar of `width` em, or else the last. */
function firstFitting(width: number, ...texts: readonly string[]): string {
  return texts.find((text) => estimateTextWidth(text) * CHAR_WIDTH <= width - BAR_PADDING) ?? texts.at(-1) ?? '';
}

/** Whether a title also fits in the larger font of a high row, even with wide letters. */
export function fitsLarge(title: string, width: number): boolean {
  return estimateTextWidth(title) * 0.72 <= width - BAR_PADDING;
}

/** A lock's key ends in the id of its lease, which is shortened. */
export function keyText({ key, bars }: StoreRow): string {
  const lease = bars.find(({ lock }) => lock)?.lease;
  return lease && key.endsWith(lease) ? key.slice(0, -lease.length) + shortHex(lease) : key;
}

/** With the id at the end of a lock's key shortened, as in its row. */
export function compareText({ text, range }: DrawnCompare): string {
  const id = /\/([0-9a-f]{15,16})$/.exec(range.key)?.[1];
  return id === undefined ? text : text.replace(id, shortHex(id));
}

export interface BarContext {
  readonly hidesVersion?: boolean;
  readonly showsCreateRevision?: boolean;
  readonly clock: LeaseClock | undefined;
  readonly renewals?: number | undefined;
  readonly compare: DrawnCompare | undefined;
}

/** A bar's first line: its value, its owner's place in a lock's queue, or why the key is gone. */
export function barTitle(messages: ChartMessages, { kind, value, lock, from }: StoreBar, width: number): string {
  if (kind !== 'value') return messages.gaps[kind];
  if (lock === undefined) return value === '' ? '""' : value;
  const state = messages.lockState(lock);
  const owner = joinParts([lock.client > 0 && messages.client(lock.client), state], ' ');
  const place = lock.position > 0 ? messages.position(lock.position) : lock.since > from && messages.since(lock.since);
  // A bar that began as a waiter overlaps the previous holder's, so the hand-over matters more than the client's name.
  const handOver = lock.since > from ? [joinParts([state, value, place])] : [];
  return firstFitting(width / BOLD_FACTOR, joinParts([owner, value, place]), ...handOver, joinParts([owner, value]), owner, state);
}

/** A bar's second line: its version or, in a lock's queue, its create_revision, then as much of its lease and its compare as fits. `isCut`: it began left of the window. */
export function barDetail(
  messages: ChartMessages,
  bar: StoreBar,
  { clock, renewals = 0, compare, hidesVersion, showsCreateRevision }: BarContext,
  width: number,
  isCut = false,
): string {
  if (bar.kind !== 'value') return '';
  if (showsCreateRevision) return firstFitting(width, `create_revision ${bar.createRevision}`, `create ${bar.createRevision}`);
  const version = hidesVersion ? '' : bar.lock ? `create_revision ${bar.createRevision}` : `version ${bar.version}`;
  const seconds = clock?.type === 'running' ? clock.seconds.toFixed(clock.seconds < 10 ? 1 : 0) : '';
  const renewed = renewals > 0 && messages.renewals(renewals);
  const left = clock && (clock.type === 'running' ? messages.secondsLeft(seconds) : messages.leaseStates[clock.type]);
  const expected = compare && messages.request.expected(compare.expected);
  return firstFitting(
    width,
    joinParts([
      version,
      isCut && !bar.lock && messages.since(bar.from),
      left,
      renewed,
      expected,
      compare && describeFound(messages, compare),
    ]),
    joinParts([version, left, expected]),
    joinParts([version, left, compare && messages.roles.compared]),
    ...(bar.lock && seconds ? [joinParts([version, messages.secondsLeftShort(seconds)])] : []),
    ...(bar.lock?.state === 'waits' && version ? [version] : []),
    left ?? version,
    clock?.type === 'running' ? messages.secondsLeftShort(seconds) : (left ?? `ver. ${bar.version}`),
  );
}

export function describeFound(messages: ChartMessages, { field, found, range }: DrawnCompare): string | undefined {
  return found === 'absent' ? messages.notch(range.kind === 'key') : found && messages.request.found(field, found.actual);
}

/** Why a range has no row. The request may have found or written keys that this store does not have. */
export function notchText(
  messages: ChartMessages,
  { request, revision, compactRevision }: StoreChartData,
  range: RowRange,
): string {
  const operation = request?.operations.find((each) => each.range === range);
  if (operation !== undefined && operation.count !== 0) {
    if (operation.revision > 0 && operation.revision < compactRevision) return messages.compacted;
    const isAhead = request?.state === 'ok' && operation.revision > revision;
    if (isAhead || (operation.type === 'put' && request?.state === 'waiting')) return messages.notYetStored;
  }
  return messages.notch(range.kind === 'key');
}

/** The caption below a key: its part in the request, or else its owner, its lease or that it is watched. */
export function keyCaption(messages: ChartMessages, data: StoreChartData, row: StoreRow, index: number): string {
  const { roles } = messages;
  const newest = row.bars.filter(({ kind }) => kind === 'value').at(-1);
  const owner = newest?.lock?.client ?? 0;
  if (owner > 0) return joinParts([messages.client(owner), data.pausedClients?.includes(owner) && messages.paused]);
  const operation = data.request?.operations.find(({ range }) => hasRow(range, index));
  const role = row.bars.find(({ emphasis }) => emphasis)?.emphasis ?? (operation && whyNotReturned(data, row, operation));
  if (operation !== undefined && operation.range.kind !== 'key') return messages.inRange(role && roles[role]);
  if (role !== undefined) return roles[role];
  if (data.request?.compares.some(({ range }) => hasRow(range, index))) return roles.inCompare;
  if (newest !== undefined && newest.lease !== '') return messages.lease(shortHex(newest.lease));
  return data.watches.some(({ range, end }) => end === undefined && hasRow(range, index)) ? roles.watched : '';
}

/** Undefined where the window cannot tell. A txn's read may precede or follow its writes. */
function whyNotReturned(data: StoreChartData, row: StoreRow, operation: DrawnOperation) {
  const { type, revision, count, returned } = operation;
  const isKnown = revision >= data.compactRevision && data.columns.some((column) => column.revision === revision);
  if (type === 'delete' && count !== undefined && isKnown && revision > data.compactRevision)
    return row.bars.some(({ kind, from, to }) => from === revision || (kind === 'value' && from < revision && revision <= to))
      ? undefined
      : 'absent';
  if (type !== 'get' || count === undefined || !isKnown || revision === data.request?.writeRevision) return undefined;
  if (!row.bars.some(({ kind, from, to }) => kind === 'value' && from <= revision && revision < to)) return 'absent';
  return returned === undefined ? 'counted' : returned < count ? 'omitted' : undefined;
}

/** The revision at which the request's line stands; 0 = none. */
export function requestRevision({ writeRevision, compaction, operations, compares }: DrawnRequest): number {
  return writeRevision || compaction || ([...operations, ...compares].find(({ revision }) => revision > 0)?.revision ?? 0);
}

/** The request's result, and the revision that it concerns. */
export function describeOutcome(messages: Messages, request: DrawnRequest, nameOf: (member: number) => string): string {
  const { request: words, revision: revisionWord } = messages.storeChart;
  const { state, result, writeRevision, operations } = request;
  if (state === 'waiting' && result === undefined) return words.waiting;
  const texts = result && formatResult(messages, result);
  if (result?.type === 'failed' || result?.type === 'lock' || result?.type === 'compaction') return texts?.full ?? '';
  if (state === 'failed') return words.error(texts?.full ?? '');
  const short = result?.type === 'put' ? 'OK' : texts?.short;
  if (request.lease !== '' && writeRevision === 0) return joinParts([short, messages.storeChart.lease(shortHex(request.lease))]);
  if (writeRevision > 0) return joinParts([short, `${revisionWord} ${writeRevision}`]);
  if (result !== undefined && 'stale' in result && result.stale !== undefined)
    return joinParts([short, words.readFrom(nameOf(result.member), result.revision)]);
  if (request.succeeded !== undefined || operations[0]?.type === 'delete') return joinParts([short, words.unchanged]);
  return joinParts([short, operations[0]?.type === 'get' && words.read(requestRevision(request))]);
}
