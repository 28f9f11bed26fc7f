/** Executes an applied entry in the model, and records the response that its client must get. */
import { type Id64, ZERO_ID } from '../../../base/index.ts';
import type { TxnOperation } from '../../../engine/server/index.ts';
import type { EntryRecord } from '../../kernel/index.ts';
import { presetPut } from '../../run/initialCluster.ts';
import { checkAttachment, checkRevocation } from './leases.ts';
import { checkAppliedWrite } from './linearizability.ts';
import { deleteKeys, execute, type ModelResponse, type RequestContext, type StateError } from './modelRequests.ts';
import { type AppliedEntry, revisionOf } from './modelStore.ts';
import type { ClientChecker, Operation, Proposal } from './state.ts';

/** Seconds. etcd: MaxLeaseTTL. */
const MAX_TTL = 9_000_000_000;
const DONE: ModelResponse = { type: 'other' };

export function isRevocation({ kind, value }: EntryRecord): boolean {
  return kind === 'lease' && value === 'leaseRevoke';
}

/** @returns false if the model cannot tell what the entry does */
export function executeEntry(checker: ClientChecker, entry: AppliedEntry, proposal: Proposal): boolean {
  const { model } = checker;
  const { record } = proposal;
  const operation = checker.byCall.get(record.call);
  if (record.kind === 'noop' || record.kind === 'conf') return true;
  if (record.kind === 'other') {
    const request = operation?.action.request;
    const isQuery = request?.type === 'alarm' && request.action === 'get';
    if (record.key === 'authEnable' || (record.key === 'alarm' && !isQuery)) model.isExact = false;
    return true;
  }
  const { store, leases, compactRevision } = model;
  const revision = revisionOf(store);
  const execution: RequestContext = model.isExact
    ? { store, revision, entry, leases, compactRevision }
    : { store, revision, entry };
  const result = resultOf(checker, execution, entry, proposal, operation);
  if (result === undefined) return false;
  if (operation === undefined) return true;
  if (entry.revision > revision) {
    operation.point ??= { at: entry.time, revision: entry.revision };
    if (result === 'leaseNotFound') checkAttachment(checker, entry);
  }
  checkAppliedWrite(checker, operation, { entry, revision: revisionOf(store), result });
  return true;
}

function resultOf(
  checker: ClientChecker,
  execution: RequestContext,
  entry: AppliedEntry,
  proposal: Proposal,
  operation: Operation | undefined,
): ModelResponse | StateError | undefined {
  const { model } = checker;
  const { record } = proposal;
  if (record.kind === 'compact') {
    const revision = Number(record.key);
    if (revision <= model.compactRevision && model.isExact) return 'compacted';
    if (revision > execution.revision) return 'futureRevision';
    model.compactRevision = Math.max(model.compactRevision, revision);
    return DONE;
  }
  if (record.kind !== 'lease') {
    const request = requestOf(checker, record, operation);
    return request && execute(execution, request);
  }
  const id = record.key.padStart(ZERO_ID.length, '0') as Id64; // an id in hex, without leading zeros
  const exists = model.leases.has(id);
  if (record.value === 'leaseCheckpoint') checker.hasCheckpoints = true;
  else if (record.value === 'leaseGrant') {
    const request = operation?.action.request;
    if (request?.type === 'leaseGrant' && request.ttl > MAX_TTL) return DONE;
    if (exists && model.isExact) return 'leaseExists';
    model.leases.set(id, { grant: entry, renewal: undefined });
  } else {
    if (!exists && model.isExact) return 'leaseNotFound';
    const keys = [...(model.store.keysByLease.get(id) ?? [])].sort();
    checkRevocation(checker, entry, proposal, id, keys);
    deleteKeys(execution, keys);
    model.leases.delete(id);
  }
  return DONE;
}

function requestOf(checker: ClientChecker, record: EntryRecord, operation: Operation | undefined): TxnOperation | undefined {
  const request = operation?.action.request;
  if (request?.type === 'put' || request?.type === 'deleteRange' || request?.type === 'txn') return request;
  const isPreset = Object.values(checker.presetLogs ?? {}).some(({ terms }) => terms[record.index - 1] === record.term);
  return isPreset && record.call === 0 ? presetPut(record.term, record.index) : undefined;
}
