/**
 * Executes compactions on a member: accepts them immediately, removes old revisions in batches and logs the progress
 * (etcd-io/etcd:server/storage/mvcc/kvstore_compaction.go).
 */
import { fail, goDuration, ok, type Result } from '../../../base/index.ts';
import { compact, compactStep } from '../../kv/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { UnaryResponse } from '../api/index.ts';
import { sizeFields, writeServerLine } from '../logging/logger.ts';
import { logSlowCompaction } from '../logging/slowRequestLog.ts';
import type { LineField } from '../process/serverLogLine.ts';
import { isReplay } from '../state/isReplaying.ts';
import type { Member } from '../state/memberState.ts';
import { bytesInUse, databaseBytes, freePages } from '../state/quota.ts';
import { headerOf } from '../state/responseHeader.ts';

/** Revisions scanned per step. etcd: --compaction-batch-limit. */
const BATCH = 1_000;
/** etcd pauses 10 ms between steps. */
const STEPS_PER_TICK = 10;

/** Starts a compaction. Reads below the revision fail from now on; work beyond the first batch continues on later ticks. */
export function executeCompaction(member: Member, revision: number): Result<UnaryResponse, ApiErrorCode> {
  const isFirst = member.kv.compactions.length === 0;
  const result = compact(member.kv, revision);
  if (!result.ok) return fail(result.error.code);
  member.counters.etcd_mvcc_range_total++; // etcd reads a key to get the response's revision
  if (isFirst) {
    member.compaction.startedAt = member.now;
    logUnlessReplay(member, 'compact tree index', [['revision', revision]]);
    step(member);
  }
  return ok({ type: 'compaction', header: headerOf(member) });
}

/** Continues pending compactions and responds to the clients of those that finish. */
export function tickCompaction(member: Member): void {
  for (let i = 0; i < STEPS_PER_TICK && member.kv.compactions.length > 0; i++) step(member);
  settleCompactions(member);
}

/** Responds to clients whose physical compaction has finished. */
export function settleCompactions(member: Member): void {
  if (member.compaction.waits.length === 0) return;
  const isDone = (revision: number) => member.kv.finishedCompactRevision >= revision;
  for (const { call, revision, response, startedAt, appliedAt } of member.compaction.waits) {
    if (!isDone(revision)) continue;
    logSlowCompaction(member, revision, startedAt, appliedAt, response);
    member.outputs.push({ type: 'answer', call, response });
  }
  member.compaction.waits = member.compaction.waits.filter(({ revision }) => !isDone(revision));
}

function step(member: Member): void {
  const { kv } = member;
  const { finished, removed } = compactStep(kv, BATCH);
  member.counters.etcd_debugging_mvcc_db_compaction_keys_total += removed;
  if (finished === undefined) return;
  freePages(member);
  const stored = kv.compactionHashes.findLast(({ hashRevision }) => hashRevision === finished);
  logUnlessReplay(member, 'finished scheduled compaction', [
    ['compact-revision', finished],
    ['took', goDuration(member.now - member.compaction.startedAt)],
    // A compaction that was queued behind another saw different revisions than on other members, so it stores no hash.
    ...(stored === undefined ? [] : [['hash', stored.hash] as const]),
    ...sizeFields('current-db-size', databaseBytes(member)),
    ...sizeFields('current-db-size-in-use', bytesInUse(member)),
  ]);
  if (stored !== undefined) {
    const { hash: value, compactRevision } = stored;
    logUnlessReplay(member, 'storing new hash', [
      ['hash', value],
      ['revision', finished],
      ['compact-revision', compactRevision],
    ]);
  }
  member.compaction.startedAt = member.now;
  const next = kv.compactions[0];
  if (next !== undefined) logUnlessReplay(member, 'compact tree index', [['revision', next.revision]]);
}

/** Logs a line, except during log replay. */
function logUnlessReplay(member: Member, message: string, fields: readonly LineField[]): void {
  if (!isReplay(member)) writeServerLine(member, 'info', message, fields);
}
