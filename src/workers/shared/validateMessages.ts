/**
 * Validates messages to workers. The scripting API or a page of another version can send anything, and an invalid action must be
 * rejected before it enters the journal, where it could be neither executed nor removed. Each validator returns an error message,
 * or undefined for valid input.
 */
import { truncate } from '../../base/index.ts';
import { checkAction, keysOf, type Problem, pathOf } from '../../runs/index.ts';
import { MAX_RUN_TIME } from '../../sim/index.ts';

/** Validates the end time of an advance. */
export function validateTime(until: unknown): string | undefined {
  if (!Number.isSafeInteger(until) || (until as number) < 0)
    return `a time is a whole number of microseconds from 0, not ${formatValue(until)}`;
  if ((until as number) > MAX_RUN_TIME) return `a run ends after 24 hours, not at ${formatValue(until)}`;
  return undefined;
}

export function validateAdvance(message: unknown): string | undefined {
  if (!isRecord(message)) return `an advance says how far, not ${formatValue(message)}`;
  const { stop } = message;
  if (stop !== undefined && stop !== 'decision' && stop !== 'heartbeat' && stop !== 'row' && stop !== 'activity')
    return `an advance stops at a decision, a heartbeat, a row or any activity, not at ${formatValue(stop)}`;
  return validateTime(message.until);
}

export function validateAction(input: unknown): string | undefined {
  const error = checkAction(input);
  if (error === undefined) return undefined;
  const value = keysOf(error.trail).reduce((parent, key) => Object(parent)[key], input);
  return `${pathOf(error.trail) || 'an action'} must be ${describeExpected(error.problem)}, not ${formatValue(value)}`;
}

function describeExpected(problem: Problem): string {
  switch (problem.code) {
    case 'kind':
      return `of type ${problem.expected}`;
    case 'range':
      return `from ${problem.least} to ${problem.most}`;
    case 'word':
      return `one of ${problem.words.join(', ')}`;
    case 'missing':
      return 'defined';
    case 'unknown':
      return `named ${problem.suggestion}`;
    default:
      // The other problems of an action are those of a link.
      return 'a pair of different members';
  }
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Formats any value for an error message, in at most 120 characters. */
export function formatValue(value: unknown): string {
  try {
    const text =
      typeof value === 'string' ? JSON.stringify(value) : typeof value === 'object' ? JSON.stringify(value) : String(value);
    return truncate(text, 120);
  } catch {
    return `something of type ${typeof value}`; // a circular reference or a nested bigint
  }
}
