/** The words for a call at a frame: its result, or that it is still open. */
import { formatResult, type Messages, type ResultTexts, resultNames } from '../../../i18n/index.ts';
import { asSeenByClient, type CallFrame, type Frame, resultOf } from '../../../view/index.ts';
import { DEFAULT_DRAWN, type Drawn } from '../views/drawnParts.ts';

/** @param hidesOutcomes leaves out what the client cannot know, except who holds a lock, which the Store shows too */
export function describeResult(frame: Frame, call: number, messages: Messages, hidesOutcomes = false): ResultTexts | undefined {
  const result = resultOf(frame, call);
  const shown = hidesOutcomes && result?.type !== 'lock' ? asSeenByClient(frame, result) : result;
  return shown && formatResult(messages, shown, resultNames(messages, frame));
}

export function describeCallState(
  frame: Frame,
  call: CallFrame,
  messages: Messages,
  hidesOutcomes = false,
  drawn: Drawn = DEFAULT_DRAWN,
): string {
  const { stage } = messages;
  // Otherwise a put's result is its revision.
  if (!drawn.storeDetails && call.kind === 'put' && call.state === 'ok') return 'OK';
  const result = describeResult(frame, call.id, messages, hidesOutcomes);
  const isWaiting = result === undefined && call.state === 'open';
  // "Renewed" would suggest that the keep-alives continue.
  if (frame.faults.pausedClients.includes(call.client) && (isWaiting || resultOf(frame, call.id)?.type === 'leaseRenewed'))
    return stage.paused;
  if (!isWaiting) return result?.short ?? stage.callState.ended;
  return call.kind === 'watch' ? stage.watching : stage.callState.open;
}
