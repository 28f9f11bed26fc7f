/** The oracle's rules for the headline's sentences about txns, lease expiries and compactions. */
import { formatHex } from '../../src/base/index.ts';
import { compactRevision } from '../../src/engine/kv/index.ts';
import { raftEntryAt } from '../../src/engine/raft/index.ts';
import { decodeCommand } from '../../src/engine/server/index.ts';
import type { Truth } from './groundTruth.ts';
import { I, type Rule, rule, top } from './oracleHelpers.ts';
import { recent } from './oracleRequestRules.ts';

const leaderOf = (truth: Truth) => truth.hosts.get(top(truth)?.ordinal ?? 0)?.member;
const txnAt = (truth: Truth, index: string) => recent(truth, 'txn').find(({ entry }) => entry?.index === Number(index));
const holdsLease = (truth: Truth, id: string) => [...(leaderOf(truth)?.leases.byId.keys() ?? [])].map(formatHex).includes(id);
const hasExpired = ({ runHistory, now }: Truth, id: string) =>
  (runHistory.leases.get(id)?.endsAt ?? Number.POSITIVE_INFINITY) <= now;

/** The id of the lease that the leader's entry revokes. */
function revokedBy(truth: Truth, index: string): string | undefined {
  const leader = leaderOf(truth);
  const data = leader && raftEntryAt(leader.raft, Number(index))?.data;
  const request = data === undefined ? undefined : decodeCommand(data).request;
  return request?.type === 'leaseRevoke' ? formatHex(request.id) : undefined;
}

/** The keys that an entry puts and deletes, by its request. The runs delete only single keys that exist. */
function changedBy(truth: Truth, index: string): Readonly<Record<'put' | 'deleted', readonly string[]>> {
  const txn = txnAt(truth, index);
  if (txn?.request.type !== 'txn')
    return { put: [], deleted: truth.runHistory.leases.get(revokedBy(truth, index) ?? '')?.keys ?? ['?'] };
  const branch = txn.result === 'ok' ? txn.request.success : txn.request.failure;
  return {
    put: branch.flatMap((op) => (op.type === 'put' ? op.key : [])),
    deleted: branch.flatMap((op) => (op.type === 'deleteRange' ? op.key : [])),
  };
}

/** Checks "a and b" or "a and 2 more". */
function names(words: string | undefined, keys: readonly string[]): boolean {
  const [, listed = '', more = '0'] = /^(.*?)(?: and (\d+) more)?$/.exec(words ?? '') ?? [];
  const named = new Set(listed === '' ? [] : listed.split(' and '));
  return [...named].every((key) => keys.includes(key)) && named.size + Number(more) === keys.length;
}

export const STORE_RULES: readonly Rule[] = [
  rule(`No compare in entry ${I} was false, so the success branch ran\\.`, (truth, index) => txnAt(truth, index)?.result === 'ok'),
  rule(
    `Entry ${I}: It (?:changed no key|(?:put keys? (.*?))?(?:(?:, and )?deleted keys? (.*))?)\\.`,
    (truth, index, put, deleted) => {
      const changed = changedBy(truth, index);
      return names(put, changed.put) && names(deleted, changed.deleted);
    },
  ),
  rule('A lease expired\\.', (truth) => [...truth.runHistory.leases.keys()].some((id) => hasExpired(truth, id))),
  rule(
    `Entry ${I} (will revoke|revoked) lease (\\w+)\\.`,
    (truth, index, verb, id) =>
      revokedBy(truth, index) === id && hasExpired(truth, id) && holdsLease(truth, id) === (verb !== 'revoked'),
  ),
  rule('Automatic compaction ran\\.', (truth) => leaderOf(truth)?.config.options?.autoCompaction !== undefined),
  rule(`Revisions before ${I} can no longer be read or watched\\.`, ({ hosts }, revision) =>
    [...hosts.values()].some(({ member }) => compactRevision(member.kv) === Number(revision)),
  ),
  rule('Its keys stay until that entry is applied\\.|Current values are unaffected\\.', () => true),
];
