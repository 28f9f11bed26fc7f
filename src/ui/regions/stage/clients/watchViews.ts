/** Derives the watch's parts of a client card: the text of the latest event, the event token, and the failure. */
import type { Messages } from '../../../../i18n/index.ts';
import { type CallFrame, type Frame, resultOf, type WatchResult } from '../../../../view/index.ts';

/** Events have just arrived. Their token rests on the line, and the card has their colour. */
export interface EventArrival {
  readonly term: number;
  /** The token's words, from the longest. */
  readonly forms: readonly string[];
}

/** With etcdctl's names of the types. The part of the key that the request already shows is left out. */
export function describeWatchEvent({ type, key, value }: WatchResult, watched: string): string {
  const prefix = watched.replace(/\/$/, '');
  const shortKey = prefix !== '' && key.startsWith(watched) ? `…${key.slice(prefix.length)}` : key;
  const rest = key === watched ? '' : shortKey;
  if (type === 'delete') return `DELETE ${rest}`.trimEnd();
  return `PUT ${rest === '' ? '' : `${rest}=`}${value}`;
}

export function tokenForms(result: WatchResult, watched: string, { stage }: Messages): readonly string[] {
  if (result.count > 1) return [stage.eventCount(result.count), `×${result.count}`];
  return [describeWatchEvent(result, watched), ...(result.type === 'put' ? ['PUT'] : ['DELETE', 'DEL'])];
}

/** A client may make requests beside an open watch. Its card returns to the watch when that has news. */
export function orNewerWatch({ calls }: Frame, call: CallFrame): CallFrame {
  if (call.state === 'open') return call;
  const isNewer = ({ client, member, watch, state, answer }: CallFrame) =>
    client === call.client && member === call.member && watch && state === 'open' && answer && answer.sentAt >= call.begunAt;
  return calls.find(isNewer) ?? call;
}

/** A watch fails while nobody waits for it, so its card stays until the user's next action. */
export function isFailureShown(frame: Frame, { id, watched, state, endedAt }: CallFrame): boolean {
  if (watched === undefined || state === 'open') return false;
  if (state !== 'error' && resultOf(frame, id)?.type !== 'watchCompacted') return false;
  // The list keeps only the latest changes. If it has lost those since the failure, an action may have been among them.
  const change = frame.changeList.findLast(({ type }) => type === 'action') ?? frame.changeList[0];
  return change === undefined || change.at <= endedAt;
}
