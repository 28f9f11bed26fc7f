/**
 * The verdict "stuck": a majority is running and connected, but commits nothing. Its cause is read from the members' state and
 * rules.
 */
import { ZERO_ID } from '../../base/index.ts';
import { type Raft, raftEntryAt, raftLastIndex } from '../../engine/raft/index.ts';
import type { InlineRun } from '../driver/inlineDriver.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import { linksAmong, linksWithRules } from '../run/messageFaults.ts';
import type { SimTime } from '../run/scenario.ts';

/** A member, and the position of its last entry. */
interface LogEnd {
  readonly member: number;
  readonly term: number;
  readonly index: number;
}

export type StallCause =
  /**
   * Two members refuse each other's votes. With `crossedLogs`, the first has the later last term, and the second the longer log.
   */
  | { readonly type: 'keptVotes' | 'equalLogs' | 'crossedLogs'; readonly pair: readonly [LogEnd, LogEnd] }
  /** The leader's first uncommitted entry, which is from an older term. */
  | { readonly type: 'olderEntry'; readonly leader: number; readonly index: number; readonly term: number };

export interface Stall {
  /** Nothing is committed between these two times, and no fault happens. */
  readonly since: SimTime;
  readonly time: SimTime;
  /** The majority. All other members are down. */
  readonly members: readonly number[];
  readonly cause: StallCause | undefined;
}

interface RunningMember {
  readonly raft: Raft;
  readonly end: LogEnd;
}

/** The running members, if they are a majority and no link between them has a fault. */
export function connectedMajority({ hosts, kernel }: InlineRun): readonly number[] | undefined {
  const members = [...hosts.keys()].sort((a, b) => a - b);
  const links = linksAmong(members);
  const hasFault =
    links.some((link) => isLinkCut(linkOf(kernel.network, ...link))) ||
    linksWithRules(links, kernel.messageFaults.rules).length > 0;
  return hasFault || 2 * members.length <= kernel.scenario.members ? undefined : members;
}

/** The leader, unless a running member has a later term. */
export function currentLeader({ hosts }: InlineRun): { readonly member: number; readonly raft: Raft } | undefined {
  const running = [...hosts].map(([member, host]) => ({ member, raft: host.member.raft }));
  const term = Math.max(...running.map(({ raft }) => raft.term));
  return running.find(({ raft }) => raft.role === 'StateLeader' && raft.term === term);
}

export function stallCauseOf(run: InlineRun): StallCause | undefined {
  const leader = currentLeader(run);
  if (leader !== undefined) {
    const entry = raftEntryAt(leader.raft, leader.raft.log.committed + 1);
    if (entry === undefined || entry.term === leader.raft.term) return undefined;
    return { type: 'olderEntry', leader: leader.member, index: entry.index, term: entry.term };
  }
  const running = [...run.hosts].map(([member, host]): RunningMember => {
    const { raft } = host.member;
    const index = raftLastIndex(raft);
    return { raft, end: { member, index, term: raftEntryAt(raft, index)?.term ?? 0 } };
  });
  // By the correct rules, everyone would vote for the most up-to-date log.
  const [best, ...others] = running.sort(({ end: a }, { end: b }) => b.term - a.term || b.index - a.index || a.member - b.member);
  return best && others.map((other) => mutualRefusal(best, other)).find(Boolean);
}

function mutualRefusal(first: RunningMember, second: RunningMember): StallCause | undefined {
  const pair = [first.end, second.end] as const;
  if (keepsOtherVote(first, second) && keepsOtherVote(second, first)) return { type: 'keptVotes', pair };
  if (!refusesLog(first, second) || !refusesLog(second, first)) return undefined;
  return { type: first.end.term === second.end.term ? 'equalLogs' : 'crossedLogs', pair };
}

function keepsOtherVote({ raft }: RunningMember, candidate: RunningMember): boolean {
  return ![ZERO_ID, candidate.raft.id].includes(raft.rules.lab.voteInNewTerm?.(raft.vote) ?? ZERO_ID);
}

function refusesLog({ raft, end }: RunningMember, candidate: RunningMember): boolean {
  return !raft.rules.isUpToDate(candidate.end.term, candidate.end.index, end.term, end.index);
}
