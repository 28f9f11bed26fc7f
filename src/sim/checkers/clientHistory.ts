/**
 * Records client requests and responses from the journal and the client notifications alone, and checks that history for
 * linearizability and revision order.
 */

import { ZERO_ID } from '../../base/index.ts';
import type { ClientNotification } from '../kernel/index.ts';
import type { CallAction, JournalEntry } from '../run/action.ts';
import { presetPut } from '../run/initialCluster.ts';
import { committedIn, type Scenario, type SimTime } from '../run/scenario.ts';
import { isLinearizable, type RegisterOperation } from './linearizability.ts';
import { makeViolation, type Violation } from './violation.ts';

type Outcome = Extract<ClientNotification, { type: 'end' }>['outcome'];

/** A unary call, answered or not. */
export interface ClientCall {
  readonly call: number;
  readonly called: SimTime;
  readonly request: CallAction['request'];
  /** Infinity while it is open. */
  returned: SimTime;
  outcome: Outcome | undefined;
}

/** All calls of a run, in the order in which they were made. */
export interface ClientHistory {
  readonly calls: Map<number, ClientCall>;
}

/**
 * An empty history.
 *
 * @param logs preset logs, whose entries count as earlier puts; the committed ones count as acknowledged
 */
export function createClientHistory(logs: Scenario['logs'] = {}): ClientHistory {
  const calls = new Map<number, ClientCall>();
  const committed = committedIn(logs);
  for (const { terms } of Object.values(logs)) {
    for (const [i, term] of terms.entries()) {
      const call = -(i * TERM_LIMIT + term); // negative, so that it cannot collide with a real call
      const isAnswered = committed[i] === term;
      const header = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: i + 2, raftTerm: term }; // an empty store is at revision 1
      calls.set(call, {
        call,
        called: -2,
        request: presetPut(term, i + 1),
        returned: isAnswered ? -1 : Number.POSITIVE_INFINITY,
        outcome: isAnswered ? { type: 'ok', response: { type: 'put', header, prevKv: undefined } } : undefined,
      });
    }
  }
  return { calls };
}

/** Greater than any term in a preset log. */
const TERM_LIMIT = 1_000_000;

/** Records new calls and their outcomes. */
export function recordClientCalls(
  history: ClientHistory,
  actions: readonly JournalEntry[],
  news: readonly ClientNotification[],
): void {
  const begin = ({ call, request }: CallAction, called: SimTime) =>
    history.calls.set(call, { call, called, request, returned: Number.POSITIVE_INFINITY, outcome: undefined });
  for (const { at, action } of actions) if (action.type === 'call' && action.request.type !== 'watch') begin(action, at);
  for (const item of news) {
    if (item.type === 'begin') begin(item.action, item.time);
    const call = history.calls.get(item.call);
    if (item.type !== 'end' || call === undefined) continue;
    call.returned = item.time;
    call.outcome = item.outcome;
  }
}

/** Checks each key's reads and writes for linearizability. `undecided` counts the keys on which the search gave up. */
export function checkLinearizability(history: ClientHistory): { readonly violations: Violation[]; readonly undecided: number } {
  const byKey = new Map<string, RegisterOperation[]>();
  for (const call of history.calls.values()) {
    const operation = operationOf(call);
    if (operation !== undefined) listOf(byKey, keyOf(call)).push(operation);
  }
  const violations: Violation[] = [];
  let undecided = 0;
  for (const [key, operations] of byKey) {
    const verdict = isLinearizable(operations);
    if (verdict === undefined) undecided++;
    else if (!verdict) violations.push(makeViolation('linearizability', operations.at(-1)?.called ?? 0, { key }));
  }
  return { violations, undecided };
}

/**
 * Checks that each read returns the latest write of its key at the response's revision. It needs no search, so it also covers the
 * keys on which {@link checkLinearizability} gives up.
 */
export function checkReadsByRevision(history: ClientHistory): Violation[] {
  const violations: Violation[] = [];
  const writes = new Map<string, Write[]>();
  const values = new Map<string, ClientCall>();
  const unansweredDeletes = new Map<string, SimTime>();
  for (const call of history.calls.values()) {
    const { request, outcome } = call;
    const value = request.type === 'put' ? request.value : undefined;
    if (value !== undefined) values.set(`${keyOf(call)} ${value}`, call);
    if (isEffective(call) && outcome?.type === 'ok') {
      listOf(writes, keyOf(call)).push({ revision: outcome.response.header.revision, value });
    } else if (request.type === 'deleteRange' && outcome?.type !== 'ok' && !unansweredDeletes.has(keyOf(call))) {
      unansweredDeletes.set(keyOf(call), call.called);
    }
  }
  for (const list of writes.values()) list.sort((a, b) => a.revision - b.revision);
  for (const read of history.calls.values()) {
    const revision = strictRevisionOf(read);
    const { request, outcome } = read;
    if (revision === undefined || request.type !== 'range' || request.rangeEnd !== '' || request.revision > 0) continue;
    const found = outcome?.type === 'ok' && outcome.response.type === 'range' ? outcome.response.kvs[0] : undefined;
    const key = keyOf(read);
    const newest = lastWriteBy(writes.get(key) ?? [], revision);
    const isRight =
      found === undefined
        ? newest?.value === undefined || (unansweredDeletes.get(key) ?? Number.POSITIVE_INFINITY) < read.returned
        : found.modRevision <= revision &&
          found.modRevision >= (newest?.revision ?? 0) &&
          (found.modRevision !== newest?.revision || found.value === newest.value) &&
          (values.get(`${key} ${found.value}`)?.called ?? Number.POSITIVE_INFINITY) < read.returned;
    if (!isRight) violations.push(makeViolation('readsByRevision', read.called, { key, call: read.call, index: revision }));
  }
  return violations;
}

interface Write {
  readonly revision: number;
  /** Undefined for a delete. */
  readonly value: string | undefined;
}

/** Binary search for the last write at or before a revision. */
function lastWriteBy(sorted: readonly Write[], revision: number): Write | undefined {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle]?.revision ?? 0) <= revision) low = middle + 1;
    else high = middle;
  }
  return sorted[low - 1];
}

/**
 * Checks that revisions respect real time across all keys: a call that starts after a response sees at least that response's
 * revision, and each write has its own.
 */
export function checkRevisionOrder(history: ClientHistory): Violation[] {
  const violations: Violation[] = [];
  const answered = [...history.calls.values()].flatMap((call) => {
    const revision = strictRevisionOf(call);
    return revision === undefined ? [] : [{ revision, writes: isEffective(call), ...call }];
  });
  const owners = new Map<number, number>();
  for (const { call, called, revision, writes } of answered) {
    if (writes && owners.has(revision)) violations.push(makeViolation('revisionOrder', called, { call, index: revision }));
    if (writes) owners.set(revision, call);
  }
  const byReturn = [...answered].sort((a, b) => a.returned - b.returned);
  let floor = 0;
  let returned = 0;
  for (const { call, called, revision, writes } of [...answered].sort((a, b) => a.called - b.called)) {
    for (let next = byReturn[returned]; next !== undefined && next.returned < called; next = byReturn[++returned]) {
      floor = Math.max(floor, next.revision);
    }
    if (revision < floor || (writes && revision === floor)) {
      violations.push(makeViolation('revisionOrder', called, { call, index: revision }));
    }
  }
  return violations;
}

/** Undefined unless the call is a linearizable operation on exactly one key. */
function operationOf({ request, called, returned, outcome }: ClientCall): RegisterOperation | undefined {
  const response = outcome?.type === 'ok' ? outcome.response : undefined;
  const end = response === undefined ? Number.POSITIVE_INFINITY : returned;
  switch (request.type) {
    case 'put':
      return { type: 'put', value: request.value, called, returned: end };
    case 'deleteRange':
      if (request.rangeEnd !== '') return undefined;
      return {
        type: 'delete',
        found: response?.type === 'deleteRange' ? response.deleted > 0 : undefined,
        called,
        returned: end,
      };
    case 'range':
      if (request.rangeEnd !== '' || request.serializable || request.revision > 0 || response?.type !== 'range') return undefined;
      return { type: 'get', value: response.kvs[0]?.value, called, returned: end };
    default:
      return undefined;
  }
}

/** The revision at which a successful call took effect; undefined for failed calls and serializable reads. */
function strictRevisionOf({ request, outcome }: ClientCall): number | undefined {
  if (outcome?.type !== 'ok') return undefined;
  if (request.type === 'range' && request.serializable) return undefined;
  const { revision } = outcome.response.header;
  return revision === 0 ? undefined : revision; // membership responses carry no revision
}

function isEffective({ outcome }: ClientCall): boolean {
  if (outcome?.type !== 'ok') return false;
  const { response } = outcome;
  return response.type === 'put' || (response.type === 'deleteRange' && response.deleted > 0);
}

/** '' for a request without a key. */
function keyOf({ request }: ClientCall): string {
  return 'key' in request ? request.key : '';
}

function listOf<T>(lists: Map<string, T[]>, key: string): T[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
