/**
 * The short and the full sentence for each use of a rule. They report what the member did, which an unsafe switch may have changed.
 */
import type { IndexRange, RuleUseOf } from '../../view/index.ts';
import { list, plural } from './lists.ts';
import {
  formatMatchIndexes,
  formatRange,
  groupByEntries,
  isOlder,
  type NameOf,
  type RuleUseTexts,
  type UseNames,
  type UseSentences,
} from './ruleUseParts.ts';
import { duration, position, ROLE_NAMES, voteNoun } from './whyWording.ts';

type VoteCount = Pick<RuleUseOf<'winElection'>, 'tally' | 'config'>;
type TermCheck = Omit<RuleUseOf<'voteTerm'>, 'rule'>;

const DROPPED = {
  noLeader: 'it knew no leader',
  removed: 'it had been removed from the cluster',
  tooLarge: 'too much of its log was uncommitted',
};

export const entries = (range: IndexRange) => `${range.first === range.last ? 'entry' : 'entries'} ${formatRange(range)}`;
const members = (all: readonly number[], name: NameOf) => list(all.map(name)) || 'no member';
/** The request may be for a vote or for a pre-vote. */
export const rejected = (candidate: number, { self, name }: UseNames) => `${self} rejected ${name(candidate)}’s request`;
const it = ({ isPlural }: UseNames) => (isPlural ? 'they' : 'it');
export const its = ({ isPlural }: UseNames) => (isPlural ? 'their' : 'its');
const logEnds = ({ isPlural }: UseNames) => (isPlural ? 'their logs end' : 'its log ends');
/** A noun of which each member has one: "its disk", "their disks". */
export const own = (names: UseNames, noun: string) => `${its(names)} ${noun}${names.isPlural ? 's' : ''}`;
const older = ({ term, currentTerm }: TermCheck, names: UseNames) =>
  `term ${term} is below ${its(names)} currentTerm ${currentTerm}`;

function quorum({ voters, votersOutgoing, quorum: needed, quorumOutgoing }: VoteCount['config']): string {
  if (votersOutgoing.length === 0) return `a quorum is ${needed} of ${voters.length}`;
  return `a quorum is ${needed} of ${voters.length} new and ${quorumOutgoing} of ${votersOutgoing.length} old voters`;
}

export function count({ tally, config }: VoteCount, isPreVote: boolean, name: NameOf): string {
  const counted = (all: readonly number[], noun: string) =>
    `${plural(all.length, noun)}${all.length > 0 ? ` (${members(all, name)})` : ''}`;
  const rejections = tally.rejected.length === 0 ? '' : ` and ${counted(tally.rejected, 'rejection')}`;
  return `it had received ${counted(tally.granted, voteNoun(isPreVote))}${rejections}, and ${quorum(config)}`;
}

/** @param refusal what the member did if the term is older */
function termCheck(use: TermCheck, names: UseNames, refusal: string): UseSentences {
  const { self, name } = names;
  if (use.term < use.currentTerm && use.outcome === 'passed')
    return ['handled an older term', `${self} handled ${name(use.from)}’s request anyway: ${older(use, names)}.`];
  if (use.term < use.currentTerm) return ['no: term too old', `${self} ${refusal}: ${older(use, names)}.`];
  return ['term is current', `${name(use.from)}’s term ${use.term} is not below ${self}’s currentTerm ${use.currentTerm}.`];
}

function timeout(use: Omit<RuleUseOf<'followerTimeout'>, 'rule'>, { self, name }: UseNames): UseSentences {
  if (use.isForced) return ['timed out', `The user triggered ${self}’s election timeout in term ${use.term}.`];
  const why =
    use.leader === 0 ? 'it knew no leader' : `it had not heard from leader ${name(use.leader)} for ${duration(use.silence)}`;
  return ['timed out', `${self}’s election timer of ${duration(use.timeout)} expired in term ${use.term}: ${why}.`];
}

export const ruleUses: RuleUseTexts = {
  persist: ({ ballot, entries: saved, snapshot }, names) => {
    const { self, name } = names;
    const parts = [
      ...(ballot ? [`currentTerm ${ballot.term}`, `votedFor ${ballot.vote === 0 ? 'none' : name(ballot.vote)}`] : []),
      ...(snapshot > 0 ? [`the snapshot at index ${snapshot}`] : []),
      ...(saved ? [entries(saved)] : []),
    ];
    return ['saved to disk', `${self} saved ${list(parts)} to ${own(names, 'disk')} (fsync).`];
  },
  voteTerm: (use, names) => termCheck(use, names, `did not grant ${names.name(use.from)}’s request`),
  voteOnce: ({ term, votedFor, candidate, outcome, isKept }, names) => {
    const { member, self, name } = names;
    if (outcome === 'passed')
      return votedFor === 0
        ? ['no vote recorded', `${self} had no vote recorded in term ${term}.`]
        : ['same candidate', `${self} had a vote for the same candidate, ${name(candidate)}, recorded in term ${term}.`];
    const choice = votedFor === member ? 'itself' : name(votedFor);
    if (isKept)
      return [
        'no: kept an old vote',
        `${rejected(candidate, names)}: ${its(names)} votedFor was still ${choice}, from an earlier term.`,
      ];
    return [
      'no: already voted',
      `${rejected(candidate, names)}: a member has one vote, and ${its(names)} votedFor in term ${term} was already ${choice}.`,
    ];
  },
  voteUpToDate: (use, names) => {
    const { candidateLast: theirs, ownLast } = use;
    const other = names.name(use.candidate);
    const rule = theirs.term === ownLast.term ? 'with equal last terms, the longer log wins' : 'the later last term wins';
    const decisive = use.isGranted === isOlder(use) ? `Figure 2 says that ${rule}` : rule;
    const compared =
      theirs.term === ownLast.term && theirs.index === ownLast.index
        ? `${names.isPlural ? 'all these' : 'both'} logs end at ${position(ownLast)}`
        : `${other}’s log ends at ${position(theirs)} and ${its(names)} own at ${position(ownLast)}; ${decisive}`;
    if (!use.isGranted && !isOlder(use))
      return ['no, although up to date', `${rejected(use.candidate, names)} anyway: ${compared}.`];
    if (!use.isGranted) return ['no: log too old', `${rejected(use.candidate, names)}: ${compared}.`];
    const granted = `${names.self} granted ${other} ${own(names, voteNoun(use.isPreVote))}`;
    return isOlder(use)
      ? ['yes, despite an old log', `${granted} anyway: ${compared}.`]
      : ['yes: log up to date', `${granted}: ${compared}.`];
  },
  appendTerm: (use, names) =>
    termCheck(
      use,
      names,
      use.isAnswered
        ? `rejected ${names.name(use.from)}’s request`
        : `ignored ${names.name(use.from)}’s request, as etcd does here (Figure 2’s reply would depose ${names.name(use.from)})`,
    ),
  appendPrev: ({ prev, ownTerm, lastIndex, isAccepted }, names) => {
    const did = `${names.self} ${isAccepted ? 'accepted' : 'rejected'} the AppendEntries`;
    if (ownTerm === undefined)
      return ['no: log too short', `${did}: ${logEnds(names)} at index ${lastIndex}, before prevLogIndex ${prev.index}.`];
    if (prev.index === 0) return ['logs match', `${did}: prevLogIndex is 0, which every log matches.`];
    const entry = `${its(names)} entry ${prev.index} has term ${ownTerm}`;
    if (ownTerm === prev.term) return ['logs match', `${did}: ${entry}, as prevLogTerm requires.`];
    const mismatch = `${entry}, but prevLogTerm is ${prev.term}`;
    return isAccepted ? ['yes, although logs differ', `${did} anyway: ${mismatch}.`] : ['no: logs differ', `${did}: ${mismatch}.`];
  },
  appendConflict: ({ conflict, removed }, names) => {
    const { self } = names;
    const why = conflict
      ? `at index ${conflict.index} ${it(names)} had term ${conflict.ownTerm}, which conflicts with the leader’s term ${conflict.term} there`
      : 'no entry conflicts with the leader’s';
    if (removed === undefined) return ['nothing deleted', `${self} deleted nothing: ${why}.`];
    return [`deleted ${formatRange(removed)}`, `${self} deleted ${entries(removed)}${conflict ? '' : ' anyway'}: ${why}.`];
  },
  appendNew: ({ sent, appended, lastIndex }, names) => [
    appended ? `appended ${formatRange(appended)}` : 'nothing new',
    `${names.self} ${appended ? `appended the leader’s ${entries(appended)}` : `already had ${entries(sent)}`}; ${logEnds(names)} at index ${lastIndex}.`,
  ],
  appendCommit: ({ leaderCommit, lastNew, before, after }, names) => [
    after > before ? `committed ${after}` : `commit stays ${before}`,
    `${names.self} ${after > before ? `raised ${its(names)} commitIndex from ${before} to ${after}` : `kept ${its(names)} commitIndex at ${before}`}: leaderCommit is ${leaderCommit}${lastNew === undefined ? '' : `, and the last new index is ${lastNew}`}.`,
  ],
  snapshotSend: ({ to, firstIndex }, { self, name }) => [
    'sent a snapshot',
    `${self} had compacted the entries that ${name(to)} needs next, so it sent a snapshot: its log starts at index ${firstIndex}.`,
  ],
  snapshotTerm: (use, names) => termCheck(use, names, `ignored ${names.name(use.from)}’s snapshot`),
  snapshotRetain: ({ snapshot, commit, reason }, { self }) => {
    if (reason === undefined)
      return ['log lacks the snapshot', `${self}’s log lacked the snapshot’s last entry, ${position(snapshot)}.`];
    const why = reason === 'committed' ? `its commitIndex is already ${commit}` : 'it already has that entry';
    return ['kept its log', `${self} kept its log: the snapshot ends at ${position(snapshot)}, and ${why}.`];
  },
  snapshotReplace: ({ snapshot, lastIndex }, { self }) => [
    'installed the snapshot',
    `${self} replaced its store and its log, which ended at index ${lastIndex}, with the leader’s snapshot up to ${position(snapshot)}.`,
  ],
  apply: ({ index, commit }, { self }) => [
    `applied ${index}`,
    `${self} applied its log up to entry ${index}: its commitIndex is ${commit}.`,
  ],
  higherTerm: ({ from, term, currentTerm, role, staysLeader, keptVote }, { self, name, isPlural }) => {
    const a = (noun: string) => (isPlural ? `${noun}s` : `a ${noun}`);
    const why = `${name(from)}’s message carried that higher term${keptVote ? `; votedFor stayed ${name(keptVote)}` : ''}`;
    if (staysLeader)
      return [`still leads: term ${term}`, `${self} moved from term ${currentTerm} to term ${term} without stepping down: ${why}.`];
    if (role === 'StateFollower')
      return [`moved to term ${term}`, `${self} moved from term ${currentTerm} to term ${term}: ${why}.`];
    return [
      `stepped down: term ${term}`,
      `${self}, ${a(ROLE_NAMES[role])} in term ${currentTerm}, became ${a('follower')} in term ${term}: ${why}.`,
    ];
  },
  followerTimeout: timeout,
  startElection: ({ term, last }, { self }) => [
    `candidate in term ${term}`,
    `${self} became a candidate in term ${term} and voted for itself, with lastLogIndex ${last.index} and lastLogTerm ${last.term}.`,
  ],
  winElection: (use, { self, name }) => [
    use.isWon ? 'elected' : 'no majority',
    `${self} ${use.isWon ? 'won' : 'had not won'} the election for term ${use.term}: ${count(use, false, name)}${use.olderTerm ? `; the latest vote was of the older term ${use.olderTerm}` : ''}.`,
  ],
  leaderFound: ({ leader, term }, { self, name }) => [
    `follows ${name(leader)}`,
    `${self} ended its campaign and became a follower: it heard from ${name(leader)}, the leader of term ${term}.`,
  ],
  candidateTimeout: timeout,
  heartbeat: ({ term, to }, { self, name }) => [
    'sent heartbeats',
    `${self} sent heartbeats of term ${term} to ${members(to, name)}, to reset their election timers.`,
  ],
  clientCommand: ({ entries: appended, term }, { self }) => [
    `appended ${formatRange(appended)}`,
    `${self}, the leader of term ${term}, appended the proposal as ${entries(appended)}.`,
  ],
  replicate: (use, { self, name }) => [
    'sent entries',
    `${self} sent its log from nextIndex on: ${groupByEntries(use)
      .map((each) => `${entries(each.entries)} to ${members(each.to, name)}`)
      .join('; ')}.`,
  ],
  appendSucceeded: ({ follower, acknowledged, before, matchIndex, nextIndex }, { self, name }) => {
    const update =
      matchIndex > before
        ? `raised ${name(follower)}’s matchIndex from ${before} to`
        : `confirmed ${name(follower)}’s matchIndex of`;
    const matchNote = matchIndex > acknowledged ? `, although the response acknowledged only index ${acknowledged}` : '';
    const nextNote = nextIndex > matchIndex + 1 ? ' (etcd advances it when it sends)' : '';
    return [
      matchIndex > acknowledged ? `matchIndex ${matchIndex}` : `${name(follower)} has ${matchIndex}`,
      `${self} ${update} ${matchIndex}${matchNote}; nextIndex is ${nextIndex}${nextNote}.`,
    ];
  },
  appendFailed: ({ follower, rejectedIndex, nextIndex }, { self, name }) => [
    `retry from ${nextIndex}`,
    `${self} lowered ${name(follower)}’s nextIndex to ${nextIndex}: their logs do not match at prevLogIndex ${rejectedIndex}.`,
  ],
  leaderCommit: (use, { self, name }) => {
    const { config, quorumAt, currentTerm, before, after } = use;
    const numbers = `(matchIndex ${formatMatchIndexes(use, name)}; ${quorum(config)})`;
    const kept = `${self} kept its commitIndex at ${before}`;
    if (quorumAt.index <= before)
      return [`commit stays ${before}`, `${kept}: no later entry is known to be on a quorum ${numbers}.`];
    const isOwn = quorumAt.term === currentTerm;
    const term = isOwn ? 'and is of' : `but is of term ${quorumAt.term}, not of`;
    const why = `entry ${quorumAt.index} is on a quorum ${numbers}, ${term} currentTerm ${currentTerm}`;
    if (after === before && isOwn) return [`commit stays ${before}`, `${kept} anyway: ${why}.`];
    if (after === before) return ['not committed: older term', `${kept}: ${why}.`];
    return [`committed ${after}`, `${self} committed up to entry ${after}${isOwn ? '' : ' anyway'}: ${why}.`];
  },

  persistedCommit: ({ commit }, { self }) => [
    `restored commit ${commit}`,
    `${self} restarted with commitIndex ${commit} from its disk.`,
  ],
  ignoredOldVote: ({ from, term }, { self, name }) => [
    'ignored: term too old',
    `${self} sent no response to ${name(from)}’s RequestVote of the older term ${term}.`,
  ],
  leaderKnown: ({ leader, candidate }, names) => [
    'no: has a leader',
    `${rejected(candidate, names)}: ${it(names)} already knew ${names.name(leader)} as the leader of that term.`,
  ],
  belowCommit: ({ prevIndex, commit }, { self }) => [
    'already committed',
    `${self} appended nothing and acknowledged its commitIndex ${commit}: prevLogIndex ${prevIndex} is below it.`,
  ],
  wholeSnapshot: ({ snapshot }, { self }) => [
    'received a snapshot',
    `${self} received the snapshot up to ${position(snapshot)} as one message.`,
  ],
  configAtApply: (use, { self, name }) => {
    if (use.step === 'applied')
      return [
        'new configuration',
        `${self} applied entry ${use.index}, so its configuration took effect: the voters are ${members(use.config.voters, name)}, and ${quorum(use.config)}.`,
      ];
    if (use.step === 'unknownSender')
      return ['ignored: unknown sender', `${self} ignored the message: ${name(use.sender)} is not in its configuration.`];
    if (use.step === 'notMember')
      return ['ignored: not a member', `${self} ignored the snapshot: it is not in the snapshot’s configuration.`];
    return [
      'cannot campaign',
      `${self} did not campaign: it is no voter, or must first apply a snapshot or a configuration change.`,
    ];
  },
  staleMessage: (use, names) => {
    const { self, name } = names;
    if (use.step === 'olderTerm')
      return ['ignored: term too old', `${self} ignored ${name(use.from)}’s message: ${older(use, names)}.`];
    if (use.step === 'wrongRole')
      return [`ignored by a ${ROLE_NAMES[use.role]}`, `${self} ignored the message: a ${ROLE_NAMES[use.role]} has no use for it.`];
    return [
      'ignored: outdated',
      `${self} learned nothing from ${name(use.follower)}’s response about index ${use.index}: its matchIndex is ${use.matchIndex}.`,
    ];
  },
  preVote: (use, { self, name }) => {
    if (use.step === 'started')
      return [
        'asked for pre-votes',
        `${self} became a pre-candidate: it stays in term ${use.term - 1} until a quorum would vote for it in term ${use.term}.`,
      ];
    if (use.step === 'counted')
      return [
        use.isWon ? 'won the pre-vote' : 'no majority',
        `${self} ${use.isWon ? 'started' : 'could not start'} the election for term ${use.term}: ${count(use, true, name)}.`,
      ];
    const verdict = use.isGranted ? 'granted' : 'rejected';
    return [
      `pre-vote ${verdict}`,
      `${self} kept its currentTerm and votedFor: it only ${verdict} ${name(use.candidate)}’s pre-vote for term ${use.term}.`,
    ];
  },
  transfer: (use, { self, name }) => {
    if (use.step === 'requested')
      return [
        use.isAccepted ? 'transfer started' : 'no transfer',
        `${self} ${use.isAccepted ? 'started' : 'did not start'} a transfer of its leadership to ${name(use.transferee)}.`,
      ];
    if (use.step === 'handedOver')
      return [
        `transfer to ${name(use.transferee)}`,
        `${self} told ${name(use.transferee)}, which has its whole log, to start an election now.`,
      ];
    if (use.step === 'proposalDropped')
      return ['dropped: transferring', `${self} dropped the proposal: it was transferring its leadership.`];
    return [
      'campaigns at once',
      `${self} started an election without waiting for its timer, and without PreVote: ${name(use.leader)} transferred leadership to it.`,
    ];
  },
  noOp: ({ entry }, { self }) => [
    'appended a no-op',
    `${self} appended an empty entry at ${position(entry)}, whose commit also commits all earlier ones.`,
  ],
  campaignLost: (use, { self, name }) => [
    'cannot win',
    `${self} could no longer win its ${use.isPreVote ? 'PreVote round' : 'election'}, and became a follower again: ${count(use, use.isPreVote, name)}.`,
  ],
  separateHeartbeats: (use, names) => {
    const { self, name } = names;
    if (use.step === 'received')
      return [
        'timer reset',
        `${self} reset ${own(names, 'election timer')} on leader ${name(use.leader)}’s heartbeat, which has commit index ${use.leaderCommit} and does not compare the logs.`,
      ];
    if (use.step === 'acknowledged')
      return [
        `${name(use.follower)} is active`,
        `${self} noted that ${name(use.follower)} is active, with matchIndex ${use.matchIndex}; its own log ends at index ${use.lastIndex}.`,
      ];
    const commits = use.commits.map(({ to, commit }) => `${name(to)}:${commit}`).join(' ');
    return [`sent commit ${use.commit}`, `${self} sent its commitIndex ${use.commit} in the heartbeats as ${commits}.`];
  },
  checkQuorum: (use, { member, self, name }) => {
    if (use.step === 'checked')
      return [
        use.hasQuorum ? 'has a quorum' : 'stepped down: no quorum',
        `${self} ${use.hasQuorum ? 'stayed' : 'stepped down as'} the leader: in the last election timeout, CheckQuorum counted ${members(use.active, name)} as active, and ${quorum(use.config)}.`,
      ];
    const { leader, heardAgo, minTimeout } = use;
    const limit =
      minTimeout === undefined
        ? ''
        : `, ${heardAgo > minTimeout ? 'but does not tick while it is paused or blocked in fsync, and so had not reached' : 'within'} the minimum election timeout of ${duration(minTimeout)}`;
    const why =
      leader === member
        ? 'it was the leader itself'
        : `it had heard from leader ${name(leader)} ${duration(heardAgo)} earlier${limit}`;
    return ['ignored: has a leader', `${self} ignored ${name(use.candidate)}’s request: ${why}.`];
  },
  forwarding: (use, { self, name }) =>
    use.step === 'forwarded'
      ? [`forwarded to ${name(use.leader)}`, `${self} is not the leader, so it forwarded the request to ${name(use.leader)}.`]
      : ['dropped', `${self} dropped the request: ${DROPPED[use.reason]}.`],
  readIndex: (use, { self }) => {
    if (use.step === 'accepted')
      return [
        `read index ${use.index}`,
        `${self} took its commitIndex ${use.index} as the read index, ${use.needsQuorum ? 'and a quorum must confirm that it still leads' : 'without confirming that it still leads'}.`,
      ];
    if (use.step === 'postponed')
      return ['read postponed', `${self} postponed the read: it had not committed an entry of its own term ${use.term} yet.`];
    if (use.step === 'confirmed')
      return ['read confirmed', `A quorum confirmed that ${self} still leads, for ${plural(use.count, 'read request')}.`];
    return [
      `read index ${use.index}`,
      `${self} may serve the read once it has applied read index ${use.index}; lastApplied is ${use.applied}.`,
    ];
  },
  sendBeforeFsync: ({ sent, durable }, { self }) => [
    'sent before fsync',
    `${self} sent its log up to index ${sent}, while its own disk had it up to ${durable}.`,
  ],
  rejectionHints: ({ step, rejectedIndex, hint }, { self }) => {
    const at = hint.term === 0 ? `index ${hint.index}` : position(hint);
    return step === 'sent'
      ? [
          `hint: ${hint.index}`,
          `${self} added the hint ${at} to its rejection of prevLogIndex ${rejectedIndex}: the logs cannot match after that.`,
        ]
      : [
          `used hint ${hint.index}`,
          `${self} went back by the hint ${at}, which can skip many entries; Figure 2 decrements nextIndex.`,
        ];
  },
};
