/** A deep comparison for hot loops. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

/** Like `expect(actual).toEqual(expected)`, which is slow and is called only if a fast comparison finds a difference. */
export function expectEqual(actual: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
}
