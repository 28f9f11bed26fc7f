/** The section of the Raft paper or of Ongaro's dissertation that states the rule behind each reason. */
import type { MessageType } from '../../engine/raft/index.ts';
import type { VoteCheck } from '../../sim/index.ts';
import type { MessageCheck, Reason } from './reasons.ts';
import type { Rule } from './subject.ts';

const paper = (section: string): Rule => ({ source: 'paper', section });
const thesis = (section: string): Rule => ({ source: 'thesis', section });

const ETCD: Rule = { source: 'etcd' };
const TERMS = paper('5.1');
const ELECTION = paper('5.2');
const REPLICATION = paper('5.3');
const UP_TO_DATE = paper('5.4.1');
const OLDER_TERMS = paper('5.4.2');
const CRASHES = paper('5.5');
const MEMBERSHIP = paper('6');
const SNAPSHOTS = paper('7');
const CLIENTS = paper('8');
const PERSISTENCE = thesis('3.8');
const TRANSFER = thesis('3.10');
const ROUTING = thesis('6.2');
const READS = thesis('6.4');
const PRE_VOTE = thesis('9.6');

const VOTE_RULES: Readonly<Record<VoteCheck['type'], Rule>> = {
  voteGranted: UP_TO_DATE,
  logBehind: UP_TO_DATE,
  alreadyVoted: ELECTION,
  leaderAlive: thesis('4.2.3'),
  staleTerm: TERMS,
};

const MESSAGE_RULES: Readonly<Partial<Record<MessageType, Rule>>> = {
  MsgApp: REPLICATION,
  MsgAppResp: REPLICATION,
  MsgHeartbeat: ELECTION,
  MsgHeartbeatResp: ROUTING,
  MsgVote: ELECTION,
  MsgVoteResp: ELECTION,
  MsgPreVote: PRE_VOTE,
  MsgPreVoteResp: PRE_VOTE,
  MsgSnap: SNAPSHOTS,
  MsgProp: ROUTING,
  MsgReadIndex: READS,
  MsgReadIndexResp: READS,
  MsgTransferLeader: TRANSFER,
  MsgTimeoutNow: TRANSFER,
};

const CHECK_RULES: Readonly<Partial<Record<MessageCheck['type'], Rule>>> = {
  staleTerm: TERMS,
  higherTerm: TERMS,
  readPostponed: CLIENTS,
  unknownSender: ETCD,
};

/** The reasons that are absent, such as a user's action, involve no rule. */
const RULES: Readonly<Partial<Record<Reason['type'], Rule>>> = {
  boot: PERSISTENCE,
  electionTimer: ELECTION,
  heartbeatTimer: ELECTION,
  tick: ETCD,
  quorumCheck: ROUTING,
  requestTimer: ETCD,
  deadline: ETCD,
  backoff: ETCD,
  peerSent: ETCD,
  peerReceived: ETCD,
  notice: ETCD,
  preCandidate: PRE_VOTE,
  candidateByTimeout: ELECTION,
  candidateByPreVote: PRE_VOTE,
  candidateByTransfer: TRANSFER,
  elected: ELECTION,
  campaignLost: ETCD,
  higherTerm: TERMS,
  follows: ELECTION,
  voteRecorded: ELECTION,
  quorumLost: ROUTING,
  leaderRemoved: MEMBERSHIP,
  startsAsFollower: ELECTION,
  overwritten: REPLICATION,
  fsync: PERSISTENCE,
  committed: REPLICATION,
  commitLearned: REPLICATION,
  applied: REPLICATION,
  snapshot: SNAPSHOTS,
  compacted: SNAPSHOTS,
  config: MEMBERSHIP,
  leaseExpired: ETCD,
  requestLost: ETCD,
  proposal: ROUTING,
  readIndex: READS,
  readConfirmed: READS,
  errorResponse: ETCD,
  watchEvent: ETCD,
  attemptFailed: ETCD,
  termFromDisk: PERSISTENCE,
  learner: thesis('4.2.1'),
  notVoter: MEMBERSHIP,
  noQuorum: paper('2'),
  reaches: paper('2'),
  behind: REPLICATION,
  needsSnapshot: SNAPSHOTS,
  alarm: ETCD,
  firstTimer: ELECTION,
  laterTerm: TERMS,
  compared: ETCD,
  timedOutLater: ELECTION,
  logBehind: UP_TO_DATE,
  stillLeader: TERMS,
  awaitsAcks: REPLICATION,
  olderTerm: OLDER_TERMS,
  committedWithLater: OLDER_TERMS,
  notOnLeader: REPLICATION,
  superseded: paper('5.4.3'),
  noLeaderForEntry: paper('5.4'),
  knowsNoLeader: ETCD,
  held: ETCD,
  forwarding: ROUTING,
  notResent: ETCD,
  awaitsCommitIndex: REPLICATION,
  awaitsApply: REPLICATION,
  confirmingRead: READS,
  readPostponed: CLIENTS,
  watching: ETCD,
  reconnecting: ETCD,
  mayStillCommit: CLIENTS,
  committedAnyway: CLIENTS,
};

export function ruleOf(reason: Reason): Rule | undefined {
  switch (reason.type) {
    case 'vote':
      return reason.isPreVote && reason.outcome === 'granted' ? PRE_VOTE : VOTE_RULES[reason.check.type];
    case 'sent':
      return reason.message.type === 'MsgHeartbeat' && reason.message.hasContext ? READS : MESSAGE_RULES[reason.message.type];
    case 'received':
      return (reason.check && CHECK_RULES[reason.check.type]) ?? MESSAGE_RULES[reason.message];
    case 'lost':
      return reason.how === 'stopped' || reason.how === 'absent' ? CRASHES : paper('2');
    case 'appended':
      return reason.origin === 'noOp' ? CLIENTS : reason.origin === 'boot' ? ETCD : REPLICATION;
    case 'response':
      return { apply: REPLICATION, readIndex: READS, local: ETCD }[reason.after];
    case 'campaigning':
    case 'outvoted':
      return reason.isPreVote ? PRE_VOTE : ELECTION;
    default:
      return RULES[reason.type];
  }
}
