/** Folds client calls, from the action that starts one until shortly after its end. */

import { keyText, readableKey, replaceControlChars, utf8Decode } from '../../base/index.ts';
import type { KeyRange } from '../../engine/kv/index.ts';
import type { TxnOperation } from '../../engine/server/index.ts';
import {
  type Action,
  AppendRow,
  callFlags,
  commandPartOf,
  enclosingCommand,
  isPageLookUp,
  isWorkloadCall,
  OUTCOME_CODE,
  type Row,
} from '../../sim/index.ts';
import { entryText, isOwnEntry } from '../frame/entryTexts.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import type { Fold } from './state.ts';

type Request = Extract<Action, { type: 'call' }>['request'];

/** How long an ended call stays visible, virtual µs. */
const CALL_LINGER_TIME = 400_000;

const CLUSTER_CHANGES: Readonly<Partial<Record<string, CallFrame['changes']>>> = {
  memberAdd: 'members',
  memberRemove: 'members',
  memberPromote: 'members',
  memberReplace: 'members',
  moveLeader: 'leader',
};

export function beginCall(
  fold: Fold,
  { call, client, request, timeout, text }: Extract<Action, { type: 'call' }>,
  time: number,
): void {
  const [kind, value] = kindAndValueOf(request);
  const changes = CLUSTER_CHANGES[request.type];
  const command = enclosingCommand({ request, text });
  const typed = commandPartOf({ request, text })?.name;
  const isBackground =
    isPageLookUp({ client, request }) ||
    (request.type === 'leaseKeepAlive' &&
      [...fold.calls.values()].some((each) => each.client === client && each.command !== undefined && each.state === 'open'));
  if (!isWorkloadCall(call) && typed === undefined) fold.askedKey = askedKeyAfter(fold.askedKey, request, command, timeout);
  fold.calls.set(call, {
    id: call,
    client,
    member: 0,
    kind,
    key: kind === 'other' || kind === 'txn' || kind === 'compaction' ? text : 'key' in request ? readableKey(request.key) : '',
    value,
    flags: callFlags(request),
    ...(changes && { changes }),
    ...(command && { command }),
    ...(typed && { typed }),
    ...(request.type === 'watch' && !command && { watched: request }),
    ...(isBackground && { isBackground }),
    ...(request.type === 'authenticate' && { isLogin: true }),
    begunAt: time,
    sentAt: time,
    arrivesAt: time,
    answer: undefined,
    phase: { type: 'notConnected' },
    index: 0,
    term: 0,
    state: 'open',
    endedAt: 0,
    deadline: timeout === undefined ? 0 : time + timeout,
  });
}

function askedKeyAfter(
  before: string | undefined,
  request: Request,
  command: string | undefined,
  timeout: number | undefined,
): string | undefined {
  if (command !== undefined && request.type === 'leaseGrant') return '';
  if (request.type === 'put') return singleKeyOf(request);
  const named = request.type === 'txn' ? (request.success.find(({ type }) => type === 'put') ?? request.compare[0]) : request;
  // The requests of a `lock` or `elect` have no timeout. Neither has a typed `watch` or `txn`.
  const isTyped = command === undefined && (timeout !== undefined || request.type === 'watch' || request.type === 'txn');
  if (!isTyped || named === undefined) return before;
  return singleKeyOf(named) ?? before;
}

/** The key as the tables of keys spell it. Undefined for a range, and for a request without a key. */
export function singleKeyOf(named: Request | TxnOperation | KeyRange): string | undefined {
  const isRange = 'rangeEnd' in named && named.rangeEnd !== '';
  return 'key' in named && !isRange ? keyText(named.key) : undefined;
}

/** Links the entries that a leader appends to the calls that proposed them. */
export function linkCalls(fold: Fold, row: Row, texts: Frame['texts']): void {
  for (let index = row.index; index < row.index + AppendRow.count(row); index++) {
    const text = entryText(texts, row.term, index);
    if (text === undefined || text.call === 0) continue;
    if (text.kind === 'put' && !isWorkloadCall(text.call)) fold.lastPutKey = text.key;
    if (isOwnEntry(text, fold.calls.get(text.call)?.isLogin))
      updateCall(fold, text.call, { index, term: row.term, phase: { type: 'appended', leader: row.a } });
  }
}

export function updateCall(fold: Fold, id: number, fields: Partial<CallFrame>): void {
  const call = fold.calls.get(id);
  if (call !== undefined) fold.calls.set(id, { ...call, ...fields });
}

/** Removes the calls that ended at least `CALL_LINGER_TIME` before `time`. */
export function settleCalls(fold: Fold, time: number): void {
  for (const call of fold.calls.values()) {
    if (call.state === 'open' || time < call.endedAt + CALL_LINGER_TIME) continue;
    fold.calls.delete(call.id);
    if (call.state === 'error' || call.state === 'timeout') fold.failedCalls = { ...fold.failedCalls, [call.client]: call };
    if (!isWorkloadCall(call.id) && !call.isBackground && call.endedAt >= (fold.lastCalls?.[call.client]?.endedAt ?? 0))
      fold.lastCalls = { ...fold.lastCalls, [call.client]: call };
    fold.revision++;
  }
}

export function callState(code: number): CallFrame['state'] {
  if (code === OUTCOME_CODE.ok) return 'ok';
  if (code === OUTCOME_CODE.error) return 'error';
  return code === OUTCOME_CODE.timeout ? 'timeout' : 'canceled';
}

function kindAndValueOf(request: Request): [CallFrame['kind'], string] {
  switch (request.type) {
    case 'put':
      return ['put', replaceControlChars(utf8Decode(request.value))];
    case 'range':
      return ['get', ''];
    case 'deleteRange':
      return ['delete', ''];
    case 'txn':
      return [[...request.success, ...request.failure].every(({ type }) => type === 'range') ? 'other' : 'txn', ''];
    case 'compaction':
    case 'watch':
    case 'memberList':
      return [request.type, ''];
    default:
      return ['other', ''];
  }
}
