/** The measure of text against the widths that Chromium gives the bundled fonts. */
import { expect, test } from 'vitest';
import { columnCount, EM, textWidth } from '../../../src/ui/core/format/textWidth.ts';

test.each([
  ['version 12 · since rev 40', 400, 11.45],
  ['create_revision 7', 400, 8.01],
  ['AppendEntries (MsgApp)', 500, 12.09],
  ['pre-candidate cannot commit', 600, 14.32],
  ['put …/jobs/job1 → OK', 700, 10.42],
] as const)('%s at weight %d is at most 6 %% too wide', (text, weight, width) => {
  expect(textWidth(text, EM, weight) / width).toBeGreaterThanOrEqual(1);
  expect(textWidth(text, EM, weight) / width).toBeLessThan(1.06);
});

test('scales with the size and the width of the font, except that a monospaced font has its own width', () => {
  const font = { fontSize: 10, charWidth: 1.5 };
  expect([textWidth('租约', font), textWidth('a租', font, 'mono')]).toEqual([30, expect.closeTo(18)]);
});

test('counts two columns for wide characters', () => {
  expect(['é…', '키', '，', '🔑'].map(columnCount)).toEqual([2, 2, 2, 2]);
});
