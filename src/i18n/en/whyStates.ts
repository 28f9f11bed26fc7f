/** The sentences for each state that keeps a member from leading, an entry from committing, or a request from completing. */
import type { StateReason } from '../../view/index.ts';
import { foundByCompare } from './compareResults.ts';
import { electionObstacle } from './diagnoses.ts';
import { snapshotNeed } from './headlineReasons.ts';
import { listWithVerb } from './lists.ts';
import { wordRequest } from './requestStates.ts';
import { counted, duration, position, quorum, type SentenceTable, voteNoun } from './whyWording.ts';

export const whyStates: SentenceTable<StateReason> = {
  termFromDisk: ({ member, term }, { name }) => [
    `${name(member)} started in term ${term} and has seen no higher term since.`,
    'A member keeps its term on disk, so that it survives a restart.',
  ],
  notRunning: ({ member, isRemoved }, { name }) => [
    `${name(member)} is not running${isRemoved ? ', and has been removed from the cluster' : ''}.`,
  ],
  paused: ({ member }, { name }) => [`${name(member)} is paused: its timers stand still, and its messages queue up.`],
  slowDisk: ({ member, took, isBlocking }, { name }) => [
    `${name(member)} waits for an fsync that ${took === undefined ? 'is stalled' : `takes ${duration(took)}`}.`,
    isBlocking
      ? 'Until it returns, etcd sends no Raft messages, applies no entries and does not tick.'
      : 'Until it returns, the member acknowledges no entries and grants no votes.',
  ],
  learner: ({ member }, { name }) => [
    `${name(member)} is a learner.`,
    'It receives the log, but neither campaigns nor counts towards a quorum until it is promoted.',
  ],
  notVoter: ({ member }, { name }) => [`${name(member)} is not a voter in its own configuration, so it does not campaign.`],
  campaigning: ({ member, isPreVote, granted, cast }, w) => [
    `${w.name(member)} has received ${counted(granted, voteNoun(isPreVote), w)}, and ${quorum(granted)}.`,
    cast.members.length > granted.members.length
      ? `Voters have cast ${counted(cast, 'vote', w)} for it, but a vote counts only once it is on disk and has arrived.`
      : '',
  ],
  firstTimer: ({ member, resetAt, dueAt, next }, { name, clock }) => [
    `${name(member)}’s election timer has run since ${clock(resetAt)} and is due at ${clock(dueAt)}${next === undefined ? '' : `; the next is ${name(next.member)}’s, at ${clock(next.dueAt)}`}.`,
    'Timeouts are normally randomized, so that one candidate usually wins before another starts.',
  ],
  laterTerm: ({ member, term, ahead, accepting, isUnanswered }, w) => [
    `${w.name(member)} leads term ${term}, but ${listWithVerb(ahead.map(w.name), 'is in a later term and ignores', 'are in a later term and ignore')} its entries.`,
    `That leaves it ${counted(accepting, 'voter', w)}, and ${quorum(accepting)}.` +
      (isUnanswered
        ? ` Without PreVote and CheckQuorum, etcd sends no reply. Figure 2 replies, and ${w.name(member)} would step down.`
        : ''),
  ],
  noQuorum({ member, reached, isOneWay }, w) {
    const isAlone = reached.members.every((voter) => voter === member);
    const reach = isAlone ? 'no other voter' : `only ${counted(reached, 'voter', w)}`;
    return [`${w.name(member)} ${isOneWay ? 'can get responses from' : 'reaches'} ${reach}, but ${quorum(reached)}.`];
  },
  noElection: ({ obstacle, remedies }, { advice }) => [electionObstacle(obstacle, false), advice(remedies)],
  reaches: ({ member, reached }, w) => [
    `${w.name(member)} is connected to ${counted(reached, 'running voter', w)}${reached.members.includes(member) ? ', counting itself' : ''}, and ${quorum(reached)}.`,
    'Every election and every commit needs a quorum.',
  ],
  faultInEffect: ({ action, since }, w) => [`Fault in effect since ${w.clock(since)}: ${w.action(action)}.`],
  repeatedTimeouts: ({ member, count, until, term, lastTerm }, { name, clock }) => [
    `${name(member)}’s election timer expired ${count} times in a row, until ${clock(until)}${lastTerm > term ? `, and each campaign raised its term, from term ${term} on` : ''}.`,
  ],
  behind: ({ leader, member, match, last }, { name }) => [
    `${name(leader)}’s log ends at index ${last}, and ${match === 0 ? `in this term it has not learned how much of it ${name(member)} has` : `${name(member)} has acknowledged it up to index ${match}`}.`,
    'A commit needs only a quorum, so a leader does not wait for every member.',
  ],
  needsSnapshot: (need) => [snapshotNeed(need), 'The leader no longer has the entries that the member lacks.'],
  alarm: ({ alarm }) => [
    alarm === 'nospace'
      ? 'A member raises the NOSPACE alarm when a write would take its database past the quota.'
      : 'The CORRUPT alarm reports that a member’s store differs from the others.',
    'An alarm goes through the Raft log, so it holds on every member until it is disarmed.',
  ],
  leaderUnreachable: ({ member, leader, isRunning }, { name }) => [
    isRunning
      ? `${name(member)} cannot exchange messages with its leader ${name(leader)}.`
      : `${name(member)} takes ${name(leader)} for the leader, but ${name(leader)} is not running.`,
  ],

  timedOutLater: ({ winner, other, at, timeout, otherTimeout, left }, { name, clock }) => [
    timeout === 0
      ? `The user triggered ${name(winner)}’s election timeout at ${clock(at)}.`
      : `${name(winner)} timed out before ${name(other)}: its election timer of ${duration(timeout)} expired at ${clock(at)}.`,
    `${name(other)}’s timer of ${duration(otherTimeout)} still had ${duration(left)} to run.`,
  ],
  outvoted({ winner, other, lag, isPreVote, granted }, w) {
    const when = lag === 0 ? 'at the same instant as' : `${duration(Math.abs(lag))} ${lag > 0 ? 'after' : 'before'}`;
    return [
      `${w.name(other)} timed out ${when} ${w.name(winner)} and campaigned too.`,
      `It collected ${counted(granted, voteNoun(isPreVote), w)}, but ${quorum(granted)}.`,
    ];
  },
  logBehind: ({ other, last, voter, voterLast, supporters }, w) => [
    `${w.name(other)}’s log ends at ${position(last)}, behind ${w.name(voter)}’s at ${position(voterLast)}.`,
    `Voters reject a log that is behind their own, so it can get only ${counted(supporters, 'vote', w)}, and ${quorum(supporters)}.`,
  ],
  stillLeader: ({ member, term }, { name }) => [
    `${name(member)} still acts as the leader of term ${term}, and a leader does not campaign.`,
  ],

  awaitsAcks: ({ leader, index, stored }, w) => [
    `Entry ${index} is not committed yet: leader ${w.name(leader)} has ${counted(stored, 'ack', w)} for it, and ${quorum(stored)}.`,
  ],
  olderTerm: ({ leader, leaderTerm, index, term, ownIndex }, { name }) => [
    `Entry ${index} is of term ${term}, and ${name(leader)} leads term ${leaderTerm}.`,
    `A leader never commits an older term’s entry by counting replicas, even on a majority; it commits with the leader’s own entry ${ownIndex}.`,
  ],
  commitStuck: ({ leader, leaderTerm, index, term }, { name }) => [
    `${name(leader)} leads term ${leaderTerm}, and its first uncommitted entry, ${index}, is of term ${term}.`,
  ],
  committedWithLater: ({ index, term, by }) => [
    `Committing entry ${by.index} commits every entry before it, including entry ${index}.`,
    term < by.term ? `An entry of the older term ${term} can be committed only in this way.` : '',
  ],
  notOnLeader: ({ leader, leaderTerm, index, term }, { name }) => [
    `${name(leader)}, the leader of term ${leaderTerm}, does not have entry ${index} of term ${term}.`,
    'Entries flow only from the leader, which overwrites those that conflict with its log.',
  ],
  superseded: ({ index, term, byIndex, byTerm, isOfCall, isFinal }) => {
    const place = byIndex === index ? 'that index' : `index ${byIndex}`;
    if (!isFinal) return [`Entry ${index} of term ${term} conflicts with an entry that is committed at ${place}.`];
    const loss = `${index} of term ${term} will never be committed, because an entry of term ${byTerm} is committed at ${place}.`;
    return [isOfCall ? `The write is lost: its entry ${loss} etcd does not tell the client this.` : `Entry ${loss}`];
  },
  noLeaderForEntry: ({ index, term }) => [
    `Only a leader commits entries, and no running member leads term ${term} or a later one.`,
    `Entry ${index} can be committed only if a member that has it is elected.`,
  ],

  waits({ state }) {
    const [, ...sentences] = wordRequest(state);
    return sentences;
  },
  notResent: ({ member }, { name }) => [`${name(member)} does not send a proposal again, so the request waits until it times out.`],
  awaitsCommitIndex: ({ member, commit }, { name }) => [
    `${name(member)}’s commit index is still ${commit}: it must first learn of the commit from the leader.`,
  ],
  readPostponed: ({ leader, term }, { name }) => [
    `Leader ${name(leader)} has not committed an entry of its term ${term} yet.`,
    'Until then it does not know the latest commit index, so it postpones reads.',
  ],
  watching: ({ member }, { name }) => [
    `A watch stays open until it is canceled. ${name(member)} sends an event whenever it applies a change to a watched key.`,
  ],
  inProgress: ({ member }, { name }) => [`${name(member)} has received the request and has not finished it yet.`],
  reconnecting: () => ['The client has no connection to a member for this request.'],
  compared: ({ compares }) => [
    compares.map((each) => `The compare ${each.text} was ${each.result?.holds} (${foundByCompare(each)}).`).join(' '),
  ],
  mayStillCommit: () => [
    'This does not mean that the write failed: its entry was appended and is not committed yet, but a leader that has it would commit it.',
  ],
  committedAnyway: ({ index, at }, { clock }) => [
    `The write took effect all the same: entry ${index} was committed at ${clock(at)}.`,
  ],
};
