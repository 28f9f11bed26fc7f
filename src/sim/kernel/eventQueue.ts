/**
 * A priority queue of events, as a binary heap. A client's inbox holds a deadline for every recent call, and responses are queued
 * ahead of them all, which would take linear time in a sorted array.
 */
import type { SimTime } from '../run/scenario.ts';

export interface Ordered {
  readonly time: SimTime;
  readonly source: number;
  readonly sequence: number;
}

export function compareOrder(a: Ordered, b: Ordered): number {
  return a.time - b.time || a.source - b.source || a.sequence - b.sequence;
}

export interface EventQueue<T extends Ordered> {
  /** The first element is the earliest. Element i precedes 2i + 1 and 2i + 2. */
  readonly heap: T[];
}

/** A queue of these events, in any order. */
export function createEventQueue<T extends Ordered>(events: readonly T[] = []): EventQueue<T> {
  return { heap: [...events].sort(compareOrder) };
}

export function filterEvents<T extends Ordered>({ heap }: EventQueue<T>, keeps: (event: T) => boolean): EventQueue<T> {
  return createEventQueue(heap.filter(keeps));
}

export function pushEvent<T extends Ordered>({ heap }: EventQueue<T>, event: T): void {
  let at = heap.length;
  for (; at > 0; at = (at - 1) >> 1) {
    const parent = heap[(at - 1) >> 1] as T; // at > 0
    if (compareOrder(parent, event) <= 0) break;
    heap[at] = parent;
  }
  heap[at] = event;
}

export function removeFirstEvent<T extends Ordered>({ heap }: EventQueue<T>): void {
  const last = heap.pop();
  if (last === undefined || heap.length === 0) return;
  let at = 0;
  for (let child = 1; child < heap.length; child = 2 * at + 1) {
    // The casts are of indexes below the length.
    if (child + 1 < heap.length && compareOrder(heap[child + 1] as T, heap[child] as T) < 0) child++;
    if (compareOrder(last, heap[child] as T) <= 0) break;
    heap[at] = heap[child] as T;
    at = child;
  }
  heap[at] = last;
}

/** Whether an event at or before `time` matches. It visits no later ones. */
export function hasEventBy<T extends Ordered>(
  queue: EventQueue<T>,
  time: SimTime,
  matches: (event: T) => boolean,
  at = 0,
): boolean {
  const event = queue.heap[at];
  if (event === undefined || event.time > time) return false;
  return matches(event) || hasEventBy(queue, time, matches, 2 * at + 1) || hasEventBy(queue, time, matches, 2 * at + 2);
}
