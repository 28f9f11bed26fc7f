/** Derives the watch's parts of a client card: the text of the latest event, and the event token. */
import type { Messages } from '../../../../i18n/index.ts';
import type { CallFrame, Frame, WatchResult } from '../../../../view/index.ts';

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
