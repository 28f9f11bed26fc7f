/** An action on several members reads as a sentence. */
import { expect, test } from 'vitest';
import { ENGLISH, formatAction } from '../../src/i18n/index.ts';
import type { ActionDescription } from '../../src/view/index.ts';

test.each<[ActionDescription['is'], number[], string]>([
  ['diskStall', [2], 'n2’s disk stalled'],
  ['diskStall', [2, 3, 4], 'The disks of n2, n3 and n4 stalled'],
  ['diskOk', [2, 3], 'The disks of n2 and n3 repaired'],
  ['clockRate', [2, 3], 'The clocks of n2 and n3 run at 2×'],
  ['clockOk', [2, 3], 'The clocks of n2 and n3 corrected'],
])('%s of %j', (is, members, text) => {
  expect(formatAction(ENGLISH, { is, members, text: '2×', variant: 'each' }).done).toBe(text);
});
