/** The JSON format of `trace` (docs/formats.md). Each field is named here, so that no change inside the simulation can alter it. */
import { keyBytes, unreachable, utf8Decode } from '../../base/index.ts';
import type { Entry } from '../../engine/raft/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/index.ts';
import type { Json, SavedRun } from '../../runs/index.ts';
import {
  type Action,
  type CausalEvent,
  callText,
  type EventOf,
  messageRef,
  noteOf,
  SECOND,
  type TxnOutcome,
} from '../../sim/index.ts';
import type { TimeRange } from '../../view/index.ts';
import { causalEvents } from './causalEvents.ts';

/** Undefined fields are left out. */
export type EventFields = Readonly<Record<string, Json | undefined>>;

export function* jsonLines(run: SavedRun, range: TimeRange, maxRows: number): Generator<string> {
  for (const event of causalEvents(run, range, maxRows)) {
    const { id, at, kind, cause } = event;
    yield toJson({ id, at: at / SECOND, kind, cause: cause?.id ?? null, ...fieldsOf(event) });
  }
}

/** JSON on one line for every reader: some also split lines at NEL and at Unicode's line and paragraph separators. */
export function toJson(value: unknown): string {
  return JSON.stringify(value).replace(/[\u007f-\u009f\u2028\u2029]/g, unicodeEscape);
}

export function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** The fields after `id`, `at`, `kind` and `cause`. */
export function fieldsOf(event: CausalEvent): EventFields {
  return {
    member: 'member' in event ? event.member : undefined,
    client: 'client' in event ? event.client : undefined,
    call: 'call' in event ? event.call : undefined,
    ...detailsOf(event),
  };
}

function detailsOf(event: CausalEvent): EventFields {
  switch (event.kind) {
    case 'start':
    case 'requestLoss':
    case 'arrival':
    case 'cancel':
      return {};
    case 'action':
      return { ...actionFields(event.action), ineffective: event.isIneffective };
    case 'boot':
      return { term: event.state.term, lastIndex: event.state.lastIndex, commit: event.state.commit };
    case 'stop':
      return { reason: event.reason };
    case 'timer':
      return { timer: event.timer, hasQuorum: event.timer === 'checkQuorum' ? event.hasQuorum : undefined };
    case 'message':
      return { ...messageFields(event), copy: event.isCopy };
    case 'peerMessage':
    case 'peerReceive':
      return { type: event.message.type, from: event.from, to: event.to };
    case 'receive':
      return { type: event.message.type, from: event.from, to: event.to, check: event.check.type };
    case 'loss':
      return { message: event.sent.id, from: event.from, to: event.to, reason: event.reason };
    case 'messageFault': {
      const { sent, from, to, effect, arrivesAt } = event;
      return { message: sent.id, from, to, effect, arrivesAt: arrivesAt && arrivesAt / SECOND };
    }
    case 'notice':
      return { notice: event.notice, peer: event.peer };
    case 'role':
      return {
        role: event.after.role,
        term: event.after.term,
        vote: event.after.vote,
        lead: event.after.lead,
        reason: event.reason,
      };
    case 'vote':
      return {
        candidate: event.candidate,
        term: event.term,
        preVote: event.isPreVote,
        outcome: event.outcome,
        check: event.check.type,
      };
    case 'append':
      return { term: event.term, index: event.index, last: event.last };
    case 'truncate':
      return { index: event.index, removed: event.removed.map(entryFields), leader: event.leader };
    case 'fsync':
      return { startedAt: event.startedAt / SECOND, last: event.entries.at(-1)?.last };
    case 'commit':
      return { index: event.index, term: event.term };
    case 'apply': {
      const keys = event.changes.map(({ key }) => utf8Decode(key));
      return { index: event.index, revision: event.revision, keys, txn: txnFields(event.txn), error: event.error };
    }
    case 'snapshot':
      return { index: event.index, term: event.term, fromLeader: event.isFromLeader };
    case 'compact':
      return { index: event.index };
    case 'config': {
      const { voters, votersOutgoing, learners } = event.config;
      return { index: event.index, voters, votersOutgoing, learners };
    }
    case 'leaseExpiry':
      return { lease: event.lease, ttl: event.ttl, keys: event.keys.map((key) => utf8Decode(key)) };
    case 'request':
      return { type: event.request.type, attempt: event.attempt };
    case 'proposal':
      return { lead: event.lead, dropped: event.isDropped };
    case 'readIndex':
      return { calls: event.calls };
    case 'readConfirmed':
      return { calls: event.calls, index: event.index };
    case 'response':
      return { type: event.response?.type, error: errorText(event.error) };
    case 'delivery':
      return { type: event.response.type };
    case 'failure':
      return { attempt: event.attempt, error: errorText(event.error) };
    case 'end':
      return { outcome: event.outcome.type, error: event.outcome.type === 'error' ? errorText(event.outcome.error) : undefined };
    default:
      return unreachable(event);
  }
}

function messageFields({ from, to, message }: EventOf<'message'>): EventFields {
  const { type, term, logTerm, index, commit, entries, reject, rejectHint, snapshot } = message;
  // These two carry the read's id as an entry, which is not a command.
  const isRead = type === 'MsgReadIndex' || type === 'MsgReadIndexResp';
  const carried = entries.map((entry) =>
    isRead ? { term: entry.term, index: entry.index, type: entry.type, request: 'readIndex' } : entryFields(entry),
  );
  const fields = { type, from, to, term, logTerm, index, commit, entries: carried, reject, rejectHint };
  return { ...fields, snapshot: snapshot && { index: snapshot.index, term: snapshot.term } };
}

function entryFields(entry: Entry): Json {
  const { kind, key: text, value } = noteOf(entry);
  // Like the trace's other keys, it has no escapes.
  const key = utf8Decode(keyBytes(text));
  return {
    term: entry.term,
    index: entry.index,
    type: entry.type,
    request: kind,
    ...(kind === 'put' ? { key, value } : kind === 'delete' && { key }),
  };
}

function actionFields(action: Action): EventFields {
  switch (action.type) {
    case 'call':
      return { action: 'call', client: action.client, call: action.call, text: action.text || callText(action.request) };
    case 'cancel':
      return { action: 'cancel', call: action.call };
    default:
      return {
        action: action.type,
        member: 'member' in action ? action.member : undefined,
        members: 'members' in action ? action.members : undefined,
        links: 'links' in action ? action.links : undefined,
        type: 'message' in action ? action.message : undefined,
        message: 'id' in action ? messageRef(action.id, 0).id : undefined,
        percent: 'percent' in action ? action.percent : undefined,
        delay: 'delay' in action ? action.delay / SECOND : undefined,
        latency: action.type === 'slow' && action.latency !== undefined ? action.latency / SECOND : undefined,
      };
  }
}

function txnFields(txn: TxnOutcome | undefined): Json | undefined {
  return txn && { succeeded: txn.succeeded, compares: txn.compares.map(({ holds }) => holds) };
}

function errorText(error: ApiError | undefined): string | undefined {
  return error && utf8Decode(describeApiError(error).text);
}
