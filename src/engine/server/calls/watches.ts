/**
 * Watch streams: opens them, forwards events from the local store and sends progress notifications
 * (etcd-io/etcd:server/etcdserver/api/v3rpc/watch.go).
 */
import { type Bytes, ZERO_ID } from '../../../base/index.ts';
import { cancelWatcher, createWatcher, progressRevision, syncWatchers, takeWatchResponses } from '../../kv/index.ts';
import { type ApiErrorCode, describeApiError } from '../api/errors.ts';
import type { WatchEvent, WatchRequest, WatchResponse } from '../api/index.ts';
import { responseSize, watchEventSize } from '../codec/messageSize.ts';
import type { IncomingRequest } from '../localState/callState.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import { maxMessageBytes } from '../process/serverFlags.ts';
import type { Member } from '../state/memberState.ts';
import { headerOf } from '../state/responseHeader.ts';
import { checkRange } from '../stateMachine/permissions.ts';
import { authInfoOf } from './tokens.ts';

/** etcd: maxNoLeaderCnt. */
const MAX_LEADERLESS_CHECKS = 3;
/** 10 min, in virtual µs. */
const NOTIFY_INTERVAL = 600_000_000;

type WatchIncoming = IncomingRequest & { readonly request: WatchRequest };

/** Opens a watch stream. Its first message confirms the watcher or gives the reason why it was canceled. */
export function beginWatch(member: Member, { call, request, requireLeader, token }: WatchIncoming): ApiErrorCode | undefined {
  if (requireLeader && member.raft.lead === ZERO_ID) return 'noLeader';
  // An empty key means the smallest possible key.
  const key = request.key === '' ? '\0' : request.key;
  const refusal = permissionError(member, key, request.rangeEnd, token) ?? create(member, call, { ...request, key });
  respond(member, call, { created: true, canceled: refusal !== undefined, cancelReason: refusal ?? '' });
  if (refusal !== undefined) return undefined;
  const notifyAt = request.progressNotify ? member.now + notifyInterval(member) : undefined;
  member.calls.watches.set(call, { call, requireLeader, isFragmented: request.fragment ?? false, notifyAt, isQuiet: true });
  return undefined;
}

/** Sends a progress notification to the watchers of one connection, if all of them are synced. */
export function sendWatchProgress(member: Member, watches: readonly CallId[]): void {
  const revision = progressRevision(member.kv, watches);
  if (revision === undefined) return;
  for (const call of watches) respond(member, call, { header: { ...headerOf(member), revision } });
}

/** Returns a permission error in gRPC's full text form, because it is sent as the `cancelReason` of a message. */
function permissionError(member: Member, key: Bytes, rangeEnd: Bytes, token: Bytes | undefined): string | undefined {
  const info = authInfoOf(member, token);
  const code = info.ok ? checkRange(member.auth, info.value, 'read', key, rangeEnd) : info.error;
  if (code === undefined) return undefined;
  const { grpc, text } = describeApiError({ code });
  return `rpc error: code = ${grpc} desc = ${text}`;
}

function create(member: Member, call: CallId, request: WatchRequest): string | undefined {
  // A negative start revision precedes all history.
  if (request.startRevision < 0) return 'etcdserver: mvcc: required revision has been compacted';
  return createWatcher(member.kv, call, request).ok ? undefined : 'mvcc: watcher range is empty';
}

/** Sends the store's pending watch responses to their streams. */
export function drainWatches(member: Member): void {
  for (const { watcherId, revision, compactRevision, events } of takeWatchResponses(member.kv)) {
    const watch = member.calls.watches.get(watcherId);
    member.counters.etcd_debugging_mvcc_events_total += events.length;
    const isCompacted = compactRevision > 0;
    if (isCompacted) member.calls.watches.delete(watcherId);
    else if (watch?.isQuiet === true) member.calls.watches.set(watcherId, { ...watch, isQuiet: false });
    const header = { ...headerOf(member), revision };
    const whole = responseOf(member, { header, canceled: isCompacted, compactRevision, events });
    const parts = watch?.isFragmented === true ? fragments(whole, maxMessageBytes(member.config.options)) : [whole];
    for (const response of parts) member.outputs.push({ type: 'stream', call: watcherId, response });
  }
}

/**
 * Splits a response into fragments that each fit into one message. etcd: sendFragments.
 * @param maxBytes the message size limit
 */
function fragments(whole: WatchResponse, maxBytes: number): readonly WatchResponse[] {
  if (whole.events.length < 2 || responseSize(whole) < maxBytes) return [whole];
  const emptySize = responseSize({ ...whole, fragment: true, events: [] });
  const batches: WatchEvent[][] = [];
  let size = 0;
  for (const event of whole.events) {
    const eventSize = watchEventSize(event);
    const batch = batches.at(-1);
    if (batch !== undefined && size + eventSize < maxBytes) {
      batch.push(event);
      size += eventSize;
    } else {
      batches.push([event]);
      size = emptySize + eventSize;
    }
  }
  return batches.map((events, i) => ({ ...whole, ...(i < batches.length - 1 ? { fragment: true } : {}), events }));
}

/** Syncs lagging watchers. Once per election timeout, also checks whether streams that require a leader must be closed. */
export function tickWatches(member: Member, isLeaderCheckDue: boolean): void {
  syncWatchers(member.kv);
  notifyProgress(member);
  if (!isLeaderCheckDue) return;
  member.clock.leaderlessChecks = member.raft.lead === ZERO_ID ? member.clock.leaderlessChecks + 1 : 0;
  if (!isLeaderless(member)) return;
  for (const watch of [...member.calls.watches.values()]) {
    if (!watch.requireLeader) continue;
    cancelWatch(member, watch.call);
    member.outputs.push({ type: 'refuse', call: watch.call, error: { code: 'noLeader' } });
  }
}

/** Whether the member has had no leader for so long that streams which require one are closed. */
export function isLeaderless(member: Member): boolean {
  return member.clock.leaderlessChecks >= MAX_LEADERLESS_CHECKS;
}

/** Sends periodic progress notifications to watchers that requested them and had no events during the interval. */
function notifyProgress(member: Member): void {
  for (const [call, watch] of member.calls.watches) {
    if (watch.notifyAt === undefined || member.now < watch.notifyAt) continue;
    member.calls.watches.set(call, { ...watch, notifyAt: member.now + notifyInterval(member), isQuiet: true });
    if (watch.isQuiet) sendWatchProgress(member, [call]);
  }
}

function notifyInterval({ config }: Member): number {
  return config.options?.watchProgressNotifyInterval ?? NOTIFY_INTERVAL;
}

/** Closes a stream that its client canceled. */
export function cancelWatch(member: Member, call: CallId): void {
  if (!member.calls.watches.delete(call)) return;
  cancelWatcher(member.kv, call);
}

function respond(member: Member, call: CallId, fields: Partial<WatchResponse>): void {
  member.outputs.push({ type: 'stream', call, response: responseOf(member, fields) });
}

function responseOf(member: Member, fields: Partial<WatchResponse>): WatchResponse {
  return {
    type: 'watch',
    header: headerOf(member),
    created: false,
    canceled: false,
    cancelReason: '',
    compactRevision: 0,
    events: [],
    ...fields,
  };
}
