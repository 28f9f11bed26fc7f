/** Operations for tests of the client history. Times are in ms. */
import { ZERO_ID } from '../../src/base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../src/engine/kv/index.ts';
import type { HistoryOperation } from '../../src/view/index.ts';

type Span = readonly [calledMs: number, returnedMs: number];

const headerAt = (revision: number) => ({ clusterId: ZERO_ID, memberId: ZERO_ID, revision, raftTerm: 2 });

/** Answered by n1, and linearized in the middle. */
function answered(client: number, [from, to]: Span, revision: number) {
  const times = { called: from * 1_000, returned: to * 1_000, point: { at: (from + to) * 500, revision } };
  return { ...times, call: from * 1_000 + client, client, text: '', status: 'ok', member: 1, staleness: undefined } as const;
}

export function putX(client: number, span: Span, value: string, revision: number): HistoryOperation {
  return {
    ...answered(client, span, revision),
    request: { type: 'put', key: 'x', value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false },
    outcome: { type: 'ok', response: { type: 'put', header: headerAt(revision), prevKv: undefined } },
  };
}

export function getX(client: number, span: Span, value: string, revision: number): HistoryOperation {
  const kvs = [{ key: 'x', value, createRevision: 2, modRevision: revision, version: 1, lease: ZERO_ID }];
  return {
    ...answered(client, span, revision),
    request: { ...DEFAULT_RANGE_OPTIONS, type: 'range', key: 'x', rangeEnd: '', serializable: false },
    outcome: { type: 'ok', response: { type: 'range', header: headerAt(revision), kvs, more: false, count: 1 } },
  };
}

/** @param appliedMs when it took effect, if it did */
export function timedOut(operation: HistoryOperation, appliedMs?: number): HistoryOperation {
  const point = appliedMs === undefined ? undefined : { at: appliedMs * 1_000, revision: operation.point?.revision ?? 0 };
  return { ...operation, status: 'unknown', outcome: { type: 'timeout' }, member: 0, point };
}
