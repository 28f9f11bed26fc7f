/** Messages that explain why a member does not respond, and suggest a remedy. */
import { listWithVerb } from './lists.ts';

/** Suggests sending the request to another member. */
function orAsk(name: string | undefined, before = ', or '): string {
  return name === undefined ? '' : `${before}connect to ${name}`;
}

/** General advice, because text in the scrollback must stay true after the cluster changes. */
function advice(ways: readonly string[], ask: string | undefined): string {
  const all = [...ways, ...(ask === undefined ? [] : [`connect to ${ask}`])];
  return all.length === 0 ? '' : ` To recover from this, ${all.join(', or ')}.`;
}

/** A partition cuts many links at once and is healed as a whole. */
function healing(isSplit: boolean): string {
  return isSplit ? 'heal the partition' : 'heal that link';
}

function repairing(members: readonly string[]): string {
  return members.length === 1 ? 'repair its disk' : 'repair their disks';
}

/** The names of the voters that a member does not reach, by cause. */
export type UnreachedVoters = Readonly<Record<'stopped' | 'paused' | 'cut', readonly string[]>>;

/** Lists the actions that would restore a quorum. */
function remedies({ stopped, paused, cut }: UnreachedVoters, missing: number, isSplit: boolean): readonly string[] {
  const reviving = [
    ...(stopped.length === 0 ? [] : [`start ${stopped.join(' or ')}`]),
    ...(paused.length === 0 ? [] : [`resume ${paused.join(' or ')}`]),
  ];
  if (isSplit) return [...(missing > 1 ? [] : reviving), healing(true)];
  if (missing > 1) return [`restore ${missing} of ${[...stopped, ...paused, ...cut].sort().join(', ')}`];
  return [...reviving, ...(cut.length === 0 ? [] : [`heal the link to ${cut.join(' or ')}`])];
}

export const diagnoses = {
  /** Separator between two sentences. */
  sentenceSeparator: ' ',
  /** Why a member did not respond. `ask` names a member that would. */
  past: {
    unknownEndpoint: (address: string, members: readonly string[]) =>
      `No member listens on ${address}. The endpoints are ${members.join(', ')}.`,
    isolatedClient: (client: number) => `This client was cut off from all members. “fault rejoin client ${client}” reconnects it.`,
    https: (address: string) => `The members do not use TLS: use ${address.replaceAll('https://', 'http://')}`,
    removed: (name: string, ask: string | undefined) => `${name} had been removed from the cluster.${advice([], ask)}`,
    stopped: (name: string, ask: string | undefined) => `${name} was not running.${advice(['start it'], ask)}`,
    paused: (name: string, ask: string | undefined) => `${name} was paused.${advice(['resume it'], ask)}`,
    fsync: (blocked: readonly string[], ask: string | undefined) =>
      `${listWithVerb(blocked, 'was', 'were')} blocked in fsync.${advice([repairing(blocked)], ask)}`,
    linkTo: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} could not reach the leader, ${leader}.${advice([healing(isSplit)], ask)}`,
    linkFrom: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} received no messages from the leader, ${leader}.${advice([healing(isSplit)], ask)}`,
    quorum: (name: string, reached: number, voters: number, needed: number) =>
      `${name} reached ${reached} of ${voters} voters, including itself; quorum is ${needed}.`,
    /** Used instead of `quorum` if the member's own messages did reach a quorum. */
    tooFewResponses: (name: string, answering: number, voters: number, needed: number) =>
      `${name} could send, but got responses from ${answering} of ${voters} voters, including itself; quorum is ${needed}.`,
    /** Follows `quorum` or `tooFewResponses`. */
    remedy: (voters: UnreachedVoters, ask: string | undefined, missing: number, isSplit: boolean) =>
      advice(remedies(voters, missing, isSplit), ask).trim(),
    blocked: (name: string, message: string, isHeld: boolean) =>
      `The network ${isHeld ? 'held' : 'dropped'} ${message || 'all'} messages on links that ${name} depended on.${advice(['heal those links'], undefined)}`,
    election: (name: string) => `No leader could commit at that point, but ${name} could reach a quorum. Retry.`,
    recovered: (name: string) => `By then, ${name} had a leader and a quorum again. Retry.`,
    timeoutTooShort: (name: string, seconds: string) =>
      `${name} had a leader and a quorum, but ${seconds} s is too short: try --command-timeout=5s.`,
  },
  /** Present-tense variants of `past`, for a fault that still lasts. */
  now: {
    stopped: (name: string, ask: string | undefined) => `${name} is not running: start it${orAsk(ask)}.`,
    paused: (name: string, ask: string | undefined) => `${name} is paused: resume it${orAsk(ask)}.`,
    fsync: (blocked: readonly string[], ask: string | undefined) =>
      `${listWithVerb(blocked, 'is', 'are')} blocked in fsync: ${repairing(blocked)}${orAsk(ask)}.`,
    linkTo: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} cannot reach the leader, ${leader}: ${healing(isSplit)}${orAsk(ask)}.`,
    linkFrom: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} receives no messages from the leader, ${leader}: ${healing(isSplit)}${orAsk(ask)}.`,
    quorum: (name: string, reached: number, voters: number, needed: number) =>
      `${name} reaches ${reached} of ${voters} voters, including itself; quorum is ${needed}.`,
    tooFewResponses: (name: string, answering: number, voters: number, needed: number) =>
      `${name} can send, but gets responses from ${answering} of ${voters} voters, including itself; quorum is ${needed}.`,
    remedy: (voters: UnreachedVoters, ask: string | undefined, missing: number, isSplit: boolean) => {
      const text = [...remedies(voters, missing, isSplit), ...(ask === undefined ? [] : [`connect to ${ask}`])].join(', or ');
      return text === '' ? '' : `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
    },
    blocked: (name: string, message: string, isHeld: boolean) =>
      `The network ${isHeld ? 'holds' : 'drops'} ${message || 'all'} messages on links that ${name} depends on: heal those links.`,
    afterWrite: 'The write may still be committed or lost.',
  },
  afterRead: 'A linearizable read waits until a quorum confirms the leader; --consistency=s reads the member’s local store.',
};
