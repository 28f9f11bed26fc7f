/** Describes an invariant violation in one English line, for `etcdscope sim` and the lesson compiler. */
import { SECOND } from '../run/scenario.ts';
import type { CheckedInvariant, Violation } from './violation.ts';

export function exactSeconds(time: number): string {
  return `${(time / SECOND).toFixed(6)} s`;
}

export function describeViolation(violation: Violation): string {
  const { rule, time, members, term, index, key, call } = violation;
  const parts = [
    members.length > 0 ? `members ${members.join(', ')}` : '',
    term > 0 ? `term ${term}` : '',
    index > 0 ? `index ${index}` : '',
    key === '' ? '' : `key ${key}`,
    call > 0 ? `call ${call}` : '',
  ].filter((part) => part !== '');
  return `${RULE_DESCRIPTIONS[rule]} (${rule}) at ${exactSeconds(time)}: ${parts.join(', ')}`;
}

const RULE_DESCRIPTIONS: Readonly<Record<CheckedInvariant, string>> = {
  electionSafety: 'two leaders in one term',
  oneVote: 'two votes in one term',
  leaderAppendOnly: 'a leader cut its own log',
  logMatching: 'logs that agree at an entry differ before it',
  leaderCompleteness: 'a leader without a committed entry',
  stateMachineSafety: 'two entries for one index',
  quorumCommit: 'committed without a majority of disks',
  committedStays: 'a committed entry was cut off',
  durability: 'what was synced is gone after a restart',
  lostWrite: 'an acknowledged write is lost',
  replicaAgreement: 'stores differ at the same applied index',
  applyCommitted: 'applied what was not committed, or not in order',
  threw: 'a member threw',
  linearizability: 'no order of reads and writes explains the answers',
  readsByRevision: 'a read missed the newest write at its revision',
  revisionOrder: 'revisions contradict real time',
  monotonicReads: 'a serializable read went back in time',
  watchOrdered: 'a watch delivered events out of order',
  watchUnique: 'a watch delivered an event twice',
  watchReliable: 'a watch missed or invented an event',
  watchAtomic: 'a watch split the events of one revision',
  watchResumable: 'a watch did not resume where it had stopped',
  watchProgress: 'a watch reported progress too early',
  leaseNeverEarly: 'a lease expired before its TTL',
  leaseAllOrNothing: 'a revoked lease did not delete exactly its keys',
  readBack: 'an answered write cannot be read back',
  agreement: 'members differ after rest',
  recovery: 'no answer from a healed cluster',
};
