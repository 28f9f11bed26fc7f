/** Quorum status of a log conflict: members hold entries of different terms at the same index. */
import { firstWhere } from '../../base/index.ts';
import { claimOverwrites, isActive, modelOf } from '../availability/index.ts';
import { holds, outlookOf } from '../facts/fate.ts';
import { islandOf } from '../facts/islands.ts';
import { leaderWithQuorum } from '../facts/leader.ts';
import type { Fill, Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm, namesOf } from '../frame/lookup.ts';
import { isPresent } from '../frame/membership.ts';
import { fillAt } from '../selectors/logGrid.ts';
import type { ConflictingEntry, QuorumStatusData } from './types.ts';
import { nameEntry } from './voterLists.ts';

/** @param running consider only running members, because a stale entry on a stopped member's disk is less urgent */
export function logConflictStatus(frame: Frame, running: boolean): QuorumStatusData | undefined {
  const index = contestedIndex(frame, running);
  if (index === 0) return undefined;
  const leader = leaderWithQuorum(frame);
  const members = comparableMembers(frame).filter((member) => fillAt(member, index) !== undefined);
  const terms = [...new Set(members.map(({ log }) => logTerm(log, index)))].sort((a, b) => a - b);
  const entries = terms.map((term): ConflictingEntry => {
    const holders = members.filter((member) => holds(member, { term, index }));
    const fate = outlookOf(frame, { term, index });
    const copies = holders.map((member) => ({ member, index }));
    return {
      entry: nameEntry(frame, term, index),
      fill: bestFill(holders, index),
      holders: namesOf(holders),
      onDisk: holders.filter((member) => member.isVoter && member.durableIndex >= index).length,
      disks: holders.filter((member) => member.durableIndex >= index).length,
      fate,
      ...(fate !== 'committed' && holders.some(({ lost }) => lost?.from === index) && { wasCommitted: true }),
      claims: fate === 'replaced' && leader !== undefined ? claimOverwrites(modelOf(frame), leader, copies) : [],
      island: minorityIsland(frame, holders),
    };
  });
  return { type: 'logConflict', index, needed: frame.quorum, entries, leader: leader?.name ?? '' };
}

/** No leader of a forced new cluster overwrites the logs of the cluster that it replaced. */
function comparableMembers(frame: Frame): readonly MemberFrame[] {
  return frame.members.filter((member) => isPresent(member) && member.former === undefined);
}

/** The label of the island that contains all running holders, if that island has no quorum. */
function minorityIsland(frame: Frame, holders: readonly MemberFrame[]): string {
  const islands = new Set(holders.flatMap((member) => islandOf(frame, member.ordinal) ?? []));
  const [island] = islands;
  return islands.size === 1 && island !== undefined && !island.hasQuorum ? island.label : '';
}

const FILLS: readonly Fill[] = ['memory', 'disk', 'committed', 'applied'];

function bestFill(holders: readonly MemberFrame[], index: number): Fill {
  return FILLS.findLast((fill) => holders.some((member) => fillAt(member, index) === fill)) ?? 'memory';
}

/** The lowest index at which two members hold different entries; logs that agree at an index agree below it. Raft §5.3. */
function contestedIndex(frame: Frame, running: boolean): number {
  const members = comparableMembers(frame).filter((member) => !running || isActive(frame, member));
  let lowest = 0;
  for (const [at, a] of members.entries()) {
    for (const b of members.slice(at + 1)) {
      const index = firstDifference(a, b);
      if (index !== 0 && (lowest === 0 || index < lowest)) lowest = index;
    }
  }
  return lowest;
}

function firstDifference(a: MemberFrame, b: MemberFrame): number {
  const end = Math.min(logEnd(a.log), logEnd(b.log));
  // Entries that either has compacted were committed, so they are equal. Raft §7.
  const first = Math.max(a.firstIndex, b.firstIndex);
  if (end < first || logTerm(a.log, end) === logTerm(b.log, end)) return 0;
  // By the log matching property the logs agree up to some index and differ from there on.
  return first + firstWhere(end - first, (i) => logTerm(a.log, first + i) !== logTerm(b.log, first + i));
}
