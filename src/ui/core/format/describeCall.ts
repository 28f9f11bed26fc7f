/** The words for a call at a frame: its result, or where it waits. */
import { formatResult, type Messages, type ResultTexts } from '../../../i18n/index.ts';
import {
  asSeenByClient,
  type CallFrame,
  type Frame,
  hasStalled,
  isBetweenRequests,
  requestStateOf,
  resultOf,
  steadyResultOf,
} from '../../../view/index.ts';
import { DEFAULT_DRAWN, type Drawn } from '../views/drawnParts.ts';

/** @param hidesOutcomes leaves out what the client cannot know, except who holds a lock, which the Store shows too */
export function describeResult(
  frame: Frame,
  call: number,
  messages: Messages,
  hidesOutcomes = false,
  isPlaying = false,
): ResultTexts | undefined {
  const latest = resultOf(frame, call);
  const result = latest && isPlaying ? steadyResultOf(frame, latest) : latest;
  const shown = hidesOutcomes && result?.type !== 'lock' ? asSeenByClient(frame, result) : result;
  return shown && formatResult(messages, shown);
}

/** Undefined unless the request still waits, although its write can never be committed. */
export function describeLostWrite(frame: Frame, call: number, { diagnoses }: Messages): string | undefined {
  const open = frame.calls.find(({ id, state }) => id === call && state === 'open');
  const state = open && requestStateOf(frame, open);
  return state?.type === 'lost' ? diagnoses.request(state) : undefined;
}

export function describeCallState(
  frame: Frame,
  call: CallFrame,
  messages: Messages,
  hidesOutcomes = false,
  drawn: Drawn = DEFAULT_DRAWN,
  isPlaying = false,
): string {
  const { stage } = messages;
  const result = describeResult(frame, call.id, messages, hidesOutcomes, isPlaying);
  // A put's own label is its revision.
  if (call.kind === 'put' && call.state === 'ok') return drawn.storeDetails && result ? `OK · ${result.short}` : 'OK';
  const missed = call.watch?.isBehind && call.state === 'open' && !hidesOutcomes ? call.watch.awaited + call.watch.unread : 0;
  if (missed > 0) return stage.eventsBehind(missed);
  if (isPlaying && isBetweenRequests(resultOf(frame, call.id))) return stage.callState.inProgress;
  const isWaiting = result === undefined && call.state === 'open';
  // "Renewed" would suggest that the keep-alives continue.
  if (frame.faults.pausedClients.includes(call.client) && (isWaiting || resultOf(frame, call.id)?.type === 'leaseRenewed'))
    return stage.paused;
  if (!isWaiting) return result?.short ?? stage.callState.ended;
  const isWatching = call.kind === 'watch' && !call.watch?.isBroken && frame.members[call.member - 1]?.health === 'up';
  if (isWatching) return stage.watching;
  if (isPlaying && !hasStalled(frame, call)) return stage.callState.inProgress;
  if (call.answer !== undefined && call.kind !== 'watch' && !hidesOutcomes && drawn.quickActions) return stage.callState.answered;
  return (!hidesOutcomes && describeWait(frame, call, messages, drawn)) || stage.callState.open;
}

/** There are no words while the request or its response is on its way, or where they would name a part that is not drawn. */
function describeWait(frame: Frame, call: CallFrame, { diagnoses }: Messages, drawn: Drawn): string | undefined {
  const state = call.answer === undefined || call.kind === 'watch' ? requestStateOf(frame, call) : undefined;
  if (state === undefined || (state.type === 'notConnected' && call.begunAt >= frame.time)) return undefined;
  const [label] = diagnoses.wordRequest(state);
  if (state.type === 'notConnected' || state.type === 'notRunning') return label;
  const asksLeader = state.type === 'readIndex' && state.leader !== state.member;
  return (asksLeader || state.type === 'noLeader' || state.type === 'forwarded' ? drawn.roles : drawn.commit) && label;
}
