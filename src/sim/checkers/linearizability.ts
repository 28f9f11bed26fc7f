/**
 * Linearizability checker for one key (Wing and Gong 1993, with Lowe's cache of visited states). It searches for an order of all
 * operations that respects real time and explains every response.
 */
import type { SimTime } from '../run/scenario.ts';

/** One operation on the key, with its response. */
export type RegisterOperation = {
  readonly called: SimTime;
  /** Infinity if there was no response: the operation may take effect at any time after its call, or never. */
  readonly returned: SimTime;
} & (
  | { readonly type: 'put'; readonly value: string }
  /** `value` is undefined if the key did not exist. */
  | { readonly type: 'get'; readonly value: string | undefined }
  /** `found` is undefined if there was no response. */
  | { readonly type: 'delete'; readonly found: boolean | undefined }
);

interface Event {
  readonly operation: number;
  readonly isCall: boolean;
  readonly time: SimTime;
  previous: Event | undefined;
  next: Event | undefined;
}

/** The search gives up after this many states, because operations without a response can make it exponential. */
const MAX_STATES = 100_000;

/**
 * Whether the operations are linearizable, starting from an absent key. An operation that returns at the instant at which another
 * is called counts as concurrent with it.
 *
 * @returns undefined if the search gave up
 */
export function isLinearizable(all: readonly RegisterOperation[]): boolean | undefined {
  // Sorting by return time keeps the undecided part of a state key short.
  const operations = relevantOperations(all).sort((a, b) => compareTimes(a.returned, b.returned) || a.called - b.called);
  const head: Event = { operation: -1, isCall: false, time: -1, previous: undefined, next: undefined };
  const returns = linkEvents(operations, head);
  const taken: boolean[] = operations.map(() => false);
  const seen = new Set<string>();
  const stack: { readonly call: Event; readonly value: string | undefined; readonly firstOpen: number }[] = [];
  let value: string | undefined;
  /** All operations before this index have been linearized. */
  let firstOpen = 0;
  let event = head.next;
  while (head.next !== undefined) {
    if (event === undefined) return false;
    if (!event.isCall) {
      // An operation returned before it could be linearized: backtrack.
      const last = stack.pop();
      if (last === undefined) return false;
      ({ value, firstOpen } = last);
      taken[last.call.operation] = false;
      relink(returns[last.call.operation]);
      relink(last.call);
      event = last.call.next;
      continue;
    }
    const effect = applyOperation(operations[event.operation] as RegisterOperation, value); // every event refers to an operation
    taken[event.operation] = true;
    let open = firstOpen;
    while (taken[open] === true) open++;
    const state = effect.fits ? stateKey(taken, open, stack.length + 1, effect.value) : '';
    if (!effect.fits || seen.has(state)) {
      taken[event.operation] = false;
      event = event.next;
      continue;
    }
    if (seen.size === MAX_STATES) return undefined;
    seen.add(state);
    stack.push({ call: event, value, firstOpen });
    value = effect.value;
    firstOpen = open;
    unlink(event);
    unlink(returns[event.operation]);
    event = head.next;
  }
  return true;
}

/** @param count the number of operations taken, which bounds the scan */
function stateKey(taken: readonly boolean[], firstOpen: number, count: number, value: string | undefined): string {
  let key = `${firstOpen}`;
  for (let i = firstOpen, left = count - firstOpen; left > 0; left--) {
    i = taken.indexOf(true, i + 1);
    key += ` ${i}`;
  }
  return value === undefined ? key : `${key}=${value}`;
}

/**
 * Drops reads without a response, and unacknowledged puts whose value was never read; keeping those puts would make the search
 * exponential in their number. A delete may still have found such a value, so if there are any, the results of deletes are ignored.
 */
function relevantOperations(all: readonly RegisterOperation[]): RegisterOperation[] {
  const read = new Set(all.flatMap((operation) => (operation.type === 'get' ? [operation.value] : [])));
  const isUnseen = (operation: RegisterOperation) =>
    operation.type === 'put' && operation.returned === Number.POSITIVE_INFINITY && !read.has(operation.value);
  const mayBeFound = all.some(isUnseen);
  return all.flatMap((operation): RegisterOperation[] => {
    if (isUnseen(operation)) return [];
    if (operation.type === 'get') return operation.returned === Number.POSITIVE_INFINITY ? [] : [operation];
    return operation.type === 'delete' && mayBeFound ? [{ ...operation, found: undefined }] : [operation];
  });
}

function applyOperation(
  operation: RegisterOperation,
  value: string | undefined,
): { readonly fits: boolean; readonly value: string | undefined } {
  switch (operation.type) {
    case 'put':
      return { fits: true, value: operation.value };
    case 'get':
      return { fits: operation.value === value, value };
    case 'delete':
      return { fits: operation.found === undefined || operation.found === (value !== undefined), value: undefined };
  }
}

/** Links call and return events after `head` in time order, calls first at equal times. Returns each operation's return event. */
function linkEvents(operations: readonly RegisterOperation[], head: Event): Event[] {
  const events: Event[] = [];
  const returns: Event[] = [];
  for (const [i, { called, returned }] of operations.entries()) {
    const end = { operation: i, isCall: false, time: returned, previous: undefined, next: undefined };
    events.push({ operation: i, isCall: true, time: called, previous: undefined, next: undefined }, end);
    returns.push(end);
  }
  events.sort((a, b) => compareTimes(a.time, b.time) || Number(b.isCall) - Number(a.isCall) || a.operation - b.operation);
  let last = head;
  for (const event of events) {
    event.previous = last;
    last.next = event;
    last = event;
  }
  return returns;
}

function compareTimes(a: SimTime, b: SimTime): number {
  return a === b ? 0 : a < b ? -1 : 1; // subtracting two infinities would give NaN
}

function unlink(event: Event | undefined): void {
  if (event?.previous !== undefined) event.previous.next = event.next;
  if (event?.next !== undefined) event.next.previous = event.previous;
}

/** Undoes `unlink`. The event still points to its neighbours, because events are relinked in reverse order. */
function relink(event: Event | undefined): void {
  if (event?.previous !== undefined) event.previous.next = event;
  if (event?.next !== undefined) event.next.previous = event;
}
