/** The sentences for each kind of event: what happened, then why. */
import { unreachable } from '../../base/index.ts';
import type { EventReason, ReasonOf } from '../../view/index.ts';
import { messageName, received, sent } from './whyMessageSentences.ts';
import {
  counted,
  duration,
  entries,
  names,
  position,
  quorum,
  ROLE_NAMES,
  type Sentences,
  type SentenceTable,
  voteNoun,
  type Wording,
} from './whyWording.ts';

const ERROR_CAUSES: Readonly<Partial<Record<ReasonOf<'errorResponse'>['code'], string>>> = {
  noLeader: 'The request requires a leader, and it knew none.',
  leaderChanged: 'The leader changed before the read index was confirmed.',
  proposalDropped: 'A leader accepts no proposals while it transfers leadership, or after its own removal.',
  learnerNotSupported: 'A learner serves only serializable reads and status requests.',
  unhealthyCluster: 'Too few members had been connected for long enough to change the membership safely.',
  noSpace: 'The store is over its quota.',
  compacted: 'The store no longer keeps that revision.',
  leaseNotFound: 'The lease has expired, was revoked or never existed.',
  connectionLost: 'The connection was closed before a response arrived.',
};

const NOTICES = {
  unreachable: 'is unreachable',
  snapshotLost: 'did not confirm its snapshot',
  connected: 'is connected',
  disconnected: 'is disconnected',
};

const OUTCOMES = { ok: 'succeeded', error: 'failed', timeout: 'timed out', canceled: 'was canceled' };

export const whyEvents: SentenceTable<EventReason> = {
  start: () => ['The cluster started.'],
  action: ({ action }, w) => [action.is === 'call' ? `A client ran “${action.text}”.` : `User action: ${w.action(action)}.`],
  cancelAction: () => ['The client canceled its request.'],
  boot: ({ member, term, lastIndex, isRestart }, { name }) =>
    isRestart
      ? [`${name(member)} restarted.`, `It read term ${term} and the log up to index ${lastIndex} from its disk.`]
      : [`${name(member)} started.`],
  stop({ member, how }, { name }) {
    const who = name(member);
    const failed = `${who} exited with status 1, because its data directory is empty`;
    const sentences = {
      crash: [`${who} crashed.`, 'It keeps only what was synced to its disk.'],
      removed: [`${who} exited, because it was removed from the cluster.`],
      threw: [`${who} threw an error and stopped.`],
      shutdown: [`${who} exited after SIGTERM.`],
      panic: [
        `${who} panicked.`,
        'Its log broke an assumption of Raft. That takes a wipe, a forced new cluster or an unsafe switch.',
      ],
      alreadyBootstrapped: [`${failed} and a peer reports that it has run before.`],
      noPeers: [`${failed} and no peer responded with the member list.`],
      notListed: [`${failed} and it is not in the member list.`],
    } as const;
    return sentences[how];
  },

  electionTimer({ member, timeout, isForced, leader, silence }, { name }) {
    if (isForced) return [`${name(member)}’s election timer expired early, triggered by the user.`];
    const why = leader === 0 ? 'It knew no leader.' : `It had not heard from leader ${name(leader)} for ${duration(silence)}.`;
    return [`${name(member)}’s election timer of ${duration(timeout)} expired.`, why];
  },
  heartbeatTimer: ({ member }, { name }) => [
    `${name(member)}’s heartbeat timer fired.`,
    'A leader sends heartbeats periodically, so that no follower starts an election.',
  ],
  tick: ({ member }, { name }) => [`A periodic task ran on ${name(member)}.`],
  quorumCheck: ({ member, interval, active }, w) => [
    `${w.name(member)}’s CheckQuorum timer fired.`,
    `In the last ${duration(interval)} it counted ${counted(active, 'active voter', w)}, and ${quorum(active)}.`,
  ],
  requestTimer: ({ member, waited }, { name }) => [`${name(member)} gave up on the request after ${duration(waited)}.`],
  deadline: ({ waited }) => [`The client had no response after ${duration(waited)} and gave up.`],
  workloadRequest: ({ text }) => [`The background workload sent “${text}”.`],
  backoff: () => ['The client’s wait between two attempts ended.'],

  sent,
  received,
  peerSent: ({ from, to }, { name }) => [`${name(from)} sent ${name(to)} a message outside Raft.`],
  peerReceived: ({ from, to }, { name }) => [`${name(to)} received a message outside Raft from ${name(from)}.`],
  lost({ from, to, message, how, since }, { name, clock }) {
    const why = {
      cut: `The link from ${name(from)} to ${name(to)} had been cut since ${clock(since)}.`,
      cutInFlight: `The link was cut at ${clock(since)}, while it was in flight.`,
      stopped: `The process that it was sent to had stopped at ${clock(since)}.`,
      absent: 'That member was not running at this address.',
      dropped: `The fault injected at ${clock(since)} dropped it. Its sender is not told.`,
      lostAtRandom: `The link has been losing messages at random since ${clock(since)}.`,
      overflowed: `The link, which has held messages since ${clock(since)}, had no room for more.`,
    };
    return [`${name(from)}’s ${messageName(message)} to ${name(to)} was lost.`, why[how]];
  },
  messageFault({ from, to, message, effect, since }, { name, clock }) {
    const what = `${name(from)}’s ${messageName(message)} to ${name(to)}`;
    const sentences = {
      held: `The fault injected at ${clock(since)} held back ${what}.`,
      released: `${what} had been held, and was released.`,
      delayed: `The fault injected at ${clock(since)} delayed ${what}, so later messages can overtake it.`,
      reordered: `${what} was delayed at random: the link has been reordering messages since ${clock(since)}.`,
      duplicated: `This is a duplicate of ${what}, made by the fault injected at ${clock(since)}.`,
    };
    return [sentences[effect]];
  },
  notice: ({ member, peer, notice }, { name }) => [`${name(member)} noticed that ${name(peer)} ${NOTICES[notice]}.`],

  preCandidate: ({ member, term, timeout }, { name }) => [
    `${name(member)} became a pre-candidate when ${timer(timeout)}.`,
    `It stays in term ${term} until a quorum says that it would vote for it.`,
  ],
  candidateByTimeout: ({ member, term, timeout }, { name }) => [
    `${name(member)} became a candidate when ${timer(timeout)}.`,
    `It raised its term to ${term} and voted for itself.`,
  ],
  candidateByPreVote: ({ member, term, granted }, w) => [
    `${w.name(member)} raised its term to ${term} and became a candidate.`,
    `It had ${counted(granted, 'pre-vote', w)}, and ${quorum(granted)}.`,
  ],
  candidateByTransfer: ({ member, term, from }, { name }) => [
    `${name(from)} transferred leadership to ${name(member)}.`,
    `${name(member)} started the election for term ${term} without waiting for its timer, and without PreVote.`,
  ],
  elected: ({ member, term, granted }, w) => [
    `${w.name(member)} won the election for term ${term}.`,
    `It had ${counted(granted, 'vote', w)}, and ${quorum(granted)}.`,
  ],
  campaignLost: ({ member, isPreVote, rejected }, w) => [
    `${w.name(member)} lost its ${isPreVote ? 'PreVote round' : 'election'} and became a follower again.`,
    `After ${counted(rejected, 'rejection', w)} it could no longer win: ${quorum(rejected)}.`,
  ],
  higherTerm: ({ member, term, previous, was, from, message }, { name }) => [
    was === 'StateFollower'
      ? `${name(member)} moved from term ${previous} to term ${term}.`
      : `${name(member)}, ${was === 'StateLeader' ? 'the leader of' : `a ${ROLE_NAMES[was]} in`} term ${previous}, became a follower in term ${term}.`,
    `The ${messageName(message)} from ${name(from)} carried that term, and a member adopts any higher term.`,
  ],
  follows: ({ member, term, leader, was }, { name }) => [
    was === 'StateFollower'
      ? `${name(member)} recognized ${name(leader)} as the leader of term ${term}.`
      : `${name(member)} ended its campaign and followed ${name(leader)} in term ${term}.`,
    `It received entries or a heartbeat from ${name(leader)}, which only a term’s leader sends.`,
  ],
  voteRecorded: ({ member, term, candidate }, { name }) => [
    `${name(member)} recorded its vote for ${name(candidate)} in term ${term}.`,
    'A member votes at most once in a term.',
  ],
  quorumLost: ({ member, term, interval, active }, w) => [
    `${w.name(member)} stepped down as the leader of term ${term}.`,
    `In the last ${duration(interval)} CheckQuorum counted ${counted(active, 'active voter', w)}, but ${quorum(active)}.`,
  ],
  leaderRemoved: ({ member, term }, { name }) => [
    `${name(member)} stepped down as the leader of term ${term}.`,
    'It applied a configuration in which it is not a voter.',
  ],
  startsAsFollower: ({ member, term }, { name }) => [
    `${name(member)} started as a follower in term ${term}.`,
    'Every member starts as a follower, whatever its role was before.',
  ],
  vote: (reason, w) => {
    const { member, candidate, term, isPreVote, outcome } = reason;
    const [voter, other, noun] = [w.name(member), w.name(candidate), voteNoun(isPreVote)];
    const what = outcome === 'granted' ? `${voter} granted ${other} its ${noun}` : `${voter} ${outcome} ${other}’s ${noun} request`;
    return [`${what} for term ${term}.`, voteCheck(reason, w)];
  },

  appended({ member, term, index, last, origin }, { name }) {
    const why = {
      proposal: 'The leader appends every proposal to its own log first.',
      noOp: 'A new leader appends an empty entry, whose commit also commits all earlier ones.',
      leader: 'A follower appends the leader’s entries once the entry before them matches.',
      boot: 'A member begins with the log that it finds on its disk, or with the initial configuration.',
    };
    return [`${name(member)} appended ${entries(index, last)} of term ${term}.`, why[origin]];
  },
  overwritten: ({ member, index, last, term, leader, by }, { name }) => [
    `${name(member)} removed its uncommitted ${entries(index, last)}.`,
    by.index === index
      ? `At index ${index} it had term ${term} and leader ${name(leader)} had term ${by.term}; a follower deletes a conflicting entry and all that follow it.`
      : `Leader ${name(leader)}’s snapshot at ${position(by)} replaced its log.`,
  ],
  fsync: ({ member, took, last, hasBallot }, { name }) => [
    `${name(member)} persisted ${last > 0 ? `its log up to index ${last}` : hasBallot ? 'its term and vote' : 'its state'}.`,
    `The fsync took ${duration(took)}; until then, a crash would have lost it.`,
  ],
  committed: ({ member, index, term, stored }, w) => [
    `${w.name(member)} committed entry ${index}.`,
    `The entry is of its own term, ${term}, and on the disks of ${counted(stored, 'voter', w)}; ${quorum(stored)}.`,
  ],
  commitLearned: ({ member, index, from }, { name }) =>
    from === 0
      ? [`${name(member)} started with commit index ${index}.`]
      : [
          `${name(member)} raised its commit index to ${index}.`,
          `A follower learns the commit index from the messages of its leader, ${name(from)}.`,
        ],
  applied: ({ member, index, revision }, { name }) => [
    `${name(member)} applied entry ${index}${revision > 0 ? `, which created revision ${revision}` : ''}.`,
    'Every member applies committed entries in log order.',
  ],
  snapshot: ({ member, index, isFromLeader }, { name }) =>
    isFromLeader
      ? [`${name(member)} installed the leader’s snapshot at index ${index}.`, 'The snapshot replaces its log and its store.']
      : [`${name(member)} saved a snapshot at index ${index}.`, 'A snapshot lets it discard the log up to there.'],
  compacted: ({ member, index }, { name }) => [
    `${name(member)} compacted its log up to index ${index}.`,
    'A snapshot covers those entries.',
  ],
  config: ({ member, voters, isJoint }, w) => [
    `${w.name(member)} switched to ${isJoint ? 'a joint configuration with the new' : 'a configuration with the'} voters ${names(voters, w)}.`,
    'In etcd, a configuration takes effect when its entry is applied.',
  ],
  leaseExpired({ member, lease, ttl, startedAt, expiredAt, isExtended, keys }, { name, clock }) {
    const since = isExtended
      ? `${name(member)} took over as leader at ${clock(startedAt)} and restarted the TTL, plus an election timeout`
      : `it was granted or last renewed at ${clock(startedAt)}`;
    const deleted = keys === 0 ? '' : `, which deletes its ${keys === 1 ? 'key' : `${keys} keys`}`;
    return [
      `Lease ${lease}, with a TTL of ${ttl}\u00a0s, ran out at ${clock(expiredAt)}: ${since}.`,
      `Leader ${name(member)} noticed this at its next scan and proposed to revoke it${deleted}.`,
    ];
  },

  request: ({ member, text, attempt }, { name }) => [
    `The client sent “${text}” to ${name(member)}${attempt > 1 ? ` (attempt ${attempt})` : ''}.`,
  ],
  requestLost: ({ member }, { name }) => [`The request did not reach ${name(member)}, whose process was not running.`],
  arrival: ({ member }, { name }) => [`The request arrived at ${name(member)}.`],
  cancelArrived: ({ member }, { name }) => [`${name(member)} learned that the client had canceled the request.`],
  proposal({ member, leader, isDropped, isInternal }, { name }) {
    const what = `${name(member)} proposed ${isInternal ? 'a write of its own' : 'the write'}`;
    if (isDropped) return [`${what}, but Raft dropped it.`];
    return [
      `${what}.`,
      leader === member
        ? 'As the leader, it appends it to its log.'
        : `It is not the leader, so it forwards it to ${name(leader)}.`,
    ];
  },
  readIndex: ({ member, isRetry }, { name }) => [
    `${name(member)} requested a read index${isRetry ? ' again' : ''}.`,
    'A linearizable read must see every entry that was committed before it began.',
  ],
  readConfirmed: ({ member, index }, { name }) => [
    `${name(member)} got read index ${index}.`,
    'The leader has confirmed that it still leads.',
  ],
  response({ member, after, index }, { name }): Sentences {
    if (after === 'local') return [`${name(member)} responded.`];
    return after === 'apply'
      ? [`${name(member)} responded after it had applied entry ${index}.`]
      : [
          `${name(member)} served the read.`,
          `The leader had confirmed read index ${index}, and ${name(member)} had applied that entry.`,
        ];
  },
  errorResponse: ({ member, code, text }, { name }) => [
    `${name(member)} responded with the error “${text}”.`,
    ERROR_CAUSES[code] ?? '',
  ],
  watchEvent: ({ member, key, isDelete, revision, index }, { name }) => [
    `${name(member)} sent the watcher a ${isDelete ? 'DELETE' : 'PUT'} event for ${key} at revision ${revision}.`,
    index > 0
      ? `It had just applied entry ${index}, which changed a key in the watched range.`
      : 'The watcher was behind the store, so it was sent the changes that it had not seen yet.',
  ],
  delivery: ({ member }, { name }) => [`The client received a stream message from ${name(member)}.`],
  attemptFailed: ({ member, code, text }, { name }) => [
    `The client’s attempt${member === 0 ? '' : ` at ${name(member)}`} failed with “${text}”.`,
    ERROR_CAUSES[code] ?? '',
  ],
  callEnded: ({ outcome }) => [`The request ${OUTCOMES[outcome]}.`],
};

function timer(timeout: number): string {
  return timeout === 0 ? 'the user triggered its election timeout' : `its election timer of ${duration(timeout)} expired`;
}

function voteCheck({ member, candidate, isPreVote, outcome, check, votedAt }: ReasonOf<'vote'>, { name, clock }: Wording): string {
  const other = name(candidate);
  switch (check.type) {
    case 'voteGranted': {
      const voteClause = isPreVote ? '' : 'It had not voted for another candidate, and ';
      const { candidateLast: theirs, ownLast: own } = check;
      const logEnds =
        theirs.term === own.term && theirs.index === own.index
          ? `both end at ${position(own)}`
          : `it ends at ${position(theirs)}, and ${name(member)}’s at ${position(own)}`;
      return `${voteClause}${other}’s log is at least as up to date as its own: ${logEnds}.`;
    }
    case 'logBehind': {
      const comparison =
        check.ownLast.term === check.candidateLast.term
          ? 'with equal last terms, the longer log wins'
          : 'the later last term wins, whatever the lengths';
      return `Its log ends at ${position(check.ownLast)}, and ${other}’s at ${position(check.candidateLast)}; ${comparison}.`;
    }
    case 'alreadyVoted':
      return `It has one vote in term ${check.term}, and had given it to ${check.vote === member ? 'itself' : name(check.vote)}${votedAt === undefined ? '' : ` at ${clock(votedAt)}`}.`;
    case 'leaderAlive':
      if (check.lead === member) return 'It was the leader itself.';
      if (outcome === 'ignored' && check.heardAgo > check.minTimeout)
        return `It had heard from leader ${name(check.lead)} ${duration(check.heardAgo)} earlier, but had counted too few ticks for the minimum election timeout of ${duration(check.minTimeout)}. A member does not tick while it is blocked in fsync or paused.`;
      return outcome === 'ignored'
        ? `It had heard from leader ${name(check.lead)} ${duration(check.heardAgo)} earlier, and ignores candidates for the minimum election timeout of ${duration(check.minTimeout)} after that.`
        : `It already knew ${name(check.lead)} as the leader of that term.`;
    case 'staleTerm':
      return `It was already in term ${check.currentTerm}.`;
    default:
      return unreachable(check);
  }
}
