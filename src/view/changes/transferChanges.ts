/** Follows a leadership transfer from its MsgTimeoutNow, until the successor is elected or the transfer has failed. Thesis §3.10. */
import type { Row } from '../../sim/index.ts';
import { modelOf, statusOf } from '../availability/index.ts';
import type { Fold } from '../fold/state.ts';
import type { ChangeData, OpenTransfer } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { transferOf } from '../frame/membership.ts';
import { addChange, type Instant } from './instant.ts';

type TransferState = 'open' | 'completed' | 'timedOut' | 'failed';

/** Call for the row that sends a MsgTimeoutNow. */
export function beginTransfer(fold: Fold, row: Row): void {
  const state = fold.changeState;
  const earlier = state.cluster.transfer;
  const transfer: OpenTransfer = { from: `n${row.a}`, to: `n${row.b}`, term: row.term };
  if (earlier !== undefined && earlier.to !== transfer.to) addChange(fold, failureOf(earlier, 'failed'));
  state.cluster = { ...state.cluster, transfer };
  addChange(fold, { type: 'transfer', to: transfer.to });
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
    if (statusOf(modelOf(frame), leader)?.isTransferring) return 'open';
    // A leader also drops the transfer to a member that it has removed.
    return successor?.isVoter ? 'timedOut' : 'failed';
  }
  const isCampaigning = isInNextTerm && successor.role === 'candidate';
  return isCampaigning || transferOf(frame) !== undefined ? 'open' : 'failed';
}
