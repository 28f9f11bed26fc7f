/** Folds (reduces) trace rows into the view state, one row at a time and forward only. */
import {
  AnswerRow,
  CallRow,
  DropRow,
  EndRow,
  isFault,
  isLinked,
  LinkRow,
  linkIndex,
  MESSAGE_CODE,
  PEER_TIMEOUT,
  pairIndex,
  ROW_KIND,
  type Row,
  SendRow,
} from '../sim/index.ts';
import { afterRow, beforeRow, settleChanges } from './changes/foldChanges.ts';
import { dropReceived, foldPhase, foldRefusedConnection, loseForwarded } from './fold/callPhases.ts';
import { beginCall, callState, settleCalls, updateCall } from './fold/calls.ts';
import { foldFaultySync } from './fold/faults/machine.ts';
import { describeFault, foldFault } from './fold/faults/table.ts';
import { attachCommitIndex, attachRefusal } from './fold/flightContents.ts';
import { flightOf, foldMessageFault, foldSend, isPlainHeartbeat, loseFlight, settleFlights } from './fold/flights.ts';
import { beginLockCall, endLockCall, pauseLockSessions } from './fold/lockSessions.ts';
import { foldRejection } from './fold/logRepair.ts';
import { foldMember, foldRefusal, resetVote } from './fold/members.ts';
import { foldOperations } from './fold/operations.ts';
import type { Fold, FoldContext } from './fold/state.ts';

const SENT = { type: 'sent' } as const;
/** Above this number of messages in flight, work that visits all of them is done less often. */
const MANY_FLIGHTS = 2_048;
/** During a long fold, messages that have arrived are cleared after this many rows. */
const SETTLE_INTERVAL = 256;

/** Applies the next row. */
export function foldRow(fold: Fold, row: Row, context: FoldContext): void {
  settleChanges(fold, row.time, context);
  if (isDue(fold, SETTLE_INTERVAL)) settleFold(fold, row.time);
  fold.position++;
  beforeRow(fold, row, context);
  foldState(fold, row, context);
  foldOperations(fold, row, context);
  afterRow(fold, row, context);
}

/**
 * Whether work that visits every message in flight is due. With thousands of them the interval grows in proportion, or folding a
 * run whose messages multiply would take quadratic time and memory.
 */
export function isDue({ position, flights }: Fold, interval: number): boolean {
  return position % (flights.size > MANY_FLIGHTS ? Math.max(interval, 2 ** Math.ceil(Math.log2(flights.size))) : interval) === 0;
}

function foldState(fold: Fold, row: Row, context: FoldContext): void {
  const member = fold.members[row.a - 1];
  switch (row.kind) {
    case ROW_KIND.action:
      foldAction(fold, row, context);
      break;
    case ROW_KIND.link:
      foldLink(fold, row);
      break;
    case ROW_KIND.send:
      if (SendRow.code(row) === MESSAGE_CODE.preVote || SendRow.code(row) === MESSAGE_CODE.vote) resetVote(fold, row.a, row.b);
      foldSend(fold, row);
      if (SendRow.code(row) === MESSAGE_CODE.reject) foldRejection(fold, row);
      return;
    case ROW_KIND.copy:
      fold.flights.set(row.ref, flightOf(row));
      break;
    case ROW_KIND.messageFault:
      foldMessageFault(fold, row, context);
      break;
    case ROW_KIND.lost: {
      const flight = fold.flights.get(row.ref);
      if (flight !== undefined) loseFlight(fold, { ...flight, lostAt: row.time });
      if (flight !== undefined && isPlainHeartbeat(flight)) return;
      loseForwarded(fold, row.ref);
      break;
    }
    case ROW_KIND.faultySync:
      foldFaultySync(fold, row);
      break;
    case ROW_KIND.refusal:
      foldRefusal(fold, row);
      attachRefusal(fold, row);
      break;
    case ROW_KIND.call:
      updateCall(fold, row.ref, {
        member: row.b,
        sentAt: row.time,
        arrivesAt: CallRow.arrivesAt(row),
        answer: undefined,
        phase: SENT,
        index: 0,
        term: 0,
      });
      break;
    case ROW_KIND.phase:
      foldPhase(fold, row);
      break;
    case ROW_KIND.drop:
      if (!DropRow.isRequest(row)) return;
      foldRefusedConnection(fold, row);
      break;
    case ROW_KIND.answer:
      updateCall(fold, row.ref, {
        answer: {
          sentAt: row.time,
          arrivesAt: AnswerRow.arrivesAt(row),
          ok: AnswerRow.outcome(row) !== 'error',
          isCompareFailed: AnswerRow.outcome(row) === 'compareFailed',
        },
      });
      break;
    case ROW_KIND.end:
      updateCall(fold, row.ref, { state: callState(EndRow.outcomeCode(row)), endedAt: row.time });
      endLockCall(fold, fold.calls.get(row.ref));
      break;
    default:
      if (member === undefined) return;
      foldMember(fold, member, row, context);
      member.version++;
      if (row.kind === ROW_KIND.commit) attachCommitIndex(fold, row);
      if (row.kind === ROW_KIND.stop) dropReceived(fold, row);
      if (row.kind === ROW_KIND.timer) return;
  }
  fold.revision++;
}

/** Removes the messages and calls that are no longer visible at `time`, after recording which followers each leader has heard. */
export function settleFold(fold: Fold, time: number): void {
  settleFlights(fold, time);
  settleCalls(fold, time);
}

function foldLink(fold: Fold, row: Row): void {
  const { a, b, time } = row;
  const pair = pairIndex(a, b);
  const wasLinked = isLinked(fold.cut, a, b);
  fold.cut[linkIndex(a, b)] = LinkRow.isCut(row);
  fold.topology++;
  const isLinkedNow = isLinked(fold.cut, a, b);
  if (wasLinked && !isLinkedNow) fold.linkCutAt[pair] = time;
  else if (!wasLinked && isLinkedNow) {
    const linkCutAt = fold.linkCutAt[pair] ?? 0;
    // The connection was lost if the cut outlasted the transport's timeout, or if either process has restarted since.
    const wasDisconnected =
      time - linkCutAt >= PEER_TIMEOUT || [a, b].some((one) => (fold.members[one - 1]?.since ?? 0) > linkCutAt);
    if (wasDisconnected) fold.linkRestoredAt[pair] = time;
  }
}

function foldAction(fold: Fold, row: Row, context: FoldContext): void {
  const action = context.actions.get(row.ref);
  if (action === undefined) return;
  if (action.type === 'pauseClient') pauseLockSessions(fold, action.client, row.time);
  if (isFault(action)) {
    foldFault(fold, action, row.time);
    fold.lastFault = { at: row.time, description: describeFault(action) };
  } else if (action.type === 'call') {
    beginCall(fold, action, row.time);
    const partOf = beginLockCall(fold, action, row.time);
    if (partOf !== undefined)
      updateCall(fold, action.call, { partOf, watched: undefined, isBackground: partOf.step === 'keepAlive' });
  }
}
