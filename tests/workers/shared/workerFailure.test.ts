/** Telling a chunk that failed to load from a bug. */
import { expect, test } from 'vitest';
import { errorOf, failureOf } from '../../../src/workers/shared/workerFailure.ts';

test.each([
  ['Failed to fetch dynamically imported module: https://example.org/assets/historian-1.js', true],
  ['error loading dynamically imported module: https://example.org/assets/historian-1.js', true],
  ['Importing a module script failed.', true],
  ["'text/html' is not a valid JavaScript MIME type.", true],
  ["Cannot read properties of undefined (reading 'term')", false],
])('%s', (message, isMissing) => {
  // In Firefox and Safari the stack does not repeat the message.
  const failure = failureOf(Object.assign(new TypeError(message), { stack: 'load@historian.js:1:2' }));
  expect(failure.isMissing).toBe(isMissing);
  expect(failureOf(errorOf(failure)).isMissing).toBe(isMissing);
});
