/** Pairs each fact in the result of a request with its value in the checkers' model. Nothing here reads a frame. */
import { chunkAt, chunkSlice, formatHex, ZERO_ID } from '../../../base/index.ts';
import type { KeyRange } from '../../../engine/kv/index.ts';
import type { KeyValue, RangeRequest, TxnRequest } from '../../../engine/server/index.ts';
import {
  type AppliedEntry,
  type CallAction,
  type ClientModel,
  changesIn,
  executeInModel,
  type Monitor,
  pairsAt,
  revisionOf,
} from '../../../sim/index.ts';
import type { CommandResult, KeyChanges } from '../../../view/index.ts';

export type FactKind =
  | ('revision' | 'version' | 'count' | 'entry' | 'branch' | 'stale' | 'notStale' | 'compacted' | 'leaseEnd' | 'detached')
  | ('tookEffect' | 'noEffect' | 'holder' | 'handOver' | 'unaware' | 'watchBehind');

export type ComparedFact = readonly [kind: FactKind, stated: unknown, actual: unknown];

type ResultOfType<T> = Extract<CommandResult, { readonly type: T }>;

export function* requestFacts(monitor: Monitor, { call, request }: CallAction, result: CommandResult): Generator<ComparedFact> {
  const { model, byCall } = monitor.clients;
  // A retry or a duplicated proposal gives a call several entries.
  const entries = chunkSlice(model.entries, model.entries.start, model.entries.end).filter((each) => each.call === call);
  if (result.type === 'failed') return yield* failureFacts(model, entries, result);
  if (result.type === 'leaseMissing') return yield* leaseEndFacts(monitor, result);
  if (result.type === 'compacted' || result.type === 'watchCompacted')
    return yield ['compacted', true, (result.compactedTo ?? result.revision) <= model.compactRevision];
  const operation = byCall.get(call);
  if (operation?.outcome?.type !== 'ok' || request.type === 'leaseKeepAlive') return;
  // The checkers have compared the response's revision with the model.
  const { revision, called } = operation;
  if (request.type === 'range' && result.type === 'get') return yield* getFacts(monitor, request, revision, called, result);
  if (entries.length === 0 && monitor.scenario.unsafe?.includes('answer-before-commit')) return;
  const candidates = entries.filter((each) => each.revision === revision);
  const entry =
    candidates.find((each) => changesOf(model, each).length > 0) ?? candidates.find(({ index }) => index === result.entry?.index);
  const changes = changesOf(model, entry);
  yield ['revision', result.revision, request.type === 'compaction' ? request.revision : revision];
  if (result.entry !== undefined) yield ['entry', result.entry, entry && { term: entry.term, index: entry.index }];
  if (result.type === 'put' && result.version !== undefined) yield ['version', result.version, changes[0]?.version];
  if ('detached' in result && result.detached !== undefined)
    yield ['detached', result.detached.lease, detachedLease(model, changes)];
  if (result.type === 'delete') yield ['count', result.count, changes.length];
  if ('changes' in result && result.changes !== undefined) yield changeCounts(result.changes, changes);
  if (request.type === 'txn' && result.type === 'txn') {
    const succeeded = succeedsAt(model, request, changes.length > 0 ? revision - 1 : revision);
    yield ['branch', result.succeeded, succeeded];
    const reads = (succeeded ? request.success : request.failure).filter((each) => each.type === 'range');
    yield* staleFacts(monitor, [...request.compare, ...reads], revision, called, result);
  }
}

function* getFacts(
  monitor: Monitor,
  request: RangeRequest,
  revision: number,
  called: number,
  result: ResultOfType<'get'>,
): Generator<ComparedFact> {
  const { store } = monitor.clients.model;
  const response = executeInModel({ store, revision }, request);
  const kvs = typeof response === 'object' && response.type === 'range' ? response.kvs : [];
  const readAt = request.revision || revision;
  yield ['revision', result.revision, readAt];
  yield ['count', [result.count, result.returned], [pairsAt(store, request, readAt).length, kvs.length]];
  if (result.pair !== undefined) yield ['version', result.pair.version, kvs[0]?.version];
  if (result.missedCompaction !== undefined)
    yield ['compacted', true, result.missedCompaction <= monitor.clients.model.compactRevision];
  yield* staleFacts(monitor, request.revision > 0 ? [] : [request], revision, called, result);
}

/** The first later revision that changed one of the keys, if it was committed before the call. */
function* staleFacts(
  { clients, cluster }: Monitor,
  ranges: readonly KeyRange[],
  revision: number,
  called: number,
  { stale }: ResultOfType<'get' | 'txn'>,
): Generator<ComparedFact> {
  // Once a wipe has lost committed entries, the page calls no read stale.
  if (stale === undefined && cluster.baselines.some(({ cause, loss }) => cause === 'wipe' && loss !== undefined)) return;
  const { store } = clients.model;
  const missed = ranges
    .flatMap((range) => changesIn(store, range, revision + 1, revisionOf(store)))
    .map(({ modRevision }) => modRevision)
    .filter((each) => (chunkAt(cluster.committed, chunkAt(store.revisions, each)?.entry.index ?? 0)?.row.time ?? called) < called);
  yield [stale === undefined ? 'notStale' : 'stale', stale?.revision, missed.length > 0 ? Math.min(...missed) : undefined];
}

function* failureFacts(
  model: ClientModel,
  entries: readonly AppliedEntry[],
  { effect, revision }: ResultOfType<'failed'>,
): Generator<ComparedFact> {
  const written = entries.filter((entry) => changesOf(model, entry).length > 0).map((entry) => entry.revision);
  if (effect === 'applied') yield ['tookEffect', revision, written.includes(revision) ? revision : written[0]];
  else if (effect === 'committed') yield ['noEffect', [true, []], [entries.length > 0, written]];
  else if (effect === 'lost') yield ['noEffect', [], entries];
  else if (effect === 'none') yield ['noEffect', [], written];
}

/** A revocation that no client requested is an expiry. The commands never reuse a lease id. */
function* leaseEndFacts({ clients }: Monitor, { lease, cause }: ResultOfType<'leaseMissing'>): Generator<ComparedFact> {
  const { model, byCall } = clients;
  if (cause === undefined || !model.isExact) return;
  const revocations = [...byCall.values()].filter(
    ({ action: { request } }) => request.type === 'leaseRevoke' && formatHex(request.id) === lease,
  );
  const isRevoked = revocations.some(({ point }) => point !== undefined);
  // A revocation that deleted no key and was not answered leaves no mark in the model.
  if (!isRevoked && revocations.some(({ outcome }) => outcome?.type !== 'error' || outcome.error.code !== 'leaseNotFound')) return;
  const exists = [...model.leases.keys()].some((id) => formatHex(id) === lease);
  const ending = isRevoked ? 'revoked' : 'expired';
  yield ['leaseEnd', cause, exists ? undefined : ending];
}

function detachedLease({ store }: ClientModel, changes: readonly KeyValue[]): string | undefined {
  return changes.flatMap(({ key, version, lease, modRevision }) => {
    const previous = pairsAt(store, { key, rangeEnd: '' }, modRevision - 1)[0]?.lease ?? ZERO_ID;
    return version > 0 && previous !== ZERO_ID && previous !== lease ? formatHex(previous) : [];
  })[0];
}

function changeCounts({ put, deleted }: KeyChanges, changes: readonly KeyValue[]): ComparedFact {
  const deletions = changes.filter(({ version }) => version === 0).length;
  return ['count', [put, deleted].map(({ names, more }) => names.length + more), [changes.length - deletions, deletions]];
}

function changesOf({ store }: ClientModel, entry: AppliedEntry | undefined): readonly KeyValue[] {
  const revision = entry && chunkAt(store.revisions, entry.revision);
  return revision !== undefined && revision.entry === entry ? revision.changes : [];
}

function succeedsAt({ store }: ClientModel, request: TxnRequest, revision: number): boolean {
  const response = executeInModel({ store, revision }, { ...request, success: [], failure: [] });
  return typeof response === 'object' && response.type === 'txn' && response.succeeded;
}
