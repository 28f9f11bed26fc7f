/** Checks lease safety: a lease never expires early, and its revocation deletes all of its keys or none. */
import { type Bytes, type Id64, keyBytes, keyText } from '../../../base/index.ts';
import type { UnaryResponse } from '../../../engine/server/index.ts';
import { machineOf, monotonicTime } from '../../environment/machine.ts';
import { SECOND, type SimTime } from '../../run/scenario.ts';
import { callFields, entryFact, responseFact, storeFact } from './facts.ts';
import type { ClientFact, HistoryVerdict } from './findings.ts';
import { type AppliedEntry, pairAt, revisionOf } from './modelStore.ts';
import type { ClientChecker, ModelLease, Operation, Proposal } from './state.ts';

/** Records an acknowledged grant or keep-alive. */
export function recordRenewal({ model }: ClientChecker, operation: Operation, response: UnaryResponse): void {
  if ((response.type !== 'leaseGrant' && response.type !== 'leaseKeepAlive') || response.ttl <= 0) return;
  const lease = model.leases.get(response.id);
  if (lease === undefined) return;
  const isGrant = response.type === 'leaseGrant';
  // The id may have been revoked and granted again while the response was on its way.
  if (isGrant ? lease.grant.call !== operation.action.call : lease.grant.time > operation.called) return;
  if (operation.called < (lease.renewal?.operation.called ?? 0)) return;
  lease.renewal = { operation, ttl: response.ttl, term: isGrant ? Number.POSITIVE_INFINITY : response.header.raftTerm };
}

/**
 * Checks a revocation before the model executes it.
 *
 * @param keys the keys that are attached to the lease, in byte order
 */
export function checkRevocation(
  checker: ClientChecker,
  entry: AppliedEntry,
  proposal: Proposal,
  id: Id64,
  keys: readonly Bytes[],
): void {
  const lease = checker.model.leases.get(id);
  if (entry.call === 0 && lease !== undefined)
    checker.onVerdict('leases', entry.time, checkExpiry(checker, entry, proposal, id, lease));
  checker.onVerdict('leases', entry.time, checkDeletedKeys(checker, entry, proposal, keys));
}

/** Reports a write that was executed although its lease does not exist. */
export function checkAttachment(checker: ClientChecker, entry: AppliedEntry): void {
  const before = storeFact(checker, entry.revision - 1, { field: 'error', key: '', value: 'leaseNotFound' });
  checker.onVerdict('leases', entry.time, {
    rule: 'leaseAllOrNothing',
    facts: [before, entryFact(checker, entry, { field: 'error', key: '', value: undefined })],
  });
}

function checkExpiry(
  checker: ClientChecker,
  entry: AppliedEntry,
  { appended }: Proposal,
  id: Id64,
  lease: ModelLease,
): HistoryVerdict {
  const { renewal } = lease;
  if (renewal === undefined) return 'holds';
  if (appended === undefined) return 'undecided';
  const { operation, ttl } = renewal;
  if (appended.at - operation.called >= ttl * SECOND) return 'holds';
  // A deposed leader that has not noticed it still acknowledges keep-alives, and its successor never learns of them.
  const isKnownToLeader = renewal.term >= entry.term || operation.called <= (checker.elections.get(entry.term) ?? -1);
  // Until the leader has applied the grant, it may be expiring an earlier lease with the same id.
  if (!isKnownToLeader || appended.applied < lease.grant.index || checker.hasCheckpoints) return 'undecided';
  const { time, member, term, index, revision } = entry;
  const expiry = { ...callFields(undefined), time, member, term, index, revision, detail: undefined, proposedAt: appended.at };
  const renewed: ClientFact = { ...responseFact(operation), type: 'leaseRenewed', lease: id, ttl };
  const facts = [renewed, { ...expiry, type: 'leaseExpired', lease: id }] as const;
  const fastClockLeader = leaderWithFastClock(checker, operation, appended.at, ttl);
  return { rule: 'leaseNeverEarly', facts, ...(fastClockLeader > 0 && { fastClock: fastClockLeader }) };
}

/**
 * The member by whose clock the TTL can have passed between a renewal and `to`; -1 = none. Only a leader times leases, but one that
 * was deposed meanwhile may have forwarded the revocation.
 */
function leaderWithFastClock({ slots, machines }: ClientChecker, renewal: Operation, to: SimTime, ttl: number): number {
  const { called } = renewal;
  return slots.findIndex(({ ledUntil }, member) => {
    // The rate may have changed since `to`, so this is an upper bound.
    const { clock } = machineOf(machines, member);
    const end = monotonicTime(clock, Math.max(to, clock.since));
    return ledUntil >= called && end - monotonicTime(machineOf(renewal.machines, member).clock, called) >= ttl * SECOND;
  });
}

function checkDeletedKeys(checker: ClientChecker, entry: AppliedEntry, proposal: Proposal, keys: readonly Bytes[]): HistoryVerdict {
  const { store, isExact } = checker.model;
  const revision = revisionOf(store);
  const isWrite = entry.revision > revision;
  if (isWrite ? proposal.deleted === undefined : !isExact) return !isWrite && keys.length === 0 ? 'holds' : 'undecided';
  const deleted = new Set(isWrite ? proposal.deleted : []);
  const attached = new Set(keys.map(keyText));
  const survivor = keys.find((key) => !deleted.has(keyText(key)));
  const unattachedKey = [...deleted].find((key) => !attached.has(key));
  const key = survivor ?? (unattachedKey === undefined ? undefined : keyBytes(unattachedKey));
  if (key === undefined) return 'holds';
  // The deleted keys may be those of a lost entry at this index.
  if (checker.isReplacedByWipe(entry.index, 0)) return 'undecided';
  const pair = pairAt(store, key, revision);
  const before = storeFact(checker, revision, { field: 'lease', key, value: pair?.lease });
  const value = survivor === undefined ? undefined : pair?.value;
  return { rule: 'leaseAllOrNothing', facts: [before, entryFact(checker, entry, { field: 'value', key, value })] };
}
