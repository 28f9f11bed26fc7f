/** Selects the lookup tables of a member, or of the cluster, at a time. Most runs have only one set. */
import type { CallIndex, EndedCall } from './callIndex.ts';
import type { Frame, MemberFrame } from './frame.ts';
import type { Histories, LogTables } from './logTypes.ts';

/** In place of an ordinal. The cluster's tables are those of its latest leader. */
export const CLUSTER = 0;

export function tablesAt({ switches, roots }: Histories, member: number, time: number): LogTables {
  return switches.findLast((each) => each.member === member && each.time <= time)?.tables ?? roots[0];
}

/** The tables of a member's own store. */
export function tablesOn(frame: Frame, { ordinal }: MemberFrame): Pick<Frame, 'changes' | 'changesAt' | 'revisionAt'> {
  const { tables } = frame.callIndex;
  return tables.switches.length === 0 ? frame : tablesAt(tables, ordinal, frame.time);
}

/** The texts of a member's own log. */
export function textsOn(frame: Pick<Frame, 'texts'>, { former, lost }: MemberFrame): Frame['texts'] {
  return (former ?? lost ?? frame).texts;
}

/** The tables of the store that has answered a call. */
export function tablesOfCall({ tables }: CallIndex, { result }: EndedCall): LogTables {
  return tablesAt(tables, result.member, result.at);
}
