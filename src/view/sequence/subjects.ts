/**
 * Lists the events that an exchange (`../exchange`) can be about, while the index is built. A search backwards would be slow
 * under a workload.
 */
import { AnswerRow, isPageLookUp, MESSAGE_CODE, ROW_KIND, RoleRow, type Row, SendRow } from '../../sim/index.ts';
import { ROLES } from '../fold/members.ts';
import type { Recording } from '../fold/traceRecording.ts';

/** The lists hold event ids, ascending. */
export interface Subjects {
  /** The user's requests and their endings, won elections, and repairs of a member's term or log. */
  readonly ids: number[];
  /** The moments at which a member became a pre-candidate or a candidate, or a leader stepped down. */
  readonly campaigns: number[];
  /** The part of `ids` that belongs to each call. */
  readonly idsOfCall: Map<number, number[]>;
  /** The members whose latest role was leader. */
  readonly leaders: Set<number>;
  /** Each member's latest commit index. */
  readonly commitIndexes: Map<number, number>;
}

/** The part of the sequence index that is read here. */
interface IndexSoFar {
  readonly recording: Recording;
  readonly subjects: Subjects;
  readonly orderOfCall: ReadonlyMap<number, number>;
  readonly columns: { readonly from: Int16Array };
}

export function createSubjects(): Subjects {
  return { ids: [], campaigns: [], idsOfCall: new Map(), leaders: new Set(), commitIndexes: new Map() };
}

/** @param id of the event that the index has just made from the row */
export function addSubject(index: IndexSoFar, row: Row, id: number): void {
  const { subjects } = index;
  switch (row.kind) {
    case ROW_KIND.commit:
      subjects.commitIndexes.set(row.a, row.index);
      return;
    case ROW_KIND.send:
      if (isCatchUp(subjects, row)) subjects.ids.push(id);
      return;
    case ROW_KIND.truncate:
    case ROW_KIND.snapshot:
      subjects.ids.push(id);
      return;
    case ROW_KIND.stop:
      subjects.leaders.delete(row.a);
      return;
    case ROW_KIND.role:
      addRole(subjects, row, id);
      return;
    case ROW_KIND.call:
    case ROW_KIND.answer:
    case ROW_KIND.end:
      addCallEvent(index, row, id);
  }
}

function addRole({ ids, campaigns, leaders }: Subjects, row: Row, id: number): void {
  const role = ROLES[RoleRow.code(row)];
  const wasLeader = leaders.delete(row.a);
  if (role === 'leader') leaders.add(row.a);
  if (RoleRow.leader(row) !== 0) ids.push(id);
  else if (wasLeader || role !== 'follower') campaigns.push(id);
}

/** Whether a leader sends entries that it has already committed. */
function isCatchUp({ commitIndexes }: Subjects, row: Row): boolean {
  if (SendRow.code(row) !== MESSAGE_CODE.append || SendRow.isLost(row)) return false;
  return row.index - SendRow.entryCount(row) < (commitIndexes.get(row.a) ?? 0);
}

function addCallEvent({ subjects, recording, orderOfCall, columns }: IndexSoFar, row: Row, id: number): void {
  const action = recording.actions.get(orderOfCall.get(row.ref) ?? -1);
  if (action?.type !== 'call' || action.request.type === 'leaseKeepAlive' || isPageLookUp(action)) return;
  const earlier = subjects.idsOfCall.get(row.ref) ?? [];
  // The first message of a stream answers its request. The later ones belong to the writes that caused them.
  const isAnswered = (columns.from[earlier.at(-1) ?? id] ?? 0) > 0;
  if (row.kind === ROW_KIND.answer && AnswerRow.outcome(row) === 'stream' && isAnswered) return;
  earlier.push(id);
  subjects.idsOfCall.set(row.ref, earlier);
  subjects.ids.push(id);
}
