/**
 * Decides which values a get may return without searching for an order. It shares no code with the generator, and sees only the
 * bars.
 *
 * Each value is written once, so in any valid order a put and the gets of its value are adjacent, the put first. One such group
 * must precede another if any of its operations returned before one of the other's was called. A history is linearizable exactly if
 * these constraints have no cycle, and no get returned before its put was called.
 */
import assert from 'node:assert/strict';

export interface LabelledBar {
  /** `put 1`, `get → 1` or `get → ?`. */
  readonly label: string;
  readonly call: number;
  readonly end: number;
  readonly isTimedOut: boolean;
}

interface ModelOperation {
  readonly isPut: boolean;
  readonly value: string;
  readonly call: number;
  readonly end: number;
}

export function possibleValues(initialValue: string, bars: readonly LabelledBar[]): string[] {
  const operations = [{ isPut: true, value: initialValue, call: -Infinity, end: -Infinity }, ...bars.map(parseBar)];
  const written = operations.filter(({ isPut }) => isPut).map(({ value }) => value);
  assert.equal(new Set(written).size, written.length, 'a value is written twice');
  return written.filter((value) => isLinearizable(operations.map((each) => (each.value === '?' ? { ...each, value } : each))));
}

/** A put that timed out never returns. It may then come last, which no get can tell from having no effect. */
function parseBar({ label, call, end, isTimedOut }: LabelledBar): ModelOperation {
  const [, name, value = ''] = /^(put|get\s→)\s(\d+|\?)$/.exec(label) ?? assert.fail(`unknown label: ${label}`);
  return { isPut: name === 'put', value, call, end: isTimedOut ? Infinity : end };
}

function isLinearizable(operations: readonly ModelOperation[]): boolean {
  const puts = operations.filter(({ isPut }) => isPut);
  if (!operations.every(({ value, end }) => puts.some((put) => put.value === value && put.call <= end))) return false;
  return isAcyclic(operations);
}

/** Removes a group that no other has to precede, until none is left. */
function isAcyclic(operations: readonly ModelOperation[]): boolean {
  const blocked = operations.filter(({ value, call }) => operations.some((other) => other.value !== value && other.end < call));
  const first = operations.find(({ value }) => blocked.every((each) => each.value !== value));
  return first ? isAcyclic(operations.filter(({ value }) => value !== first.value)) : operations.length === 0;
}
