/** The sentences on what a request got past: a fault and what Raft did about it, failed attempts, or the wait for a leader. */
import type { ReasonOf } from '../../view/index.ts';
import { messageName } from './whyEvents.ts';
import { names, type Sentences, type Wording } from './whyWording.ts';

function describeFault(
  { fault, members, message, leader }: Omit<ReasonOf<'setback'>, 'type' | 'recovery' | 'isRead'>,
  w: Wording,
): string {
  const who = names(members, w);
  const lead = w.name(leader);
  const isOne = members.length === 1;
  const was = isOne ? 'was' : 'were';
  const noun = message?.type === 'MsgAppResp' ? 'acknowledgement' : messageName(message?.type);
  const nouns = isOne || noun.endsWith('s') ? noun : `${noun}s`;
  const messages = message?.isFromLeader ? `${lead}’s ${nouns} to ${who}` : `The ${nouns} from ${who}`;
  const disks = isOne ? `${who}’s disk` : `The disks of ${who}`;
  const faults = {
    lost: `${messages} ${was} lost`,
    held: `${messages} ${was} held back`,
    delayed: `${messages} ${was} delayed`,
    slowLink: `${messages} took ${isOne ? 'a slow link' : 'slow links'}`,
    duplicated: `${messages} ${was} duplicated`,
    slowDisk: `${disks} ${was} slow`,
    stalledDisk: `${disks} had stalled`,
    down: `${who} ${was} down`,
    paused: `${who} ${was} paused`,
    cutOff: `${who} ${was} cut off from ${lead}`,
  };
  return faults[fault];
}

export function setback(reason: ReasonOf<'setback'>, w: Wording): Sentences {
  const { fault, members, message, recovery, leader, isRead } = reason;
  const who = names(members, w);
  const lead = w.name(leader);
  const awaited = fault.endsWith('Disk') ? 'for the fsync' : `until ${who} could respond`;
  const recoveries = {
    resentAfterHeartbeat: `so ${lead} sent the entry again after a heartbeat`,
    resent: `so ${lead} sent the entry again`,
    confirmedLater: isRead ? 'but a later heartbeat got the confirmation' : 'but a later acknowledgement covered the entry',
    askedAgain: `so ${who} asked for the read index again`,
    waited: `so the ${isRead ? 'read' : 'write'} ${message ? 'took longer' : `waited ${awaited}`}`,
    caughtUp: `so ${who} responded only after a later message had brought it up to date`,
    didWithout: `but the others were enough to ${isRead ? 'confirm the leader' : 'commit the entry'}`,
    countedOnce: message?.type === 'MsgApp' ? 'but a follower appends an entry only once' : 'but a repetition changes nothing',
  };
  return [`${describeFault(reason, w)}, ${recoveries[recovery]}.`];
}

export function delay({ failedAttempts, election, leaderless, isRead, oldLeader }: ReasonOf<'delay'>, w: Wording): Sentences {
  const { name } = w;
  const cause = oldLeader ? ` (leader ${describeFault(oldLeader, w)})` : '';
  const request = isRead ? 'read' : 'write';
  const wait = election
    ? `for the election of ${name(election.leader)}${cause}`
    : leaderless && `until ${name(leaderless)} knew a leader`;
  if (failedAttempts === undefined) return [`The ${request} also waited ${wait}.`];
  const { count, firstMember } = failedAttempts;
  const attempts = count === 1 ? `first attempt, at ${name(firstMember)},` : `first ${count} attempts`;
  return [`The client’s ${attempts} had failed, and ${wait ? `the ${request} waited ${wait}` : 'it tried again'}.`];
}
