/** How long a retry takes depends on the election timeout, which the user sets. */
import { expect, test } from 'vitest';
import { loadMessages } from '../../src/i18n/index.ts';

test.each([
  ['en', /several attempts/],
  ['zh', /试几次/],
] as const)('advice to retry names attempts and no duration (%s)', async (language, attempts) => {
  const { retry } = (await loadMessages(language)).diagnoses;
  for (const isPast of [false, true]) {
    expect(retry('n1', false, isPast)).toMatch(attempts);
    expect(retry('n1', false, isPast)).not.toMatch(/second|秒/);
    expect(retry('n1', true, isPast)).not.toMatch(attempts);
  }
});
