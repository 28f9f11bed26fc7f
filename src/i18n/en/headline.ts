/** Messages of the headline, which describes the cluster's state and explains it. */
import { unreachable } from '../../base/index.ts';
import type {
  ClientOperation,
  ClusterActivity,
  Explanation,
  LeaderStatus,
  Rationale,
  VoteRejection,
} from '../../view/explainHeadline.ts';

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const headline = {
  statement: ({ said: status, note }: Explanation) =>
    note === undefined ? describeLeader(status) : `${describeLeader(status)} ${describeActivity(note, status)}`,
  /** The first half of the headline only: the leader status. */
  said: describeLeader,
  why,
  /** Why a vote was rejected. Also shown beside the event. */
  refused,
  /** Formats a duration, such as "1.8 s". */
  seconds,
};

function describeLeader(status: LeaderStatus): string {
  switch (status.type) {
    case 'leads':
      return `${status.leader} leads term ${status.term}.`;
    case 'twoLeaders':
      return `${capitalize(number(status.leaders))} members think they lead. ${status.able ? `Only ${status.current}` : status.leaders === 2 ? 'Neither' : 'None'} can commit.`;
    case 'cutOffLeader':
      return `${status.leader} still leads term ${status.term}, but cannot commit.`;
    case 'nobodyYet':
      return 'No leader yet.';
    case 'nobody':
      return status.stopped === undefined
        ? 'No leader.'
        : `${status.stopped}, the leader, is ${status.isPaused ? 'paused' : 'stopped'}.`;
    case 'noQuorum':
      return 'Nobody can lead: too few members reach each other.';
    default:
      return unreachable(status);
  }
}

function describeActivity(note: ClusterActivity, status: LeaderStatus): string {
  switch (note.type) {
    case 'rehearses':
      return `${list(note.candidates)} ${note.candidates.length === 1 ? 'asks' : 'ask'} who would vote in term ${note.term}.`;
    case 'campaigns':
      return `${note.candidate} asks for votes in term ${note.term}.`;
    case 'rivals':
      return `${list(note.candidates)} ${note.candidates.length === 2 ? 'both' : 'all'} want term ${note.term}.`;
    case 'nobodyWon':
      return `Nobody won term ${note.term}.`;
    case 'notElected':
      return `${note.candidate} asked for votes in vain.`;
    case 'timersRun':
      return status.type === 'nobodyYet' ? 'Every member waits for its timer.' : 'The others wait for their timers.';
    case 'firstEntry':
      return 'Its first entry is being copied.';
    case 'asked':
      return `${capitalize(a(note.work))} is on its way.`;
    case 'copied':
      return `${capitalize(a(note.work))} is being copied.`;
    case 'checked':
      return 'A read is being checked.';
    case 'committed':
      return `${capitalize(a(note.work))} is committed.`;
    case 'answered':
      return `${capitalize(a(note.work))} is answered.`;
    case 'waits':
      return `${capitalize(a(note.work))} waits.`;
    case 'replaces':
      return `It replaces entry ${note.index} on ${list(note.members)}.`;
    case 'catchesUp':
      return note.isLearner ? `${note.member}, a learner, is catching up.` : `${note.member} is catching up.`;
    case 'handsOver':
      return `It hands over to ${note.to}.`;
    case 'alarm':
      return note.alarm === 'nospace' ? 'The store is full: every put is refused.' : 'Stores differ: every write is refused.';
    case 'joint':
      return 'Two configurations stand.';
    case 'stopped':
      return `${list(note.members)} ${note.members.length === 1 ? 'is' : 'are'} stopped.`;
    case 'paused':
      return `${list(note.members)} ${note.members.length === 1 ? 'is' : 'are'} paused.`;
    case 'joining':
      return `${list(note.members)} ${note.members.length === 1 ? 'has' : 'have'} not started yet.`;
    case 'threw':
      return `${list(note.members)} failed.`;
    case 'cutOff':
      if (note.mute.length === 0) return `${list(note.deaf)} cannot hear it.`;
      return `${note.deaf.length === 0 ? 'It' : `${list(note.deaf)} cannot hear it, and it`} cannot hear ${list(note.mute)}.`;
    case 'linksCut':
      return note.count === 1 ? 'One link is cut.' : `${capitalize(number(note.count))} links are cut.`;
    default:
      return unreachable(note);
  }
}

function why(reason: Rationale): string {
  switch (reason.type) {
    case 'calm':
      return `Everybody hears it ten times a second. Any ${number(reason.spare)} of ${voters(reason)} may fail.`;
    case 'alone':
      return 'A quorum of one: what is on its own disk is committed.';
    case 'spare':
      return spare(reason);
    case 'tooFew':
      return `${capitalize(number(reason.needed))} of ${number(reason.members)} must agree, but ${together(reason.reached)}. Only what is committed is safe.`;
    case 'firstTimer':
      return `Whoever waits in vain for a leader asks for votes. ${reason.member}’s timer is the next to run out.`;
    case 'rehearsal':
      return `A rehearsal first: ${reason.candidate} raises its term only if ${number(reason.needed)} would vote for it. So far: ${number(reason.granted)}.`;
    case 'votes':
      return votes(reason);
    case 'refused':
      return refused(reason.refused);
    case 'splitVotes':
      return splitVotes(reason);
    case 'firstEntry':
      return `A new leader’s first entry is empty and commits all before it. ${counted(reason)}`;
    case 'sent':
      return `The request travels from the prompt to ${reason.member}.`;
    case 'passedOn':
      return `${reason.member} follows, so it passes the request on to ${reason.leader}.`;
    case 'cannotPass':
      return `${reason.member} cannot pass the request on: its link to ${reason.leader} is cut.`;
    case 'lostOnWay':
      return `${reason.member} passed the request on, and it was lost. Nobody sends it again, so its client waits in vain.`;
    case 'notRunning':
      return `${reason.member} does not run, so nobody answers there.`;
    case 'knowsNoLeader':
      return `${reason.member} knows no leader, so the request waits there.`;
    case 'counting':
      return counting(reason);
    case 'readChecks':
      return `${reason.leader} asks a majority whether it still leads, so that the answer is not old.`;
    case 'onMajority':
      return onMajority(reason);
    case 'resigns': {
      if (reason.silence === 0) return `${reason.old} does not know that a majority elected ${reason.current}.`;
      const silent = `${reason.old} has not heard from a majority for ${seconds(reason.silence)}`;
      return `${silent}${reason.soon ? ' and is about to resign' : ''}. A majority elected ${reason.current}.`;
    }
    case 'learns':
      return `The next message from ${reason.from} tells ${reason.old} of term ${reason.term}, and it gives up the lead.`;
    case 'silent': {
      const of = `${number(reason.reached)} of the ${number(reason.needed)} it needs`;
      const reach = reason.isHeard
        ? `A majority hears ${reason.leader}, but answers are lost: it can count on ${of}`
        : `${reason.leader} reaches ${of}`;
      return reason.silence === 0 ? `${reach}.` : `${reach} and has not heard from a majority for ${seconds(reason.silence)}.`;
    }
    case 'neverCommitted':
      return `Entry ${reason.index} of term ${reason.term} was never committed, so the log of ${reason.leader} wins.`;
    case 'lags':
      return `${reason.member} has ${reason.has} of ${reason.last} entries. ${reason.leader} sends it the rest.`;
    case 'snapshot':
      return `What ${reason.member} lacks is compacted: ${reason.leader} sends it the whole state at ${reason.index} instead.`;
    case 'handsOver':
      return `${reason.to} has the whole log, so it may campaign at once, without waiting for its timer: the next term is ${reason.term + 1}.`;
    case 'joint':
      return `Until the change is done, ${number(reason.old)} of the old voters and ${number(reason.new)} of the new ones must agree.`;
    case 'alarm':
      return reason.alarm === 'nospace'
        ? 'Reads and deletions go on. Compaction and defrag make room, then alarm disarm lets puts in.'
        : 'Reads go on. Nothing is written until alarm disarm.';
    case 'goesOn':
      return 'The rest of the cluster goes on without it.';
    default:
      return unreachable(reason);
  }
}

function together(reached: number): string {
  if (reached === 0) return 'none of them runs';
  return reached === 1 ? 'none reaches another' : `at most ${number(reached)} can work together`;
}

function onMajority({ index, needed, asked, follows, isDeaf, spreads }: Extract<Rationale, { type: 'onMajority' }>): string {
  const mayAnswer = `, so ${asked} may answer${follows ? ' once it has applied it' : ''}`;
  const then = asked === undefined ? '' : isDeaf ? `, but ${asked} is cut off and cannot know it yet` : mayAnswer;
  return `Entry ${index} is on ${number(needed)} disks or more${then}.${spreads ? ' The others hear of it next.' : ''}`;
}

function refused(reason: VoteRejection): string {
  switch (reason.type) {
    case 'newerLog': {
      const { voter, term, index, candidate, candidateTerm, candidateIndex } = reason;
      return term === candidateTerm
        ? `${voter} refused ${candidate}: its log goes to ${index}, ${candidate}’s only to ${candidateIndex}.`
        : `${voter} refused ${candidate}: its last entry is of term ${term}, ${candidate}’s of term ${candidateTerm}.`;
    }
    case 'voted':
      return `${reason.voter} refused ${reason.candidate}: in term ${reason.term} it has already voted for ${reason.vote === reason.voter ? 'itself' : reason.vote}.`;
    case 'laterTerm':
      return `${reason.voter} refused ${reason.candidate}: it is in term ${reason.term}, and ${reason.candidate} asks for term ${reason.asked}.`;
    case 'leads':
      return `${reason.voter} ignored ${reason.candidate}: it leads itself.`;
    case 'hearsLeader': {
      const { voters, leader, candidate, ago, isAnswered } = reason;
      const who = `${list(voters)} ${isAnswered ? 'refused' : 'ignored'} ${candidate}: ${voters.length === 1 ? 'it' : 'they'}`;
      return `${who} had heard ${leader} within the last ${seconds(Math.ceil(ago / 100_000) * 100_000)}.`;
    }
    default:
      return unreachable(reason);
  }
}

/** "five", or "the five voters" if the cluster also has learners. */
function voters({ members, learners }: { readonly members: number; readonly learners: number }): string {
  return learners === 0 ? number(members) : `the ${number(members)} voters`;
}

function spare(reason: Extract<Rationale, { type: 'spare' }>): string {
  const { running, needed } = reason;
  if (reason.spare > 0) {
    return running === reason.members
      ? `${capitalize(number(needed))} of ${voters(reason)} must agree: any ${number(reason.spare)} may still fail.`
      : `${capitalize(number(running))} of ${voters(reason)} are left, ${number(needed)} are needed: any ${number(reason.spare)} more may fail.`;
  }
  return running === needed
    ? `${capitalize(number(running))} of ${voters(reason)} are left and all of them are needed. One more fault and nothing commits.`
    : `${capitalize(number(needed))} of ${voters(reason)} must agree: without ${either(reason.vital)} nobody reaches so many.`;
}

function votes(reason: Extract<Rationale, { type: 'votes' }>): string {
  const has = ['its own is being written', 'it has its own'][reason.granted] ?? `it has ${number(reason.granted)}`;
  const coming =
    reason.coming.length === 0
      ? ''
      : `, ${list(reason.coming.map((name) => `${name}’s`))} ${reason.coming.length === 1 ? 'is' : 'are'} on the way`;
  const unaware =
    reason.unaware.length === 0
      ? ''
      : ` ${list(reason.unaware)} ${reason.unaware.length === 1 ? 'has' : 'have'} not heard of the term yet.`;
  return `${reason.candidate} needs ${number(reason.needed)} votes: ${has}${coming}.${unaware}`;
}

function splitVotes({ candidates, needed, isOver, next }: Extract<Rationale, { type: 'splitVotes' }>): string {
  const given = candidates.every(({ votes }) => votes === 1)
    ? `${list(candidates.map(({ name }) => name))} each voted for itself`
    : `${list(candidates.map(({ name, votes }) => `${name} has ${number(votes)}`))} of the votes`;
  if (!isOver) return `${given}, and ${number(needed)} votes elect. If it stays so, nobody wins the term.`;
  const then = next === undefined ? '' : ` Next, ${next}’s timer runs out, and it asks the others.`;
  return `${given}, but ${number(needed)} votes elect.${then}`;
}

function counting(reason: Extract<Rationale, { type: 'counting' }>): string {
  if (reason.spare === 0 || reason.needed === 1) return counted(reason);
  const last = ORDINALS[reason.needed] ?? 'last';
  return `${counted(reason)} With the ${last}, losing any ${reason.spare === 1 ? 'one' : number(reason.spare)} cannot undo it.`;
}

/** Counts the acknowledgements that the leader has received. More members may already have the entry on disk. */
function counted(reason: Extract<Rationale, { type: 'counting' | 'firstEntry' }>): string {
  if (reason.needed === 1) return 'It is committed as soon as it is on this one disk.';
  return `${reason.leader} has counted ${number(reason.counted)} of the ${number(reason.needed)} disks it needs.`;
}

const ORDINALS = ['', 'first', 'second', 'third', 'fourth', 'fifth'];

function a(work: ClientOperation): string {
  return `a ${work}`;
}

function number(count: number): string {
  return NUMBERS[count] ?? String(count);
}

function seconds(time: number): string {
  return `${(time / 1_000_000).toFixed(1)} s`;
}

function list(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

function either(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function capitalize(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}
