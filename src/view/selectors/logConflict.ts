/** Finds a conflict between logs: members hold entries of different terms at the same index. */
import { firstWhere } from '../../base/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm, namesOf } from '../frame/lookup.ts';
import { isPresent } from '../frame/membership.ts';
import { fillAt } from './logGrid.ts';

export interface LogConflict {
  readonly index: number;
  /** The terms at that index in ascending order, each with the members that hold it. */
  readonly terms: readonly { readonly term: number; readonly members: readonly string[]; readonly isCommitted: boolean }[];
  /** No entry has been committed at that index. */
  readonly isUndecided: boolean;
}

/** Returns the conflict at the lowest index. Logs that agree at an index agree below it. Raft §5.3. */
export function logConflictOf(frame: Frame): LogConflict | undefined {
  // No leader of a forced new cluster overwrites the logs of the cluster that it replaced.
  const members = frame.members.filter((member) => isPresent(member) && member.former === undefined);
  const indexes = members.flatMap((one, at) => members.slice(at + 1).flatMap((other) => firstDifference(one, other) ?? []));
  if (indexes.length === 0) return undefined;
  const index = Math.min(...indexes);
  const holders = members.filter((member) => fillAt(member, index) !== undefined);
  const terms = [...new Set(holders.map(({ log }) => logTerm(log, index)))].sort((a, b) => a - b);
  const entries = terms.map((term) => {
    const ofTerm = holders.filter(({ log }) => logTerm(log, index) === term);
    return { term, members: namesOf(ofTerm), isCommitted: ofTerm.some(({ commitIndex }) => commitIndex >= index) };
  });
  return { index, terms: entries, isUndecided: frame.highestCommitIndex < index };
}

function firstDifference(a: MemberFrame, b: MemberFrame): number | undefined {
  const end = Math.min(logEnd(a.log), logEnd(b.log));
  // Entries that either has compacted were committed, so they are equal. Raft §7.
  const first = Math.max(a.firstIndex, b.firstIndex);
  if (end < first || logTerm(a.log, end) === logTerm(b.log, end)) return undefined;
  // By the log matching property the logs agree up to some index and differ from there on.
  return first + firstWhere(end - first, (i) => logTerm(a.log, first + i) !== logTerm(b.log, first + i));
}
