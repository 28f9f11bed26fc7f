/** The words on the chart: on a bar, below a key, and on the request's line. */
import { memberName, shortHex } from '../../../../base/index.ts';
import { formatResult, type Messages } from '../../../../i18n/index.ts';
import {
  type DrawnCompare,
  type DrawnOperation,
  type DrawnRequest,
  formatSecondsLeft,
  type LeaseClock,
  type RowRange,
  type StoreBar,
  type StoreChartData,
  type StoreRow,
} from '../../../../view/index.ts';
import { EM, textWidth } from '../../../core/format/textWidth.ts';
import { hasRow } from './chartLayout.ts';
import { BAR_PADDING } from './columnWidths.ts';
import { shortenLeaseId } from './keyLabel.ts';

type ChartMessages = Messages['storeChart'];

export function joinParts(parts: readonly (string | false | undefined)[], separator = ' · '): string {
  return parts.filter(Boolean).join(separator);
}

/** The first text in regular type that fits a bar of `width` em, or else the last. */
function firstFitting(width: number, ...texts: readonly string[]): string {
  return texts.find((text) => textWidth(text, EM, 400) <= width - BAR_PADDING) ?? texts.at(-1) ?? '';
}

/** With the id at the end of a lock's key shortened, as in its row. */
export function compareText({ text, range }: DrawnCompare): string {
  return text.replace(range.key, shortenLeaseId);
}

export interface BarContext {
  readonly hidesVersion?: boolean;
  /** Replaces every other detail. */
  readonly revisionField?: 'create' | 'mod' | undefined;
  readonly clock: LeaseClock | undefined;
  readonly renewals?: number | undefined;
  readonly leaseClient?: number | undefined;
  /** Set if a txn's get returned the version from another revision than the txn's. */
  readonly readAt?: number | undefined;
  readonly compare: DrawnCompare | undefined;
}

/** A bar's first line: its value, its owner's place in a lock's queue, or why the key is gone. */
export function barTitle(
  { storeChart: messages, clientName }: Messages,
  { kind, value, lock, from }: StoreBar,
  width: number,
): string {
  if (kind !== 'value') return messages.gaps[kind];
  if (lock === undefined) return value === '' ? '""' : value;
  const state = messages.lockState(lock);
  const owner = joinParts([lock.client > 0 && clientName(lock.client), state], ' ');
  const place = lock.position > 0 ? messages.position(lock.position) : lock.since > from && messages.since(lock.since);
  const forms = [joinParts([owner, value, place]), joinParts([owner, value]), owner];
  return forms.find((text) => textWidth(text) <= width - BAR_PADDING) ?? state;
}

/**
 * A bar's second line: its version or, in a lock's queue, its create_revision, then as much of its lease and its compare as fits.
 * `isCut`: it began left of the window.
 */
export function barDetail(
  { storeChart: messages, clientName }: Messages,
  bar: StoreBar,
  { clock, renewals = 0, leaseClient, readAt, compare, hidesVersion, revisionField }: BarContext,
  width: number,
  isCut = false,
): string {
  if (bar.kind !== 'value') return '';
  const revision = revisionField === 'create' ? bar.createRevision : bar.from;
  if (revisionField) return firstFitting(width, `${revisionField}_revision ${revision}`, `${revisionField} ${revision}`);
  if (readAt) return firstFitting(width, messages.request.read(readAt), `--rev=${readAt}`);
  const version = hidesVersion ? '' : bar.lock ? `create_revision ${bar.createRevision}` : `version ${bar.version}`;
  const seconds = clock?.type === 'running' ? formatSecondsLeft(clock.seconds) : '';
  const renewed = renewals > 0 && messages.renewals(renewals);
  const left = clock && (clock.type === 'running' ? messages.secondsLeft(seconds) : messages.leaseStates[clock.type]);
  const owner = leaseClient !== undefined && !bar.lock?.client && clientName(leaseClient);
  const shortLeft = seconds ? messages.secondsLeftShort(seconds) : left;
  const expected = compare && messages.request.expected(compare.expected);
  return firstFitting(
    width,
    joinParts([
      version,
      isCut && !bar.lock && messages.since(bar.from),
      owner,
      left,
      renewed,
      expected,
      compare && describeFound(messages, compare),
    ]),
    ...(renewed && !bar.lock ? [joinParts([owner, left, renewed, expected])] : []),
    joinParts([version, owner, left, expected]),
    joinParts([version, owner, left, compare && messages.status(messages.roles.compared)]),
    ...(bar.lock && seconds ? [joinParts([version, shortLeft])] : []),
    ...(bar.lock?.state === 'waits' && version ? [version] : []),
    ...(owner ? [joinParts([owner, left]), joinParts([owner, shortLeft])] : []),
    left ?? version,
    shortLeft ?? `ver. ${bar.version}`,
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

export function clientFault(messages: ChartMessages, data: StoreChartData, client: number): string {
  return joinParts([
    data.pausedClients?.includes(client) && messages.paused,
    data.isolatedClients?.includes(client) && messages.isolated,
  ]);
}

/**
 * The caption of a key: its owner, or else its status. A bare word below a key would read as its value, so a status is in
 * parentheses.
 */
export function keyCaption(
  { storeChart: messages, clientName }: Messages,
  data: StoreChartData,
  row: StoreRow,
  index: number,
): string {
  const owner = lockOwner(row);
  if (owner > 0) return joinParts([clientName(owner), clientFault(messages, data, owner)]);
  const status = keyStatus(messages, data, row, index);
  return status && messages.status(status);
}

/** A key's part in the request, unless an emphasized bar shows that; or else its lease, or that it is watched. */
function keyStatus(messages: ChartMessages, data: StoreChartData, row: StoreRow, index: number): string {
  const { roles } = messages;
  const newest = row.bars.findLast(({ kind }) => kind === 'value');
  const operation = data.request?.operations.find(({ range }) => hasRow(range, index));
  const isEmphasized = row.bars.some(({ emphasis }) => emphasis);
  const reason = !isEmphasized && operation && whyNotReturned(data, row, operation);
  if (reason) return roles[reason];
  if (operation !== undefined && operation.range.kind !== 'key') return roles.inRange;
  if (isEmphasized) return '';
  if (data.request?.compares.some(({ range }) => hasRow(range, index))) return roles.inCompare;
  if (newest !== undefined && newest.lease !== '') return messages.lease(shortHex(newest.lease));
  return data.watches.some(({ range, end }) => end === undefined && hasRow(range, index)) ? roles.watched : '';
}

/** Returns the client that wrote this key to take a lock, or else 0. */
export function lockOwner({ bars }: StoreRow): number {
  return bars.findLast(({ kind }) => kind === 'value')?.lock?.client ?? 0;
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

/** The revision at which a request is marked; 0 if it succeeded at one that this store has compacted. */
export function markedRevision({ request, compactRevision }: StoreChartData, revision: number): number {
  return request?.state === 'ok' && revision < compactRevision ? 0 : revision;
}

/** The gets of a txn that read an earlier revision than the one at which it ran. */
export function pastReads(request: DrawnRequest | undefined): readonly DrawnOperation[] {
  if (request === undefined) return [];
  const ranAt = request.writeRevision > 0 ? request.writeRevision - 1 : request.revision;
  return request.operations.filter(({ type, revision }) => type === 'get' && revision > 0 && revision < ranAt);
}

/**
 * The request's member if the store is another's, and a read that this store could not answer. `namesStore`: the page says whose
 * store it is.
 */
export function describeSource({ request: words }: ChartMessages, data: StoreChartData, namesStore = false): string {
  const { result, state, operations = [] } = data.request ?? {};
  if (result === undefined || result.type === 'lock') return '';
  const compacted = operations.find(({ type, revision }) => type === 'get' && markedRevision(data, revision) !== revision);
  // The outcome of a stale read names its member.
  const isOther = result.member > 0 && result.member !== data.member && !('stale' in result && result.stale !== undefined);
  return joinParts([
    isOther && (namesStore || compacted) && (state === 'ok' ? words.answeredBy : words.sentTo)(memberName(result.member)),
    compacted && words.compactedOn(memberName(data.member), compacted.revision),
  ]);
}

/** The request's result, and the revision that it concerns. */
export function describeOutcome(messages: Messages, request: DrawnRequest, hasDetails = true): string {
  const { request: words, revision: revisionWord } = messages.storeChart;
  const { state, result, writeRevision, operations } = request;
  if (state === 'waiting' && result === undefined) return words.waiting;
  const texts = result && formatResult(messages, result);
  // A lock's full sentence names entries of the log.
  if (result?.type === 'lock') return texts?.[hasDetails ? 'full' : 'short'] ?? '';
  if (result?.type === 'failed' || result?.type === 'compaction') return texts?.full ?? '';
  if (state === 'failed') return words.error(texts?.full ?? '');
  const short = result?.type === 'put' ? 'OK' : texts?.short;
  if (request.lease !== '' && writeRevision === 0) return joinParts([short, messages.storeChart.lease(shortHex(request.lease))]);
  if (writeRevision > 0) return joinParts([short, `${revisionWord} ${writeRevision}`]);
  if (result !== undefined && 'stale' in result && result.stale !== undefined)
    return joinParts([short, words.readFrom(memberName(result.member), result.revision)]);
  if (request.succeeded !== undefined || operations[0]?.type === 'delete') return joinParts([short, words.unchanged]);
  return joinParts([short, operations[0]?.type === 'get' && words.read(request.revision)]);
}
