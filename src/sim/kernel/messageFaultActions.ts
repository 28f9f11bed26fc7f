/** Executes the actions that drop, delay, duplicate, hold or release messages. They act at once on the messages in flight. */
import { linkIndex } from '../environment/linkTable.ts';
import { linkOf } from '../environment/network.ts';
import type { JournalEntry } from '../run/action.ts';
import { canDuplicate, type MessageFault, rulesAfter, type SingleMessageFault } from '../run/messageFaults.ts';
import type { SimTime } from '../run/scenario.ts';
import { MESSAGE_FAULT_CODE } from '../run/trace.ts';
import { duplicate, type FaultSite, hold, reportFault, reportLoss, typeOf } from './faultyLinks.ts';
import { enqueue, sortedInbox } from './inbox.ts';
import { type Kernel, memberOf, type QueuedDelivery } from './state.ts';

export function executeMessageFault(kernel: Kernel, fault: MessageFault, { at, order }: JournalEntry): void {
  const siteOf = (from: number, to: number): FaultSite => {
    return { kernel, from, to, time: at, source: 0, sequence: kernel.actionSequence++, order };
  };
  if ('id' in fault) {
    const isFound = fault.links.some(([from, to]) => actOnMessage(siteOf(from, to), fault));
    const [from, to] = fault.links[0] ?? [0, 0];
    if (!isFound) reportFault(siteOf(from, to), MESSAGE_FAULT_CODE.absent, fault.id);
    return;
  }
  const state = kernel.messageFaults;
  state.rules = rulesAfter(state.rules, { order, ...fault }); // with `order` last, every rule would get a shape of its own
  const message = 'message' in fault ? fault.message : undefined;
  const matches = (queued: QueuedDelivery) => message === undefined || typeOf(queued) === message;
  for (const [from, to] of fault.links) {
    const site = siteOf(from, to);
    if (fault.type === 'drop') {
      for (const queued of takeFromLink(kernel, from, to, at, matches)) reportLoss(site, MESSAGE_FAULT_CODE.dropped, queued);
    } else if (fault.type === 'hold') {
      for (const queued of takeInFlight(kernel, from, to, at, matches)) hold(site, queued);
    } else if (fault.type === 'release' || fault.type === 'healMessages') release(site, takeHeld(kernel, from, to, matches));
  }
}

/** Whether the message was there to act on. */
function actOnMessage(site: FaultSite, fault: SingleMessageFault): boolean {
  const { kernel, from, to, time } = site;
  const matches = (queued: QueuedDelivery) => queued.ref === fault.id && typeOf(queued) === fault.message;
  if (fault.type === 'duplicateMessage' && !canDuplicate(fault.message)) return false;
  const [queued] = (fault.type === 'dropMessage' ? takeFromLink : takeInFlight)(kernel, from, to, time, matches);
  if (queued === undefined) return false;
  if (fault.type === 'dropMessage') reportLoss(site, MESSAGE_FAULT_CODE.dropped, queued);
  else if (fault.type === 'delayMessage') reschedule(site, MESSAGE_FAULT_CODE.delayed, queued, queued.time + fault.delay);
  else {
    enqueue(memberOf(kernel, to), queued);
    duplicate(site, queued);
  }
  return true;
}

/** Held messages wait halfway along their link. They arrive in the order in which they were held, a microsecond apart. */
function release(site: FaultSite, held: readonly QueuedDelivery[]): void {
  const link = linkOf(site.kernel.network, site.from, site.to);
  let arrival = site.time + Math.floor(link.latency / 2);
  for (const queued of held) {
    arrival = Math.max(arrival + 1, queued.time);
    reschedule(site, MESSAGE_FAULT_CODE.released, queued, arrival);
  }
}

function reschedule(site: FaultSite, code: number, queued: QueuedDelivery, arrival: SimTime): void {
  enqueue(memberOf(site.kernel, site.to), { ...queued, time: arrival });
  reportFault(site, code, queued.ref, arrival);
}

/** Removes and returns the matching messages that are in flight or held on a link. */
export function takeFromLink(
  kernel: Kernel,
  from: number,
  to: number,
  at: SimTime,
  matches: (queued: QueuedDelivery) => boolean,
): QueuedDelivery[] {
  return [...takeHeld(kernel, from, to, matches), ...takeInFlight(kernel, from, to, at, matches)];
}

function takeInFlight(
  kernel: Kernel,
  from: number,
  to: number,
  at: SimTime,
  matches: (queued: QueuedDelivery) => boolean,
): QueuedDelivery[] {
  const target = memberOf(kernel, to);
  // A message that has already reached a paused process is no longer on the link.
  const isTaken = (queued: QueuedDelivery) => queued.from === from && queued.time >= at && matches(queued);
  const taken = sortedInbox(target).filter(isTaken);
  target.inbox = target.inbox.filter((queued) => !isTaken(queued));
  return taken;
}

function takeHeld(
  { messageFaults: { held } }: Kernel,
  from: number,
  to: number,
  matches: (queued: QueuedDelivery) => boolean,
): QueuedDelivery[] {
  const waiting = held.get(linkIndex(from, to)) ?? [];
  const remaining = waiting.filter((queued) => !matches(queued));
  if (remaining.length === 0) held.delete(linkIndex(from, to));
  else held.set(linkIndex(from, to), remaining);
  return waiting.filter(matches);
}
