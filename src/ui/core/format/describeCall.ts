/** The words for a call at a frame: its result, or where it waits. */
import { formatResult, type Messages, type ResultTexts, resultNames } from '../../../i18n/index.ts';
import { asSeenByClient, type CallFrame, type Frame, requestStateOf, resultOf } from '../../../view/index.ts';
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
  const result = describeResult(frame, call.id, messages, hidesOutcomes);
  // A put's own label is its revision.
  if (call.kind === 'put' && call.state === 'ok') return drawn.storeDetails && result ? `OK · ${result.short}` : 'OK';
  const missed = call.watch?.isBehind && call.state === 'open' && !hidesOutcomes ? call.watch.awaited + call.watch.unread : 0;
  if (missed > 0) return stage.eventsBehind(missed);
  const isWaiting = result === undefined && call.state === 'open';
  // "Renewed" would suggest that the keep-alives continue.
  if (frame.faults.pausedClients.includes(call.client) && (isWaiting || resultOf(frame, call.id)?.type === 'leaseRenewed'))
    return stage.paused;
  if (!isWaiting) return result?.short ?? stage.callState.ended;
  const isWatching = call.kind === 'watch' && !call.watch?.isBroken && frame.members[call.member - 1]?.health === 'up';
  if (isWatching) return stage.watching;
  return (!hidesOutcomes && describeWait(frame, call, stage.requestState, drawn)) || stage.callState.open;
}

/** Undefined while the request or its response is on its way, and where the words would name a part that is not drawn. */
function describeWait(frame: Frame, call: CallFrame, texts: Messages['stage']['requestState'], drawn: Drawn): string | undefined {
  const state = call.answer === undefined || call.kind === 'watch' ? requestStateOf(frame, call) : undefined;
  switch (state?.type) {
    case 'notConnected':
      return call.begunAt < frame.time ? texts.notConnected : undefined;
    case 'notRunning':
      return texts.notRunning(state.member, state.isPaused);
    case 'noLeader':
      return drawn.roles && texts.noLeader;
    case 'forwarded':
      return drawn.roles && texts[state.status === 'lost' || state.status === 'dropped' ? 'lost' : 'forwarded'](state.to);
    case 'readIndex':
      return state.leader === state.member ? drawn.commit && texts.majority : drawn.roles && texts.asksLeader(state.leader);
    case 'appended':
      return drawn.commit && texts.majority;
    case 'committed':
      return drawn.commit && texts.committed;
    case 'readApply':
      return drawn.commit && texts.behind(state.member);
    default:
      return undefined;
  }
}
