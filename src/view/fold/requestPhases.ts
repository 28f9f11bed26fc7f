/** Folds the attempts, the phases and the entry of each request. */
import {
  AnswerRow,
  AppendRow,
  type CallAction,
  isWorkloadCall,
  MESSAGE_CODE,
  PhaseRow,
  ROW_KIND,
  type Row,
  SendRow,
} from '../../sim/index.ts';
import { entryText, entryTextOn, isOwnEntry } from '../frame/entryTexts.ts';
import { logTerm } from '../frame/lookup.ts';
import { enterPhase, type RequestOperation } from '../frame/operations.ts';
import { type Fold, type FoldContext, type FoldedMember, textsOf } from './state.ts';

/** Streams have no end, and the trace does not link a replacement to its two entries. */
const UNTRACKED_REQUESTS: readonly CallAction['request']['type'][] = ['watch', 'leaseKeepAlive', 'memberReplace'];

const REQUEST_ROWS: ReadonlySet<number> = new Set(
  (['call', 'phase', 'role', 'append', 'config', 'commit', 'apply', 'answer', 'end', 'lost', 'messageFault'] as const).map(
    (kind) => ROW_KIND[kind],
  ),
);
const READ_MESSAGES: readonly number[] = [MESSAGE_CODE.readIndex, MESSAGE_CODE.heartbeatRead, MESSAGE_CODE.readIndexAnswer];

export function concernsRequests(row: Row): boolean {
  return row.kind === ROW_KIND.send ? READ_MESSAGES.includes(SendRow.code(row)) : REQUEST_ROWS.has(row.kind);
}

/** Undefined for a call that is not tracked. */
export function requestOf(fold: Fold, { call: id, request, endpoints: [member = 0] }: CallAction): RequestOperation | undefined {
  const call = fold.calls.get(id);
  if (call === undefined || isWorkloadCall(id) || UNTRACKED_REQUESTS.includes(request.type)) return undefined;
  const unlessWrite = request.type === 'range' && !request.serializable ? 'read' : 'local';
  const type = ['put', 'delete', 'txn', 'compaction'].includes(call.kind) ? 'write' : unlessWrite;
  return attempt(fold, { type, call }, member, call.begunAt);
}

/** An attempt starts the phases anew. It has its own id, so that the phase table keeps those of the earlier ones. */
function attempt(
  fold: Fold,
  earlier: Pick<RequestOperation, 'type' | 'call' | 'election' | 'failedAttempts'>,
  member: number,
  time: number,
): RequestOperation {
  const isForwarded = fold.members[member - 1]?.role !== 'leader';
  const id = `call ${earlier.call.id} ${time}`;
  return { ...earlier, id, version: 0, member, isForwarded, begunAt: time, phase: 'asked', starts: { asked: time } };
}

function nextAttempt(fold: Fold, before: RequestOperation, { b: member, time }: Row): RequestOperation {
  const { type, call, election } = before;
  const { count = 0, firstMember = before.member } = before.failedAttempts ?? {};
  const failedAttempts = time > call.begunAt ? { count: count + 1, firstMember } : undefined;
  return attempt(fold, { type, call, election, failedAttempts }, member, time);
}

/** Undefined if the row does not change the request. */
export function requestAfter(fold: Fold, request: RequestOperation, row: Row, context: FoldContext): RequestOperation | undefined {
  const { call, phase } = request;
  if (call.state === 'ok' && phase !== 'replicating') return undefined;
  const isOwn = row.ref === call.id;
  if (row.kind === ROW_KIND.call) return isOwn ? nextAttempt(fold, request, row) : undefined;
  if (row.kind === ROW_KIND.end) return isOwn ? { ...request, call: fold.calls.get(row.ref) ?? call } : undefined;
  if (row.kind === ROW_KIND.role) return afterElection(fold, request, row);
  // A login is a read and a write of its own.
  if (call.state === 'open' && fold.calls.get(call.id)?.phase.type === 'login') return undefined;
  if (row.kind === ROW_KIND.phase) return isOwn ? afterPhaseRow(fold, request, row) : undefined;
  const member = fold.members[row.a - 1];
  return (member && writeAfter(fold, request, member, row, context)) ?? readAfter(fold, request, row);
}

function afterElection(fold: Fold, request: RequestOperation, { a: leader, time: at }: Row): RequestOperation | undefined {
  const winner = fold.members[leader - 1];
  // A member that has not heard of its entry's commit needs a leader to tell it.
  const knowsCommit =
    'committed' in request.starts && (fold.members[request.member - 1]?.commitIndex ?? 0) >= (request.entry?.index ?? 0);
  const isUndecided = request.call.state === 'open' && !knowsCommit && !('reading' in request.starts);
  const hasWon = winner?.role === 'leader' && winner.changedAt === at;
  return isUndecided && hasWon ? { ...request, election: { leader, term: winner.term, at } } : undefined;
}

function afterPhaseRow(fold: Fold, request: RequestOperation, row: Row): RequestOperation | undefined {
  if (row.a !== request.member || request.entry !== undefined) return undefined;
  const isForwarded = fold.members[row.a - 1]?.role !== 'leader';
  switch (PhaseRow.phase(row)) {
    case 'leader':
      return { ...request, type: 'write', isForwarded, hasAwaitedLeader: true };
    case 'alarm':
      return { ...request, type: 'write', isForwarded, raisesAlarm: true };
    case 'proposed':
    case 'forwarded':
      return { ...request, type: 'write', isForwarded };
    case 'readIndex': {
      const read = { ...request, type: 'read', isForwarded } as const;
      return isForwarded ? read : enterPhase(read, 'confirmingRead', row.time);
    }
    case 'apply':
      return request.type === 'read' && request.phase !== 'reading' ? enterPhase(request, 'reading', row.time) : undefined;
    default:
      return undefined;
  }
}

/** A write goes on after its client has stopped waiting. `member` is the row's. */
function writeAfter(
  fold: Fold,
  write: RequestOperation,
  member: FoldedMember,
  row: Row,
  context: FoldContext,
): RequestOperation | undefined {
  const { entry, phase, call } = write;
  if (row.kind === ROW_KIND.append) return 'committed' in write.starts ? undefined : afterAppend(fold, write, member, row, context);
  if (entry === undefined) return undefined;
  if (row.index < entry.index) {
    const isReconfigured = row.kind === ROW_KIND.config && row.a === entry.leader && phase === 'replicating';
    return isReconfigured ? { ...write, entry: { ...entry, config: member.config ?? fold.config } } : undefined;
  }
  const isCommit = row.kind === ROW_KIND.commit && phase === 'replicating';
  const isApply =
    row.kind === ROW_KIND.apply && phase === 'committed' && row.a === write.member && write.appliedLateAt === undefined;
  if (!isCommit && !isApply) return undefined;
  if ((logTerm(member.log, entry.index) || logTerm(fold.committed, entry.index)) !== entry.term) return undefined;
  // After a wipe or in a new cluster, another entry may have the same term and index.
  if (entryText(textsOf(context, member.generation, row.time), entry.term, entry.index)?.call !== call.id) return undefined;
  if (isCommit) return enterPhase(write, 'committed', row.time);
  const canRespond = call.state === 'open' && member.since <= write.begunAt;
  return canRespond ? enterPhase(write, 'answered', row.time) : { ...write, appliedLateAt: row.time };
}

/** A request can get several entries. The first one counts, for as long as the leader has it. */
function afterAppend(
  fold: Fold,
  write: RequestOperation,
  leader: FoldedMember,
  row: Row,
  context: FoldContext,
): RequestOperation | undefined {
  if (write.type !== 'write' || leader.role === 'follower' || AppendRow.isFromDisk(row)) return undefined;
  if (write.entry !== undefined && logTerm(leader.log, write.entry.index) === write.entry.term) return undefined;
  const texts = textsOf(context, leader.generation, row.time);
  for (let index = row.index; index < row.index + AppendRow.count(row); index++) {
    const text = entryTextOn(texts, row.term, index, row.a);
    if (text?.call !== write.call.id || !isOwnEntry(text, write.call.isLogin)) continue;
    const entry = { leader: row.a, term: row.term, index, config: leader.config ?? fold.config };
    return enterPhase({ ...write, entry, isForwarded: row.a !== write.member }, 'replicating', row.time);
  }
  return undefined;
}

/** A member asks once for all its waiting reads, and the messages name no call. */
function readAfter(fold: Fold, read: RequestOperation, row: Row): RequestOperation | undefined {
  const { readRequest, phase, member } = read;
  if (read.type === 'write' || read.call.state !== 'open' || phase === 'reading') return undefined;
  const isAnswered = row.kind === ROW_KIND.answer && row.ref === read.call.id && AnswerRow.outcome(row) !== 'error';
  if (isAnswered && read.type === 'read') return enterPhase(read, 'reading', row.time);
  const message = readRequest && fold.flights.get(readRequest.id);
  if (message?.lostAt !== undefined) return { ...read, readRequest: undefined };
  if (row.kind !== ROW_KIND.send || (fold.calls.get(read.call.id)?.arrivesAt ?? 0) > row.time) return undefined;
  const code = SendRow.code(row);
  if (code === MESSAGE_CODE.readIndex)
    return row.a === member && !SendRow.isLost(row) ? { ...read, readRequest: { id: row.ref, to: row.b } } : undefined;
  const hasRequest = readRequest?.to === row.a && (message?.arrivesAt ?? 0) <= row.time;
  if (read.type !== 'read' || !hasRequest) return undefined;
  if (code === MESSAGE_CODE.readIndexAnswer) return row.b === member ? enterPhase(read, 'reading', row.time) : undefined;
  return phase === 'asked' ? enterPhase(read, 'confirmingRead', row.time) : undefined;
}
