/** A member's inbox: the deliveries that wait for it, ordered by (time, source, sequence). */
import { compareOrder } from './eventQueue.ts';
import type { KernelMember, QueuedDelivery } from './state.ts';

/**
 * An insertion that would move more entries is left to one sort, or a round in which messages multiply would take quadratic time.
 */
const MAX_MOVED_ENTRIES = 32;

export function enqueue(member: KernelMember, queued: QueuedDelivery): void {
  const { inbox } = member;
  let at = inbox.length;
  // The tests of `at` keep every index in range.
  if (at > MAX_MOVED_ENTRIES && compareOrder(inbox[at - 1 - MAX_MOVED_ENTRIES] as QueuedDelivery, queued) > 0)
    member.isInboxSorted = false;
  if (member.isInboxSorted)
    for (; at > 0 && compareOrder(inbox[at - 1] as QueuedDelivery, queued) > 0; at--) inbox[at] = inbox[at - 1] as QueuedDelivery;
  inbox[at] = queued;
}

/** The member's inbox, in the order of delivery. */
export function sortedInbox(member: KernelMember): QueuedDelivery[] {
  if (!member.isInboxSorted) member.inbox.sort(compareOrder);
  member.isInboxSorted = true;
  return member.inbox;
}

/** Queues an input that comes from the simulation itself, not from a member or a client. */
export function notifyMember(
  member: KernelMember,
  {
    time,
    source,
    sequence,
    input,
    connection,
  }: Pick<QueuedDelivery, 'time' | 'source' | 'sequence' | 'input'> & {
    readonly connection?: QueuedDelivery['connection'] | undefined;
  },
): void {
  const { incarnation } = member;
  const connectionField = connection === undefined ? {} : { connection };
  enqueue(member, { time, source, sequence, input, incarnation, from: 0, client: 0, attempt: 0, ref: 0, ...connectionField });
}
