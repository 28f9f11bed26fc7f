/** Explains a read that lacks a finished write, because a restore, a forced new cluster or wiped disks have lost it. */
import { readableKey, ZERO_ID } from '../../base/index.ts';
import { currentRevision, getKey, type KeyRange, type KeyValue, type Kv, rangeContains } from '../../engine/kv/index.ts';
import { actionRef, type EventOf, type JournalEntry } from '../../sim/index.ts';
import { shortKey } from '../frame/keyChanges.ts';
import type { WhyContext } from './clusterState.ts';
import { keepsDisks } from './entryEvidence.ts';
import { eventEvidence, rowOf, type ShortAnswer } from './evidence.ts';
import { entryOf } from './waitingCall.ts';

/** Each write that is examined replays a part of the run. */
const MAX_WRITES = 20;

/** Undefined unless the member's store has lost the latest finished write to one of the keys that were read. */
export function summarizeMissingWrite(
  context: WhyContext,
  { request, at: askedAt }: EventOf<'request'>,
  response: EventOf<'response'>,
): ShortAnswer | undefined {
  const { source, log } = context;
  if (request.type !== 'range' || request.revision > 0 || keepsDisks(context)) return undefined;
  const { hosts, kernel } = source.stateAt(response.at + 1).run;
  const kv = hosts.get(response.member)?.member.kv;
  const isNewCluster = (kernel.members[response.member - 1]?.generation ?? 0) > 0;
  // In the original cluster, a serializable read may miss a write that its member has yet to apply.
  if (kv === undefined || (request.serializable && !isNewCluster)) return undefined;
  const journal = kernel.journal.filter(({ at }) => at <= askedAt);
  const missing = findMissing({ ...context, time: askedAt }, journal, request, kv);
  if (missing === undefined) return undefined;

  const since = journal.filter(({ order }) => order > missing.write.order);
  const suspects = isNewCluster ? (['restore', 'forceNewCluster', 'wipe'] as const) : (['wipe'] as const);
  const how = suspects.find((type) => since.some(({ action }) => action.type === type));
  if (how === undefined) return undefined;
  const causes = [missing.write, ...since.filter(({ action }) => action.type === how)];
  return {
    summary: [{ type: 'missingWrite', key: shortKey(readableKey(missing.key)), how }],
    evidence: eventEvidence([rowOf(log, response), ...causes.map((entry) => rowOf(log, log.get(actionRef(entry))))]),
  };
}

function findMissing(
  { log, time }: WhyContext,
  journal: readonly JournalEntry[],
  range: KeyRange,
  kv: Kv,
): { readonly write: JournalEntry; readonly key: KeyValue['key'] } | undefined {
  const writes = journal.flatMap((write) => {
    if (write.action.type !== 'call') return [];
    const { request, call } = write.action;
    const mayChange = request.type === 'put' ? rangeContains(range, request.key) : ['deleteRange', 'txn'].includes(request.type);
    return mayChange ? { write, call, mayDelete: request.type !== 'put' } : [];
  });
  const rewritten = new Set<string>();
  for (const { write, call, mayDelete } of writes.slice(-MAX_WRITES).reverse()) {
    const events = log.eventsOfCall(call, time);
    const isFinished = events.some((event) => event.kind === 'end' && event.outcome.type === 'ok');
    // A deletion with an unknown outcome may be why a key is absent.
    if (!isFinished && mayDelete && entryOf(events) !== undefined) return undefined;
    const changes = isFinished ? (events.find((event) => event.kind === 'apply')?.changes ?? []) : [];
    const lost = changes.find((change) => rangeContains(range, change.key) && !rewritten.has(change.key) && lacks(kv, change));
    if (lost !== undefined) return { write, key: lost.key };
    for (const { key } of changes) rewritten.add(key);
  }
  return undefined;
}

/** A deletion has version 0. A key with a lease may also be absent because the lease has ended. */
function lacks(kv: Kv, { key, modRevision, version, lease }: KeyValue): boolean {
  const pair = getKey(kv, key);
  if (pair !== undefined) return pair.modRevision < modRevision;
  return version > 0 && (lease === ZERO_ID || currentRevision(kv) < modRevision);
}
