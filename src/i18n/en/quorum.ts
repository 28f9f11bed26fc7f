/** Messages of the quorum card. A card's title is complete by itself, because the card folds to that line where height is short. */

import { describeFaults } from './activeFaults.ts';
import { snapshotNeed, splitVotes } from './headlineReasons.ts';
import { list, listWithVerb, plural } from './lists.ts';

const entries = (from: number, to: number) => (from === to ? `entry ${from}` : `entries ${from} to ${to}`);
const OFFLINE = { unreachable: 'cut off', blocked: 'in fsync', paused: 'paused', stopped: 'down', joining: 'not started' };

export const quorum = {
  region: 'Quorum',
  /** Label of the quorum dots. `have` may exceed `needed`. */
  dots: (have: number, needed: number) => `${have} so far, ${needed} needed`,
  mark: (needed: number) => `quorum: ${needed}`,
  disk: {
    ownDisk: 'on disk',
    counted: 'acked',
    ackNext: 'next ack',
    ackSent: 'ack sent',
    onDisk: 'on disk',
    ackLost: 'ack lost',
    inMemory: 'writing',
    appendSent: 'in flight',
    appendHeld: 'held',
    appendDropped: 'dropped',
    ackHeld: 'ack held',
    waiting: 'waiting',
    ...OFFLINE,
  },
  /** Of both votes and pre-votes. */
  ballot: {
    itself: 'itself',
    granted: 'granted',
    grantSent: 'granting',
    refusalSent: 'rejecting',
    grantLost: 'reply lost',
    requestLost: 'dropped',
    asked: 'requested',
    writing: 'writing',
    unasked: 'not asked',
    waiting: 'no reply',
    refused: 'rejected',
    ignored: 'ignored',
    ...OFFLINE,
  },
  propagation: { applied: 'applied', committed: 'committed', behind: 'not yet', ...OFFLINE },

  /** `hasLearners`: some members do not vote. */
  commit: (index: number, needed: number, voters: number, hasLearners: boolean) =>
    `Entry ${index} needs ${needed} of ${plural(voters, hasLearners ? 'voter' : 'member')}`,
  commitJoint: (index: number) => `Entry ${index} needs both majorities`,
  nextAck: 'The next ack commits it.',
  /** `asked` is the member that responds to the client, or '' if there is none. */
  nextAckWhy: (leader: string, from: string, index: number, responder: string) => {
    const then =
      responder === '' ? '' : responder === leader ? ' and responds' : `, and ${responder} responds once it has applied it too`;
    return `With ${from}’s ack, ${leader} commits and applies entry ${index}${then}.`;
  },
  onlyReceivedAcks: (leader: string, onDisk: number, index: number) =>
    `Entry ${index} is on ${plural(onDisk, 'disk')}, but ${leader} counts only the acks it has received.`,
  ownDisk: (leader: string) => `${leader} has yet to persist it.`,
  ownDiskWhy: 'A leader may send an entry while it writes it, but counts itself only once the entry is on disk.',
  ownDiskAlone: 'An entry that is only in memory is lost in a crash.',
  /** `onDisk` is the number of members that have persisted the entry. */
  moreDisks: (more: number, onDisk: number) => `${plural(more, onDisk === 0 ? 'member' : 'more member')} must persist it.`,
  moreAcks: (more: number) => `It needs ${plural(more, 'more ack')}.`,
  sentWhy: (leader: string, names: readonly string[]) =>
    `${leader} has sent AppendEntries to ${list(names)}. A follower persists an entry before it acks.`,
  writingWhy: (names: readonly string[]) =>
    `${listWithVerb(names, 'is', 'are')} writing it to disk: an acked entry must survive a crash.`,
  acksInFlightWhy: (names: readonly string[]) =>
    `${list(names)} persisted it, and the ${names.length === 1 ? 'ack is' : 'acks are'} in flight.`,
  stoppedOnLinkWhy: (leader: string, names: readonly string[]) =>
    `A network fault keeps ${leader}’s AppendEntries from reaching ${list(names)}.`,
  waitingWhy: (leader: string) => `${leader} retries until the followers ack.`,
  tooFew: 'Too few members are reachable.',
  tooFewWhy: (leader: string, needed: number) => `${leader} needs ${plural(needed, 'ack')}, its own included.`,
  commitsOlderEntries: (from: number, to: number, term: number) =>
    `Entry ${to + 1} also commits ${entries(from, to)}: only entries of the current term, ${term}, commit by counting replicas.`,

  /** `needed` is undefined during joint consensus. */
  election: (name: string, needed: number | undefined, term: number) =>
    `${name} needs ${needed === undefined ? 'both majorities' : plural(needed, 'vote')} in term ${term}`,
  preVote: (name: string, needed: number | undefined) =>
    `PreVote: ${name} needs ${needed === undefined ? 'both majorities' : plural(needed, 'pre-vote')}`,
  /** For a candidate that certainly wins. */
  moreVotes: (more: number, name: string, isPreVote: boolean) =>
    `With ${plural(more, isPreVote ? 'more pre-vote' : 'more vote')}, ${name} becomes ${isPreVote ? 'a candidate' : 'leader'}.`,
  missingVotes: (more: number, name: string, isPreVote: boolean) =>
    more <= 0 ? `${name} has a majority.` : `${name} needs ${plural(more, isPreVote ? 'more pre-vote' : 'more vote')}.`,
  newerLogs: (names: readonly string[], candidate: string) =>
    `${listWithVerb(names, 'has a more up-to-date log', 'have more up-to-date logs')} than ${candidate}.`,
  votesWhy: 'A member votes once per term, and only for a candidate whose log is at least as up to date as its own.',
  savingVoteWhy: 'Its own vote counts once it is on disk. Then it asks for the others.',
  preVoteWhy: (term: number) => `It asks who would vote for it in term ${term}, without raising its term.`,
  cannotWin: (name: string, term: number) => `${name} cannot win term ${term}.`,
  tooFewPreVotes: (name: string) => `${name} cannot get enough pre-votes.`,
  asksAgain: 'It tries again after its next election timeout.',
  cannotWinWhy: 'The missing votes are cast or unreachable. The next election timeout starts another election.',
  otherCandidates: (names: readonly string[]) => `${listWithVerb(names, 'is also a candidate', 'are also candidates')}.`,
  otherPreCandidates: (names: readonly string[]) => `${listWithVerb(names, 'is', 'are')} also in PreVote.`,

  /** `isOver`: no candidate can win any more. */
  splitVote: (term: number, isOver: boolean) => `${isOver ? 'Split vote' : 'Candidates tied'} in term ${term}`,
  splitVoteBold: 'No candidate is ahead.',
  splitVoteOver: (term: number) => `No candidate can win term ${term}.`,
  splitVoteWhy: (tally: Parameters<typeof splitVotes>[0]) => `A member votes once per term. ${splitVotes(tally)}`,
  votedFor: { itself: 'own vote', other: (name: string) => `for ${name}`, none: 'no vote', ...OFFLINE },

  noQuorum: 'No quorum',
  nothingCommits: 'Nothing new can be committed.',
  waitsForDisk: 'A quorum has to wait for an fsync.',
  noElection: 'No leader can be elected',
  faults: describeFaults,
  callWaits: (call: string, responder: string, hasTimeout: boolean) =>
    `${call} waits until ${responder} is part of a quorum${hasTimeout ? ' or the client times out' : ''}.`,

  conflict: (index: number) => `Log conflict at index ${index}`,
  /** `disks` is undefined for a committed entry. */
  conflictEntry: (what: string, term: number, disks: number | undefined) =>
    `${what}, term ${term}: ${disks === undefined ? 'committed' : `on ${plural(disks, 'disk')}`}.`,
  fateIsland: (island: string) => `Group ${island} has no quorum, and another entry is committed here.`,
  fateNext: 'The committed entry will overwrite it.',
  fateWiped: 'It was committed, but after a wipe a leader was elected without it.',
  fateReplaced: 'Another entry is committed at this index.',
  fateOpen: 'The next leader may keep it or overwrite it.',
  fateLost: 'No member that has it can be elected: too many logs are more up to date.',
  fateLeads: (leader: string) => `Leader ${leader} has it, but has not committed it yet.`,
  fateSafe: 'Every member that can be elected has it.',
  fateOverwrittenByLeader: (leader: string) => `Leader ${leader} does not have it.`,
  winsNext: (names: readonly string[]) => `It will overwrite the entry on ${list(names)}.`,
  winsIfReached: (names: readonly string[]) => `To overwrite the entry on ${list(names)}, it must get there first.`,

  stuck: (call: string) => `${call} is waiting`,
  stuckBold: (name: string) => `${name} cannot commit it.`,

  lost: (call: string) => `${call} is lost`,

  read: (call: string) => `${call} waits for ReadIndex`,
  readAsks: (member: string, leader: string) => `${member} asks ${leader} for the commit index.`,
  readAsksWhy: 'A follower may be behind; only the leader knows the latest commit index.',
  readConfirms: (leader: string) => `${leader} confirms that it is still the leader.`,
  readConfirmsWhy: (others: number) => `It needs ${plural(others, 'heartbeat response')} for a quorum; no entry is written.`,
  readAnswers: (member: string, leader: string) => `${member} reads once it has applied the index from ${leader}.`,
  readAnswersWhy: 'The read is linearizable: it sees every write that completed before it began.',

  catchUp: (name: string) => `${name} is catching up`,
  behind: (name: string) => `${name} is behind`,
  catchUpNote: (has: number, target: number) => `index ${has} of ${target}`,
  catchUpBold: (name: string, from: number, to: number) => `${name} lacks committed ${entries(from, to)}.`,
  catchUpWhy: 'AppendEntries names the preceding entry, and a follower accepts it only if that entry matches.',
  snapshotBold: snapshotNeed,
  snapshotWhy: 'A snapshot carries the whole store instead of entries.',
  learnerWhy: 'A learner receives the log, but does not count towards the quorum.',
  probingBold: (leader: string) => `${leader} probes for the last matching entry.`,
  probingWhy: 'A follower rejects AppendEntries if it lacks the preceding entry, and hints where to try next.',
  othersBehind: (others: number) => `${plural(others, 'more member')} ${others === 1 ? 'is' : 'are'} behind.`,

  transfer: (name: string) => `Leadership transfer to ${name}`,
  transferBold: (leader: string, to: string) => `${leader} tells ${to} to start an election now (MsgTimeoutNow).`,
  transferWhy: 'A leader sends this once the target has its whole log, and accepts no proposals meanwhile.',

  joint: 'Joint consensus',
  jointBold: 'Both majorities must agree.',
  jointWhy: 'Neither the old nor the new configuration can decide alone.',
  side: { old: 'old', new: 'new' },
  learner: 'learner',

  commitPropagation: (index: number) => `Entry ${index} is committed`,
  commitPropagationBold: 'Each member applies it once it knows.',
  commitPropagationWhy: (leader: string) => `${leader} sends the commit index with its next message.`,

  idle: (index: number, applied: number, voters: number, hasLearners: boolean) =>
    `Entry ${index} applied on ${applied} of ${plural(voters, hasLearners ? 'voter' : 'member')}`,
  idleEmpty: 'Nothing is committed yet',
  faultTolerance: (tolerated: number, hasLearners: boolean) =>
    tolerated === 0 ? 'No fault tolerance.' : `Any ${plural(tolerated, hasLearners ? 'voter' : 'member')} may fail.`,
  faultToleranceWhy: (leader: string, members: number) =>
    members === 1 ? `${leader} is a quorum by itself.` : 'The rest would still form a quorum.',
  /** `critical` lists the members without which there is no quorum. */
  noFaultToleranceWhy: (critical: readonly string[]) => `The quorum is lost if ${list(critical, 'or')} fails.`,

  otherRequest: 'A request',
};
