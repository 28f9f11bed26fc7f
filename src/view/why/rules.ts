/** The rule or topic behind each reason. The rule table has their citations. */
import { type AnyRule, CITATIONS, type Citation, type CitedTopic } from '../rules/ruleTable.ts';
import type { Principle, Reason, ReasonOf } from './reasons.ts';

/** The reasons that are absent, such as a user's action, involve no rule. */
const RULES: Readonly<Partial<Record<Reason['type'], AnyRule | CitedTopic>>> = {
  boot: 'persist',
  heartbeatTimer: 'heartbeat',
  tick: 'etcd',
  requestTimer: 'etcd',
  deadline: 'etcd',
  backoff: 'etcd',
  peerSent: 'etcd',
  peerReceived: 'etcd',
  notice: 'etcd',
  follows: 'leaderFound',
  voteRecorded: 'voteOnce',
  leaderRemoved: 'membership',
  startsAsFollower: 'followerTimeout',
  snapshot: 'compaction',
  compacted: 'compaction',
  config: 'membership',
  leaseExpired: 'etcd',
  requestLost: 'etcd',
  readIndex: 'readIndex',
  readConfirmed: 'readIndex',
  errorResponse: 'etcd',
  watchRefused: 'etcd',
  watchEvent: 'etcd',
  attemptFailed: 'etcd',
  termFromDisk: 'persist',
  learner: 'learners',
  notVoter: 'membership',
  noQuorum: 'majority',
  reaches: 'majority',
  behind: 'replicate',
  needsSnapshot: 'snapshotSend',
  alarm: 'etcd',
  firstTimer: 'followerTimeout',
  compared: 'etcd',
  timedOutLater: 'followerTimeout',
  logBehind: 'voteUpToDate',
  stillLeader: 'higherTerm',
  commitStuck: 'leaderCommit',
  awaitsAcks: 'leaderCommit',
  olderTerm: 'leaderCommit',
  committedWithLater: 'leaderCommit',
  notOnLeader: 'appendConflict',
  superseded: 'leaderCompleteness',
  noLeaderForEntry: 'leaderCompleteness',
  notResent: 'etcd',
  awaitsCommitIndex: 'appendCommit',
  readPostponed: 'readIndex',
  watching: 'etcd',
  reconnecting: 'etcd',
  mayStillCommit: 'retries',
  committedAnyway: 'retries',
  majorityStored: 'leaderCompleteness',
  lacksMajority: 'leaderCommit',
  localRead: 'etcd',
  missingWrite: 'etcd',
  wonCampaign: 'winElection',
  votesSplit: 'voteOnce',
  unawareOfTerm: 'higherTerm',
};

const PRINCIPLE_RULES: Readonly<Record<Principle, AnyRule | CitedTopic>> = {
  neverAnswered: 'clientCommand',
  neverResent: 'retries',
  needsLeader: 'forwarding',
  needsOwnLeader: 'forwarding',
  readNeedsMajority: 'readIndex',
  readsAfterConfirmation: 'readIndex',
  readsOwnLog: 'readIndex',
  retriesEndpoints: 'etcd',
  pauseLooksSlow: 'etcd',
  followsHeartbeat: 'leaderFound',
  higherTermWins: 'higherTerm',
  countsAllVoters: 'majority',
  awaitsTimeout: 'followerTimeout',
};

const WAIT_RULES: Readonly<Partial<Record<ReasonOf<'waits'>['state']['type'], AnyRule | CitedTopic>>> = {
  forwarded: 'forwarding',
  lost: 'leaderCompleteness',
  committed: 'apply',
  readApply: 'apply',
  readIndex: 'readIndex',
};

export function citationOf(reason: Reason): Citation | undefined {
  const rule = ruleOf(reason);
  return rule && CITATIONS[rule];
}

function ruleOf(reason: Reason): AnyRule | CitedTopic | undefined {
  if ('use' in reason) return reason.use?.rule === 'appendTerm' && !reason.use.isAnswered ? 'etcd' : reason.use?.rule;
  switch (reason.type) {
    case 'lost':
      return reason.how === 'stopped' || reason.how === 'absent' ? 'crashes' : 'majority';
    case 'neverCommitted':
      return reason.wasOnMajority ? 'leaderCommit' : 'appendConflict';
    case 'principle':
      return PRINCIPLE_RULES[reason.name];
    case 'waits':
      return WAIT_RULES[reason.state.type] ?? 'etcd';
    case 'laterTerm':
      return reason.isUnanswered ? 'etcd' : 'appendTerm';
    case 'noElection':
      return ({ tooFew: 'majority', unpromoted: 'learners', oldLogs: 'voteUpToDate', slow: 'candidateTimeout' } as const)[
        reason.obstacle.type
      ];
    case 'response':
      return ({ apply: 'clientCommand', readIndex: 'readIndex', local: 'etcd' } as const)[reason.after];
    case 'campaigning':
    case 'outvoted':
      return reason.isPreVote ? 'preVote' : 'winElection';
    default:
      return RULES[reason.type];
  }
}
