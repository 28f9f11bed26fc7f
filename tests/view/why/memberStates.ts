/** The members' own state at any instant of a run, from a separate simulation that knows nothing of the event log. */
import { ZERO_ID } from '../../../src/base/index.ts';
import { type MemberId, raftLastIndex, raftTermAt } from '../../../src/engine/raft/index.ts';
import {
  advanceInline,
  cloneInlineRun,
  createInlineRun,
  type History,
  type InlineRun,
  linkOf,
  TICK,
} from '../../../src/sim/index.ts';

/** Returns the run just before any instant. It continues the nearest earlier copy. */
export function simulate({ run: { kernel } }: History): (time: number) => InlineRun {
  const copies = [createInlineRun(kernel.scenario, { journal: kernel.journal })];
  return (time) => {
    const index = copies.findLastIndex((copy) => copy.kernel.now <= time);
    const nearest = copies[index] as InlineRun; // the first copy is of time 0
    if (nearest.kernel.now === time) return nearest;
    const copy = cloneInlineRun(nearest);
    advanceInline(copy, time);
    copies.splice(index + 1, 0, copy);
    return copy;
  };
}

export type MemberState = NonNullable<ReturnType<typeof stateOf>>;

/** Members are ordinals. Undefined if the member has no process. */
export function stateOf({ hosts, kernel }: InlineRun, member: number) {
  const host = hosts.get(member);
  if (host === undefined) return undefined;
  const { raft } = host.member;
  const ordinal = (id: MemberId) => (id === ZERO_ID ? 0 : (kernel.places.get(id) ?? 0));
  const ordinals = (ids: readonly MemberId[]) => ids.map(ordinal).sort((a, b) => a - b);
  const { config, votes, progress } = raft.tracker;
  const peers = (matches: (peer: (typeof progress)[number]) => boolean) => ordinals(progress.filter(matches).map(({ id }) => id));
  const index = raftLastIndex(raft);
  return {
    member,
    host,
    server: host.member,
    role: raft.role,
    term: raft.term,
    vote: ordinal(raft.vote),
    lead: ordinal(raft.lead),
    commit: raft.log.committed,
    applied: host.member.appliedIndex,
    last: { term: raftTermAt(raft, index) ?? 0, index },
    /** 0 if it has no such entry in memory. */
    termAt: (at: number) => raftTermAt(raft, at) ?? 0,
    timeout: raft.randomizedElectionTimeout * TICK,
    voters: ordinals(config.voters),
    outgoing: ordinals(config.votersOutgoing),
    granted: ordinals([...votes].filter(([, isGranted]) => isGranted).map(([id]) => id)),
    rejected: ordinals([...votes].filter(([, isGranted]) => !isGranted).map(([id]) => id)),
    active: peers((peer) => peer.recentActive || peer.id === raft.id),
    holders: (at: number) => peers((peer) => peer.matchIndex >= at),
    progressOf: (peer: number) => progress.find(({ id }) => ordinal(id) === peer),
  };
}

export function statesOf(run: InlineRun): MemberState[] {
  return [...run.hosts.keys()].flatMap((member) => stateOf(run, member) ?? []);
}

export function isRunning({ hosts, kernel }: InlineRun, member: number): boolean {
  return hosts.has(member) && kernel.members[member - 1]?.isPaused === false;
}

export function isCut({ kernel }: InlineRun, from: number, to: number): boolean {
  return from !== to && linkOf(kernel.network, from, to).causes.length > 0;
}

/** The running members with which `member` can exchange messages, itself included. */
export function reachOf(run: InlineRun, member: number): number[] {
  return [...run.hosts.keys()].filter((other) => isRunning(run, other) && !isCut(run, member, other) && !isCut(run, other, member));
}
