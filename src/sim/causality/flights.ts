/** Finds a message, its fate and the replies to it. */
import { linkIndex } from '../environment/linkTable.ts';
import type { QueuedDelivery } from '../kernel/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { type EventRef, lossRef, messageRef, receiveRef } from './eventRef.ts';
import type { CausalEvent, MessageTransit } from './events.ts';
import { unsentMessages } from './memberTrace.ts';
import { changeFilter, type RunBetweenAdvances, sendFilter } from './recording.ts';
import { endOf, resolvePlaceholders, stateBefore, type Window, type Windows, windowAt, windowsWhere } from './windows.ts';

export function flightOf(windows: Windows, flight: number, sentAt: SimTime | undefined): MessageTransit | undefined {
  const end = endOf(windows);
  const find = (window: Window | undefined, { id }: EventRef) => {
    const event = window?.recording.byId.get(id);
    return window && event && resolvePlaceholders(windows, window, event);
  };
  const sending = messageRef(flight, 0);
  let window = sentAt === undefined ? undefined : windowAt(windows, sentAt);
  if (find(window, sending) === undefined) [window] = windowsWhere(windows, 0, end, sendFilter(flight));
  const message = find(window, sending);
  if (window === undefined || (message?.kind !== 'message' && message?.kind !== 'peerMessage')) return undefined;

  const arrivalOrLossIn = (within: Window | undefined) => find(within, receiveRef(flight, 0)) ?? find(within, lossRef(flight, 0));
  /** Infinity while it is held; undefined once it has left the link and the receiver's inbox. */
  const arrivalIn = ({ kernel }: RunBetweenAdvances) => {
    const isSame = ({ from, ref }: QueuedDelivery) => from > 0 && ref === flight;
    if (kernel.messageFaults.held.get(linkIndex(message.from, message.to))?.some(isSame)) return Number.POSITIVE_INFINITY;
    return kernel.members[message.to - 1]?.inbox.find(isSame)?.time;
  };
  const faultsIn = (within: Window) =>
    within.events.flatMap((event) =>
      event.kind === 'messageFault' && event.flight === flight ? resolvePlaceholders(windows, within, event) : [],
    );
  const faults = faultsIn(window);
  for (const later of arrivalOrLossIn(window) === undefined
    ? windowsWhere(windows, window.end, end, changeFilter(arrivalIn))
    : []) {
    window = later;
    faults.push(...faultsIn(later));
    if (arrivalOrLossIn(later) !== undefined) break;
  }
  const arrivalOrLoss = arrivalOrLossIn(window);
  const receive = arrivalOrLoss?.kind === 'receive' || arrivalOrLoss?.kind === 'peerReceive' ? arrivalOrLoss : undefined;
  const replies = receive === undefined ? [] : repliesTo(windows, window, receive);
  return { message, receive, loss: arrivalOrLoss?.kind === 'loss' ? arrivalOrLoss : undefined, faults, replies };
}

/** The messages that came out of the receipt's step, or of the events of that step. */
function repliesTo(windows: Windows, first: Window, receive: NonNullable<MessageTransit['receive']>): MessageTransit['replies'] {
  const origins = new Set([receive.id]);
  const replies: MessageTransit['replies'][number][] = [];
  const collect = (window: Window) => {
    for (const event of window.events) {
      if (event.at === receive.at && isPartOfStep(event) && origins.has(event.cause?.id ?? '')) origins.add(event.id);
      if ((event.kind !== 'message' && event.kind !== 'peerMessage') || event.from !== receive.to || event.at < receive.at)
        continue;
      if (origins.has(resolvePlaceholders(windows, window, event).origin.id)) replies.push(event);
    }
  };
  collect(first);
  // A reply that waits for the disk is sent in a later window.
  const memberIn = ({ hosts }: RunBetweenAdvances) => hosts.get(receive.to)?.member;
  const isWaiting = (time: SimTime) => {
    const member = memberIn(stateBefore(windows, time));
    return member !== undefined && unsentMessages(member).length > 0;
  };
  const expected = receive.kind === 'receive' ? receive.replies.length : 0;
  let window: Window | undefined = first;
  for (let count = 0; count < MAX_REPLY_WINDOWS && replies.length < expected && isWaiting(window.end); count++) {
    [window] = windowsWhere(windows, window.end, endOf(windows), (before, after) => memberIn(before)?.now !== memberIn(after)?.now);
    if (window === undefined) break;
    collect(window);
  }
  return replies;
}

/** etcd sends only the last MsgAppResp of a batch, so the search for a reply needs a limit. */
const MAX_REPLY_WINDOWS = 16;

function isPartOfStep({ kind }: CausalEvent): boolean {
  return kind === 'vote' || kind === 'role' || kind === 'append' || kind === 'commit';
}
