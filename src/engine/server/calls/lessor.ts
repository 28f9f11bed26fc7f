/**
 * The lessor: tracks lease expiry on the leader. It becomes primary once the leader has applied an entry of its own term, then
 * revokes expired leases through the log and periodically checkpoints their remaining TTLs (etcd-io/etcd:server/lease/lessor.go and
 * server/etcdserver/server.go).
 */
import { byNumber, byText, type Id64 } from '../../../base/index.ts';
import { ANONYMOUS, type LeaseCheckpointRequest } from '../codec/loggedRequests.ts';
import type { InternalOutcome } from '../localState/writeState.ts';
import { isDebugEnabled, writeServerLine } from '../logging/logger.ts';
import { electionTimeout, isPeriodDue, requestTimeout } from '../peers/timeouts.ts';
import { isFeatureEnabled } from '../process/serverFlags.ts';
import type { LineField } from '../process/serverLogLine.ts';
import { isReplay } from '../state/isReplaying.ts';
import type { Member } from '../state/memberState.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { checkpointLease, type Lease, listLeases } from '../stateMachine/leases.ts';
import { logInternalToken } from './tokens.ts';
import { beginInternalWrite, internalAuthInfo } from './writes.ts';

const SECOND = 1_000_000;
/** Interval between scans for expired leases. */
const SCAN_INTERVAL = SECOND / 2;
/** Revocations per second. etcd: defaultLeaseRevokeRate. */
const REVOKE_RATE = 1_000;
const MAX_EXPIRED_PER_SCAN = REVOKE_RATE / 2;
/** Expiries allowed per second after a leader change. The remaining quarter of the revoke rate is left for other leases. */
const MAX_EXPIRIES_PER_SECOND = (3 * REVOKE_RATE) / 4;
/** Limit on pending revocations. etcd: maxPendingRevokes. */
const MAX_REVOKES = 16;
/** etcd: defaultLeaseCheckpointInterval, 5 min. */
const CHECKPOINT_INTERVAL = 300 * SECOND;
/** Limit on leases per checkpoint entry. etcd: maxLeaseCheckpointBatchSize. */
const MAX_CHECKPOINTS = 1_000;

/**
 * Makes the lessor primary, once this leader has applied all entries of earlier terms. Each lease restarts with its checkpointed
 * remaining TTL (or else its full TTL) plus one election timeout.
 */
export function promoteLessor(member: Member): void {
  const { lessor } = member;
  lessor.isPrimary = true;
  lessor.endsAt.clear();
  lessor.extended.clear();
  lessor.revoking.clear();
  lessor.due = [];
  lessor.checkpoints.length = 0;
  for (const lease of listLeases(member.leases)) {
    lessor.endsAt.set(lease.id, member.now + electionTimeout(member) + remainingOf(member, lease) * SECOND);
    member.observer?.({ type: 'leaseTimerStarted', lease: lease.id });
    if (remainingOf(member, lease) === lease.ttl) lessor.extended.add(lease.id);
    scheduleCheckpoint(member, lease);
  }
  if (lessor.endsAt.size >= REVOKE_RATE) spreadExpiries(member);
  for (const lease of listLeases(member.leases)) reportTimer(member, lease, true);
}

function reportTimer({ outputs, lessor }: Member, { id: lease, ttl }: Lease, isInherited: boolean): void {
  outputs.push({ type: 'leaseTimer', lease, ttl, endsAt: lessor.endsAt.get(lease) ?? 0, isInherited });
}

/** Spreads expiries over the following seconds, so that mass revocation does not flood the log. */
function spreadExpiries(member: Member): void {
  const { lessor, now } = member;
  const inOrder = [...lessor.endsAt].sort(([a, endA], [b, endB]) => byNumber(endA, endB) || byText(a, b));
  let windowStart = (inOrder[0]?.[1] ?? now) - now;
  let windowEnd = windowStart + SECOND;
  let count = 0;
  for (const [id, endsAt] of inOrder) {
    const left = endsAt - now;
    if (left > windowEnd) {
      windowStart = left;
      windowEnd = left + SECOND;
      count = 1;
      continue;
    }
    count++;
    const lease = member.leases.byId.get(id);
    if (count <= MAX_EXPIRIES_PER_SECOND || lease === undefined) continue;
    // The delay grows with the number of earlier leases in the window, less this lease's own offset into the window.
    const delay = Math.floor((SECOND * count) / MAX_EXPIRIES_PER_SECOND) - (left - windowStart);
    windowEnd = windowStart + delay;
    lessor.endsAt.set(id, now + electionTimeout(member) + delay + remainingOf(member, lease) * SECOND);
    scheduleCheckpoint(member, lease);
  }
}

/** Stops tracking expiry when this member loses leadership. */
export function demoteLessor(member: Member): void {
  const { lessor } = member;
  if (!lessor.isPrimary) return;
  lessor.isPrimary = false;
  lessor.endsAt.clear();
  lessor.extended.clear();
  lessor.revoking.clear();
  lessor.due = [];
  lessor.checkpoints.length = 0;
}

/** Starts the timer of a newly granted lease and schedules its first checkpoint. */
export function startLease(member: Member, lease: Lease): void {
  renewLease(member, lease);
  if (member.lessor.isPrimary) scheduleCheckpoint(member, lease);
}

/** Restarts a lease's timer. */
export function renewLease(member: Member, lease: Lease): void {
  member.lessor.extended.delete(lease.id);
  if (!member.lessor.isPrimary) return;
  member.lessor.endsAt.set(lease.id, member.now + remainingOf(member, lease) * SECOND);
  member.observer?.({ type: 'leaseTimerStarted', lease: lease.id });
  reportTimer(member, lease, false);
}

/** Removes a revoked lease from the lessor. */
export function endLease(member: Member, id: Id64): void {
  member.lessor.endsAt.delete(id);
  member.lessor.extended.delete(id);
  member.lessor.revoking.delete(id);
  member.lessor.remaining.delete(id);
}

/** Returns all lease ids. On the leader they are sorted by expiry, earliest first. */
export function leasesByExpiry(member: Member): readonly Id64[] {
  const { endsAt } = member.lessor;
  const ids = listLeases(member.leases).map(({ id }) => id);
  return ids.sort((a, b) => byNumber(endsAt.get(a) ?? 0, endsAt.get(b) ?? 0));
}

/** Revokes expired leases and takes the checkpoints that are due. */
export function tickLessor(member: Member): void {
  // As in etcd, the loop is blocked while a checkpoint is being replicated.
  if (!isPeriodDue(member, SCAN_INTERVAL) || member.lessor.checkpointing !== undefined) return;
  revokeExpired(member);
  takeCheckpoints(member);
}

/** Queues expired leases for revocation. A lease is removed only when its revocation is applied. */
function revokeExpired(member: Member): void {
  const { lessor, now, raft } = member;
  if (!lessor.isPrimary || !member.config.serverRules.mayRevokeExpired(raft.role)) return;
  const due = [...lessor.endsAt].filter(([id, at]) => at <= now && (lessor.revoking.get(id) ?? 0) <= now);
  lessor.due = due
    .sort((a, b) => byNumber(a[1], b[1]))
    .slice(0, MAX_EXPIRED_PER_SCAN)
    .map(([id]) => id);
  proposeRevokes(member);
}

/** Proposes queued revocations, keeping at most {@link MAX_REVOKES} pending. Called again as they are applied. */
export function proposeRevokes(member: Member): void {
  const { lessor, now } = member;
  if (lessor.due.length === 0) return;
  let pending = 0;
  for (const retryAt of lessor.revoking.values()) if (retryAt > now) pending++;
  const capacity = Math.max(0, MAX_REVOKES - pending);
  const next = lessor.due.slice(0, capacity);
  lessor.due = lessor.due.slice(capacity);
  for (const id of next) {
    if (!lessor.endsAt.has(id)) continue;
    lessor.revoking.set(id, now + requestTimeout(member));
    // The member acts as root, so expiry ignores key permissions. A proposal dropped during a leadership transfer is retried.
    const info = internalAuthInfo(member);
    logInternalToken(member, info);
    beginInternalWrite(member, { type: 'leaseRevoke', id }, info);
  }
}

/** Counts or logs the outcome of a revocation that this member proposed. */
export function onRevoked(member: Member, id: Id64, { error }: InternalOutcome): void {
  if (error === undefined) {
    member.counters.etcd_debugging_server_lease_expired_total++;
    return;
  }
  const fields = [
    ['lease-id', id],
    ['error', internalErrorText(error)],
  ] as const;
  writeServerLine(member, 'warn', 'failed to revoke lease', fields);
}

/** The TTL in seconds with which a lease's timer restarts: its checkpointed remainder, or else its full TTL. */
function remainingOf({ lessor }: Member, { id, ttl, remainingTtl }: Lease): number {
  return (lessor.remaining.get(id) ?? remainingTtl) || ttl;
}

/** Schedules a checkpoint if the feature is enabled and the lease outlasts the checkpoint interval. */
function scheduleCheckpoint(member: Member, lease: Lease): void {
  if (!isFeatureEnabled(member.config.options, 'LeaseCheckpoint') || remainingOf(member, lease) * SECOND <= CHECKPOINT_INTERVAL)
    return;
  if (isDebugEnabled(member)) {
    writeServerLine(member, 'debug', 'Scheduling lease checkpoint', [leaseField(lease.id), ['intervalSeconds', '5m0s']]);
  }
  member.lessor.checkpoints.push({ id: lease.id, at: member.now + CHECKPOINT_INTERVAL });
}

/** Proposes the remaining TTLs of leases whose checkpoint is due. Those beyond one batch follow after that entry is applied. */
function takeCheckpoints(member: Member): void {
  const { lessor, now } = member;
  const checkpoints: LeaseCheckpointRequest['checkpoints'][number][] = [];
  while (checkpoints.length < MAX_CHECKPOINTS && (lessor.checkpoints[0]?.at ?? Number.POSITIVE_INFINITY) <= now) {
    const id = lessor.checkpoints.shift()?.id as Id64; // the loop condition found a first element
    const lease = member.leases.byId.get(id);
    const left = (lessor.endsAt.get(id) ?? now) - now;
    const remainingTtl = Math.ceil(left / SECOND);
    // Skip leases that were revoked, have expired or were just renewed.
    if (lease === undefined || left <= 0 || remainingTtl >= lease.ttl) continue;
    if (isDebugEnabled(member))
      writeServerLine(member, 'debug', 'Checkpointing lease', [leaseField(id), ['remainingTTL', remainingTtl]]);
    checkpoints.push({ id, remainingTtl });
  }
  if (checkpoints.length > 0)
    lessor.checkpointing = beginInternalWrite(member, { type: 'leaseCheckpoint', checkpoints }, ANONYMOUS);
}

/**
 * Clears the checkpoint of a lease that is being renewed, so that the next leader uses the full TTL.
 * @returns the request id
 */
export function clearCheckpoint(member: Member, id: Id64): Id64 | undefined {
  return beginInternalWrite(member, { type: 'leaseCheckpoint', checkpoints: [{ id, remainingTtl: 0 }] }, ANONYMOUS);
}

/** Whether renewing this lease must first clear a checkpoint through the log. */
export function hasCheckpoint(member: Member, lease: Lease): boolean {
  const isTaken = (member.lessor.remaining.get(lease.id) ?? lease.remainingTtl) > 0;
  return isTaken && isFeatureEnabled(member.config.options, 'LeaseCheckpoint');
}

/** Applies a checkpoint entry. Runs on every member. */
export function applyCheckpoints(member: Member, { checkpoints }: LeaseCheckpointRequest): void {
  const { lessor, leases, membership, config } = member;
  const [major = 0, minor = 0] = membership.clusterVersion.split('.').map(Number);
  const isPersisted = isFeatureEnabled(config.options, 'LeaseCheckpointPersist') || major > 3 || (major === 3 && minor >= 6);
  for (const { id, remainingTtl } of checkpoints) {
    if (!leases.byId.has(id)) continue;
    lessor.remaining.delete(id);
    if (isPersisted) checkpointLease(leases, id, remainingTtl);
    else if (!isReplay(member)) lessor.remaining.set(id, remainingTtl);
    const lease = leases.byId.get(id);
    if (lessor.isPrimary && lease !== undefined) scheduleCheckpoint(member, lease);
  }
}

/** Continues with the next batch after this member's checkpoint proposal has succeeded or failed. */
export function onCheckpointed(member: Member, { requestId }: InternalOutcome): void {
  if (member.lessor.checkpointing !== requestId) return;
  member.lessor.checkpointing = undefined;
  if (member.lessor.isPrimary) takeCheckpoints(member);
}

/** The lessor logs lease ids as signed decimals. */
function leaseField(id: Id64): LineField {
  return ['leaseID', BigInt.asIntN(64, BigInt(`0x${id}`))];
}
