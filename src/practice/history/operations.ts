/** A small client history of one key. No two puts write the same value, and no two calls or ends have the same time. */

/** The key's value before the first put. */
export const INITIAL_VALUE = 0;

export interface KeyOperation {
  /** From 1. */
  readonly client: number;
  readonly type: 'put' | 'get';
  /** The value that it writes or returns. The get that is asked about has none, and is the last get to be called. */
  readonly value?: number;
  readonly call: number;
  /** When it returns or times out. */
  readonly end: number;
  /** Only on a put. It may take effect at any time after its call, or never. */
  readonly isTimedOut?: true;
}

/** Whether `first` returned before `second` was called. */
export function precedes(first: KeyOperation, second: KeyOperation): boolean {
  return !first.isTimedOut && first.end < second.call;
}

export function askedGet(history: readonly KeyOperation[]): KeyOperation {
  return history.find(({ value }) => value === undefined) as KeyOperation; // every question has one
}

/** Undefined for the initial value. */
export function putOf(history: readonly KeyOperation[], value: number): KeyOperation | undefined {
  return history.find((each) => each.type === 'put' && each.value === value);
}
