/**
 * Digest of a run's observable results (client responses and member state), for comparison across releases. The trace digest
 * changes with every new kind of row; this one changes only if the run behaves differently.
 */
import { assert, createHash, type Hash, hashDigest, hashNumber, hashValue } from '../base/index.ts';
import { currentRevision, DEFAULT_RANGE_OPTIONS, range } from '../engine/kv/index.ts';
import { raftFirstIndex, raftLastIndex, raftTermAt } from '../engine/raft/index.ts';
import type { ApiResponse } from '../engine/server/index.ts';
import type { ClientNotification, Host, InlineRun } from '../sim/index.ts';

/** Version of the hashed content. Digests of different versions are not comparable. */
const VERSION = 1;

/** Running hash of the responses to each call. */
export type ResponseHashes = Map<number, Hash>;

/** Hashes `ReleasedOutput.notifications` in order, without its timing. */
export function hashResponses(responses: ResponseHashes, notifications: readonly ClientNotification[]): void {
  for (const item of notifications) {
    if (!isResult(item)) continue;
    const hash = responses.get(item.call) ?? createHash();
    responses.set(item.call, hash);
    if (item.type === 'message') hashValue(hash, hashableResponse(item.response));
    else if (item.outcome.type === 'ok') hashValue(hash, hashableResponse(item.outcome.response));
    else hashValue(hash, item.outcome);
  }
}

/** Whether a notification is part of the digest. */
export function isResult(item: ClientNotification): item is Extract<ClientNotification, { type: 'message' | 'end' }> {
  return item.type === 'message' || item.type === 'end';
}

/** The digest at the run's current time. @param responses all responses so far */
export function resultDigest({ hosts }: Pick<InlineRun, 'hosts'>, responses: ResponseHashes): string {
  const hash = createHash();
  for (const [call, callHash] of [...responses].sort(([a], [b]) => a - b)) hashValue(hash, [call, hashDigest(callHash)]);
  for (const [ordinal, host] of [...hosts].sort(([a], [b]) => a - b)) {
    hashNumber(hash, ordinal);
    hashMember(hash, host);
  }
  return `${VERSION}:${hashDigest(hash)}`;
}

/** Index and term identify an entry (Raft §5.3), and the store shows its effect. */
function hashMember(hash: Hash, { member: { raft, kv } }: Host): void {
  hashValue(hash, [raft.term, raft.log.committed, raftFirstIndex(raft), raftLastIndex(raft)]);
  for (let index = raftFirstIndex(raft); index <= raftLastIndex(raft); index++) hashNumber(hash, raftTermAt(raft, index) ?? 0);
  const everything = range(kv, { ...DEFAULT_RANGE_OPTIONS, key: '\0', rangeEnd: '\0' });
  assert(everything.ok, 'the current revision can always be read');
  hashNumber(hash, currentRevision(kv));
  for (const { key, value, createRevision, modRevision, version } of everything.value.kvs)
    hashValue(hash, [key, value, createRevision, modRevision, version]);
}

/** Sizes and metrics are implementation details, so only the type of such a response is hashed. */
function hashableResponse(response: ApiResponse): ApiResponse | string {
  return response.type === 'inspect' || response.type === 'status' ? response.type : response;
}

/** The parts of a member's state that stay the same if a run's actions are moved in time, unlike its digest. */
export function summarizeHost({
  member: { raft, kv, leases },
}: Host): { readonly role: string } & Readonly<Record<'term' | 'last' | 'commit' | 'revision' | 'leases', number>> {
  const { role, term, log } = raft;
  return { role, term, last: raftLastIndex(raft), commit: log.committed, revision: currentRevision(kv), leases: leases.byId.size };
}
