/** Follows a leadership transfer until the successor is elected or the transfer has failed. Thesis §3.10. */
import { deepEqual, memberName } from '../../base/index.ts';
import { MESSAGE_CODE, type Row, SendRow } from '../../sim/index.ts';
import { modelOf, statusOf } from '../availability/index.ts';
import { type Fold, type FoldContext, isFormer } from '../fold/state.ts';
import type { ChangeData, OpenTransfer } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { transferOf } from '../frame/membership.ts';
import { addChange, type Instant } from './instant.ts';

type TransferState = 'open' | 'completed' | 'timedOut' | 'failed';

/** Call for each row that sends a message. Returns whether it shows a new transfer. */
export function beginTransfer(fold: Fold, row: Row, context: FoldContext): boolean {
  const successor = successorAt(fold, row, context);
  if (successor === 0) return false;
  const state = fold.changeState;
  const earlier = state.cluster.transfer;
  const transfer: OpenTransfer = { from: memberName(row.a), to: memberName(successor), term: row.term };
  if (deepEqual(earlier, transfer)) return false;
  if (earlier !== undefined && earlier.to !== transfer.to) addChange(fold, failureOf(earlier, 'failed'));
  state.cluster = { ...state.cluster, transfer };
  addChange(fold, { type: 'transfer', to: transfer.to });
  return true;
}

/**
 * The member to which the row's sender is handing over; 0 = none. A lagging successor gets no MsgTimeoutNow until it has caught up,
 * so that transfer is read from the leader's status at its next heartbeat.
 */
function successorAt(fold: Fold, row: Row, { statuses }: FoldContext): number {
  const code = SendRow.code(row);
  if (code === MESSAGE_CODE.timeoutNow) return row.b;
  if (code !== MESSAGE_CODE.heartbeat && code !== MESSAGE_CODE.heartbeatRead) return 0;
  const sender = fold.members[row.a - 1];
  // The transfer of a replaced leader has ended, although that leader may not know it.
  if (sender === undefined || isFormer(fold, sender) || row.a !== fold.led.member || row.term !== fold.led.term) return 0;
  return statuses.findLast(({ member, time }) => member === row.a && time <= row.time)?.transferee ?? 0;
}

/** Call at every row while a transfer is open. Giving up has no row, but the leader sends heartbeats at the same tick. */
export function endTransfer({ fold, frame }: Instant): readonly ChangeData[] {
  const state = fold.changeState;
  const { transfer } = state.cluster;
  if (transfer === undefined) return [];
  const outcome = stateOf(frame(), transfer);
  if (outcome === 'open') return [];
  state.cluster = { ...state.cluster, transfer: undefined };
  return outcome === 'completed' ? [] : [failureOf(transfer, outcome)];
}

function failureOf({ from, to }: OpenTransfer, outcome: TransferState): ChangeData {
  return { type: 'transferFailed', from, to, isTimedOut: outcome === 'timedOut' };
}

function stateOf(frame: Frame, { from, to, term }: OpenTransfer): TransferState {
  const leader = frame.members.find(({ name, health }) => name === from && health === 'up');
  const successor = frame.members.find(({ name }) => name === to);
  const isInNextTerm = successor?.health === 'up' && successor.term === term + 1;
  if (isInNextTerm && successor.role === 'leader') return 'completed';
  if (frame.lastLedTerm > term) return 'failed';
  if (leader?.role === 'leader' && leader.term === term) {
    if (statusOf(modelOf(frame), leader)?.transferee !== undefined) return 'open';
    // A leader also drops the transfer to a member that it has removed.
    return successor?.isVoter ? 'timedOut' : 'failed';
  }
  const isCampaigning = isInNextTerm && successor.role === 'candidate';
  return isCampaigning || transferOf(frame) !== undefined ? 'open' : 'failed';
}
