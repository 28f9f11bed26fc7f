/**
 * Checks each response when its client receives it. Revisions are the witness, so no search is needed: a write must return what
 * the model returned for its entry, a read what the model holds at the response's revision, and revisions must respect real time.
 */
import { chunkAt } from '../../../base/index.ts';
import type { ApiRequest, TxnOperation, UnaryResponse } from '../../../engine/server/index.ts';
import type { SimTime } from '../../run/scenario.ts';
import { entryFact, responseFact, storeFact } from './facts.ts';
import type { ClientContradiction, HistoryVerdict } from './findings.ts';
import { type Difference, fieldDifference, resultDifference } from './firstDifference.ts';
import { execute, type ModelResponse, rangesOf, STATE_ERRORS, type StateError } from './modelRequests.ts';
import { changesIn, revisionOf } from './modelStore.ts';
import type { CheckFinding, OperationOutcome } from './operation.ts';
import { acknowledge, checkAgainstWrites, checkRevision, missedWrite } from './realTimeOrder.ts';
import type { ClientChecker, Operation, Prediction } from './state.ts';

/** How a request is served. */
type Access = 'write' | 'read' | 'serializable';

export function accessOf(request: ApiRequest): Access | undefined {
  switch (request.type) {
    case 'range':
      return request.serializable ? 'serializable' : 'read';
    case 'txn': {
      const steps = [...request.success, ...request.failure];
      if (steps.some(({ type }) => type !== 'range')) return 'write';
      return steps.every((step) => step.type === 'range' && step.serializable) ? 'serializable' : 'read';
    }
    case 'put':
    case 'deleteRange':
    case 'compaction':
    case 'leaseGrant':
    case 'leaseRevoke':
      return 'write';
    default:
      return undefined;
  }
}

/** Checks an operation that has returned. Errors that say nothing about the store are not checked. */
export function checkResponse(checker: ClientChecker, operation: Operation, outcome: OperationOutcome): void {
  const access = accessOf(operation.action.request);
  const observed = observedIn(outcome);
  if (access === undefined || observed === undefined) return;
  const isFollowed = operation.server?.baseline === checker.baseline;
  record(checker, operation, operation.returned, isFollowed ? verdictOf(checker, operation, access, observed) : 'undecided');
}

/** Records the model's result for a write's entry. If the client already has its response, that is checked now. */
export function checkAppliedWrite(checker: ClientChecker, operation: Operation, prediction: Prediction): void {
  const { entry } = prediction;
  const { outcome, action } = operation;
  const owner = checker.acknowledged.writes.get(entry.revision);
  const isWrite = chunkAt(checker.model.store.revisions, entry.revision)?.entry === entry;
  if (isWrite && owner !== undefined && owner !== operation) {
    record(checker, operation, entry.time, { rule: 'revisionOrder', facts: [responseFact(owner), entryFact(checker, entry)] });
  } else if (outcome === undefined) operation.predictions = [...(operation.predictions ?? []), prediction];
  else if (outcome.type === 'ok' && !operation.isRetried && action.request.type !== 'leaseGrant') {
    record(checker, operation, entry.time, compareWrite(checker, operation, prediction, resultIn(outcome.response)) ?? 'holds');
  }
}

function record(checker: ClientChecker, operation: Operation, time: SimTime, verdict: HistoryVerdict): void {
  operation.isUndecided = verdict === 'undecided';
  if (typeof verdict === 'string') {
    checker.onVerdict('linearizability', time, verdict);
    recordFinding(
      checker,
      operation,
      time,
      verdict === 'holds' ? validFinding(checker, operation) : undecidedFinding(checker, operation),
    );
    return;
  }
  const calls = [...new Set(verdict.facts.map(({ call }) => call))].filter((call) => call > 0);
  const operations = calls.flatMap((call) => checker.byCall.get(call) ?? []);
  const terms = operations.flatMap(({ outcome }) => (outcome?.type === 'ok' ? outcome.response.header.raftTerm : []));
  if (checker.onVerdict('linearizability', time, verdict, terms)) checker.conflict ??= { ...verdict, time, calls, operations };
  else recordFinding(checker, operation, time, 'excused');
}

function recordFinding({ firstChecks, baseline }: ClientChecker, operation: Operation, time: SimTime, finding: CheckFinding): void {
  if (!firstChecks.has(finding)) firstChecks.set(finding, { time, operation, baseline });
}

function validFinding({ firstChecks, baseline }: ClientChecker, { action }: Operation): CheckFinding {
  const [first] = firstChecks.values();
  if (first !== undefined && first.baseline !== baseline) return 'restarted';
  return accessOf(action.request) === 'serializable' ? 'serializable' : 'holds';
}

function undecidedFinding({ model, baseline }: ClientChecker, { action, server, outcome, predictions }: Operation): CheckFinding {
  if (server !== undefined && server.baseline !== baseline) return 'replaced';
  if (model.status === 'diverged') return 'diverged';
  const isAcknowledgedWrite = outcome?.type === 'ok' && accessOf(action.request) === 'write';
  return isAcknowledgedWrite && predictions === undefined && model.status === 'current' ? 'unapplied' : 'unpredictable';
}

function observedIn(outcome: OperationOutcome): ModelResponse | StateError | undefined {
  if (outcome.type === 'ok') return resultIn(outcome.response);
  return outcome.type === 'error' ? STATE_ERRORS.find((code) => code === outcome.error.code) : undefined;
}

function resultIn(response: UnaryResponse): ModelResponse {
  const isKv = response.type === 'range' || response.type === 'put' || response.type === 'deleteRange' || response.type === 'txn';
  return isKv ? response : { type: 'other' };
}

function verdictOf(
  checker: ClientChecker,
  operation: Operation,
  access: Access,
  observed: ModelResponse | StateError,
): HistoryVerdict {
  // The result of an operation that returned under an earlier baseline may be gone.
  if (operation.after?.server?.baseline !== checker.baseline) operation.after = undefined;
  if (operation.afterCompaction?.server?.baseline !== checker.baseline) operation.afterCompaction = undefined;
  if (typeof observed === 'string') {
    return access === 'write' ? checkWrite(checker, operation, observed) : checkReadError(checker, operation, access, observed);
  }
  if (access === 'serializable') return checkSerializableRead(checker, operation) ?? checkRead(checker, operation, observed);
  const verdict =
    checkRevision(checker, operation, observed) ??
    (access === 'write' ? checkWrite(checker, operation, observed) : checkRead(checker, operation, observed));
  if (access === 'read' && verdict === 'holds') placeRead(checker, operation);
  acknowledge(checker.acknowledged, operation, observed);
  return verdict;
}

function checkWrite(checker: ClientChecker, operation: Operation, observed: ModelResponse | StateError): HistoryVerdict {
  const { status, isExact } = checker.model;
  const { predictions = [], isRetried } = operation;
  if (status === 'diverged') return 'undecided';
  let verdict: HistoryVerdict = 'undecided';
  for (const prediction of predictions) {
    const contradiction = compareWrite(checker, operation, prediction, observed);
    if (contradiction === undefined) {
      if (typeof observed !== 'string') operation.point = { at: prediction.entry.time, revision: prediction.revision };
      return 'holds';
    }
    verdict = contradiction;
  }
  const isUnpredictable = (typeof observed === 'string' && !isExact) || (isRetried && status === 'stalled');
  return isUnpredictable ? 'undecided' : verdict;
}

function compareWrite(
  checker: ClientChecker,
  operation: Operation,
  { entry, revision, result }: Prediction,
  observed: ModelResponse | StateError,
): ClientContradiction | undefined {
  const difference = differenceOf(result, observed);
  if (difference !== undefined) {
    const before = (chunkAt(checker.model.entries, entry.index - 1) ?? entry).revision;
    const state = storeFact(checker, before, difference.expected);
    return { rule: 'linearizability', facts: [state, responseFact(operation, difference.observed)] };
  }
  if (typeof observed === 'string' || operation.revision === revision) return undefined;
  return { rule: 'revisionOrder', facts: [{ ...entryFact(checker, entry), revision }, responseFact(operation)] };
}

function differenceOf(expected: ModelResponse | StateError, observed: ModelResponse | StateError): Difference | undefined {
  if (typeof expected !== 'string' && typeof observed !== 'string') return resultDifference(expected, observed);
  const errorOf = (result: ModelResponse | StateError) => (typeof result === 'string' ? result : undefined);
  return fieldDifference('error', errorOf(expected), errorOf(observed));
}

function checkRead(checker: ClientChecker, operation: Operation, observed: ModelResponse): HistoryVerdict {
  const { store, status } = checker.model;
  const { revision } = operation;
  const request = operation.action.request as TxnOperation; // a read is a range or a transaction
  const contradiction = checkAgainstWrites(checker, operation, observed);
  if (contradiction !== undefined) return contradiction;
  if (status === 'diverged' || revision < store.revisions.start) return 'undecided';
  if (revision > revisionOf(store)) {
    if (status === 'stalled') return 'undecided';
    return { rule: 'readsByRevision', facts: [storeFact(checker, revisionOf(store)), responseFact(operation)] };
  }
  const expected = execute({ store, revision }, request);
  if (expected === undefined) return 'undecided';
  const difference = differenceOf(expected, observed);
  if (difference === undefined) return 'holds';
  const readAt = request.type === 'range' && request.revision > 0 ? Math.min(request.revision, revision) : revision;
  const state = storeFact(checker, readAt, difference.expected);
  return { rule: 'readsByRevision', facts: [state, responseFact(operation, difference.observed)] };
}

/** An error has no revision, so it is checked against bounds: the revision at the call, and the highest compaction so far. */
function checkReadError(checker: ClientChecker, operation: Operation, access: Access, error: StateError): HistoryVerdict {
  const { model } = checker;
  const { action, after } = operation;
  if (action.request.type !== 'range') return 'undecided';
  const { revision } = action.request;
  const response = responseFact(operation, { field: 'error', key: '', value: error });
  if (error === 'futureRevision') {
    const isKnown = access === 'read' && after !== undefined && revision <= after.revision;
    return isKnown ? { rule: 'linearizability', facts: [responseFact(after), response] } : 'holds';
  }
  if (model.status !== 'current' || error !== 'compacted') return 'undecided';
  if (revision < model.compactRevision) return 'holds';
  const detail = { field: 'compact_revision', key: '', value: `${model.compactRevision}` };
  return { rule: 'readsByRevision', facts: [storeFact(checker, revisionOf(model.store), detail), response] };
}

/** Measures how stale the read is, which is allowed, and checks that its process has not gone back. */
function checkSerializableRead(checker: ClientChecker, read: Operation): ClientContradiction | undefined {
  const { revision, after, server } = read;
  read.staleness = { revision, newest: after?.revision ?? revision, missed: missedCall(checker, read) };
  if (server === undefined) return undefined;
  const last = server.lastSerializableRead;
  if (last === undefined || revision > last.revision) server.lastSerializableRead = read;
  if (last === undefined || revision >= last.revision || last.servedAt === read.servedAt) return undefined;
  return { rule: 'monotonicReads', facts: [responseFact(last), responseFact(read)] };
}

/** The search for a missed write covers this many revisions, so that reads from a member far behind stay cheap. */
const MAX_MISSED_REVISIONS = 1_000;

function missedCall({ model, acknowledged }: ClientChecker, read: Operation): number {
  const newest = Math.min(read.after?.revision ?? 0, read.revision + MAX_MISSED_REVISIONS);
  const request = read.action.request as TxnOperation; // a read is a range or a transaction
  if (newest <= read.revision || (request.type === 'range' && request.revision > 0)) return 0;
  const changes = rangesOf(request).flatMap((range) => changesIn(model.store, range, read.revision + 1, newest));
  const writes = changes.map(({ modRevision }) => acknowledged.writes.get(modRevision));
  const missed = writes.find((write) => write !== undefined && write.returned < read.called) ?? missedWrite(acknowledged, read);
  return missed?.action.call ?? 0;
}

/** A read takes effect when it is served, or just before the next revision was first applied if that is earlier. */
function placeRead({ model }: ClientChecker, read: Operation): void {
  const { revision, called, servedAt } = read;
  const from = chunkAt(model.store.revisions, revision)?.entry.time ?? 0;
  const until = chunkAt(model.store.revisions, revision + 1)?.entry.time ?? Number.POSITIVE_INFINITY;
  const at = Math.max(from, called, Math.min(servedAt, until - 1));
  if (at <= until) read.point = { at, revision };
}
