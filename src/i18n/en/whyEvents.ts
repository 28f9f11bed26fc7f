/** The sentences for each kind of event: what happened, then why. Those of a member's decisions are in ruleUses.ts. */
import type { EventReason, ReasonOf } from '../../view/index.ts';
import { duration, entries, names, ROLE_NAMES, type Sentences, type SentenceTable } from './whyWording.ts';

type MessageType = ReasonOf<'received'>['message'];

const MESSAGE_NAMES: Readonly<Partial<Record<MessageType, string>>> = {
  MsgApp: 'AppendEntries',
  MsgAppResp: 'AppendEntries response',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat response',
  MsgVote: 'RequestVote',
  MsgVoteResp: 'vote response',
  MsgPreVote: 'PreVote request',
  MsgPreVoteResp: 'pre-vote response',
  MsgSnap: 'snapshot',
  MsgProp: 'forwarded proposal',
  MsgReadIndex: 'ReadIndex request',
  MsgReadIndexResp: 'ReadIndex response',
  MsgTransferLeader: 'transfer request',
  MsgTimeoutNow: 'TimeoutNow',
};

export function messageName(type: MessageType | undefined): string {
  return type === undefined ? 'message' : (MESSAGE_NAMES[type] ?? type);
}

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

  decided: ({ member, use }, w) => [w.decision(member, use)],

  electionTimer: ({ member }, { name }) => [`${name(member)}’s election timer expired.`],
  heartbeatTimer: ({ member }, { name }) => [
    `${name(member)}’s heartbeat timer fired.`,
    'A leader sends heartbeats periodically, so that no follower starts an election.',
  ],
  tick: ({ member }, { name }) => [`A periodic task ran on ${name(member)}.`],
  requestTimer: ({ member, waited }, { name }) => [`${name(member)} gave up on the request after ${duration(waited)}.`],
  deadline: ({ waited }) => [`The client had no response after ${duration(waited)} and gave up.`],
  workloadRequest: ({ text }) => [`The background workload sent “${text}”.`],
  backoff: () => ['The client’s wait between two attempts ended.'],

  sent: ({ from, to, message, use }, w) => [
    `${w.name(from)} sent its ${messageName(message)} to ${w.name(to)}.`,
    w.decision(from, use),
  ],
  received: ({ from, to, message, use }, w) => [
    `${w.name(to)} received ${w.name(from)}’s ${messageName(message)}.`,
    w.decision(to, use),
  ],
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

  roleChanged: ({ member, term, role }, { name }) => [`${name(member)} became a ${ROLE_NAMES[role]} in term ${term}.`],
  follows: ({ member, term, leader }, { name }) => [
    `${name(member)} recognized ${name(leader)} as the leader of term ${term}.`,
    `It received entries or a heartbeat from ${name(leader)}, which only a leader sends.`,
  ],
  voteRecorded: ({ member, term, candidate }, { name }) => [
    `${name(member)} recorded its vote for ${name(candidate)} in term ${term}.`,
  ],
  leaderRemoved: ({ member, term }, { name }) => [
    `${name(member)} stepped down as the leader of term ${term}.`,
    'It applied a configuration in which it is not a voter.',
  ],
  startsAsFollower: ({ member, term }, { name }) => [
    `${name(member)} started as a follower in term ${term}.`,
    'Every member starts as a follower, whatever its role was before.',
  ],

  appended: ({ member, term, index, last, isAtBoot }, { name }) => [
    `${name(member)} appended ${entries(index, last)} of term ${term}.`,
    isAtBoot ? 'A member begins with the log that it finds on its disk, or with the initial configuration.' : '',
  ],
  fsync: ({ member }, { name }) => [`${name(member)} completed an fsync.`],
  commitRaised: ({ member, index }, { name }) => [`${name(member)}’s commit index became ${index}.`],
  applied: ({ member, index }, { name }) => [`${name(member)}’s store reached index ${index}.`],
  snapshot: ({ member, index }, { name }) => [
    `${name(member)} saved a snapshot at index ${index}.`,
    'A snapshot lets it discard the log up to there.',
  ],
  compacted: ({ member, index }, { name }) => [
    `${name(member)} compacted its log up to index ${index}.`,
    'A snapshot covers those entries.',
  ],
  config: ({ member, voters, isJoint }, w) => [
    `${w.name(member)} switched to ${isJoint ? 'a joint configuration with the new' : 'a configuration with the'} voters ${names(voters, w)}.`,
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
  proposal: ({ member, isInternal, use }, w) => [
    `${w.name(member)} proposed ${isInternal ? 'a write of its own' : 'the write'}.`,
    w.decision(member, use),
  ],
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
  watchRefused: ({ member, text }, { name }) =>
    text.endsWith('range is empty')
      ? [
          `${name(member)} refused the watch: two arguments are a range, and this one is empty.`,
          'A range runs from its first key up to the second, so the second must sort after the first.',
        ]
      : [`${name(member)} cancelled the watch with the error “${text}”.`],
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
