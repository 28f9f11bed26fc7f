// The live console renders the newest output up to a size limit, and shows the size of a truncated line.
import { expect, it } from 'vitest';
import type { SessionLine } from '../../../../src/console/index.ts';
import { limitScrollback } from '../../../../src/ui/pages/live/limitScrollback.ts';

const lineOf = (text: string, number: number): SessionLine => ({
  ...{ number, command: 1, at: 0, kind: 'stdout', open: false },
  ...{ text, data: text },
});
const textsOf = (texts: readonly string[], limit: number) =>
  limitScrollback(texts.map(lineOf), limit).map((line) => ('text' in line ? line.text : ''));

it('keeps the newest lines and truncates one that is too long', () => {
  expect(textsOf(['one', 'two', 'three'], 100)).toEqual(['one', 'two', 'three']);
  expect(textsOf(['one', 'two', 'three'], 8)).toEqual(['two', 'three']);
  expect(textsOf(['one', 'two', 'three'], 7)).toEqual(['three']);
  expect(textsOf(['one', 'x'.repeat(2_000)], 4)).toEqual(['xxxx… (2.0 kB)']);
  expect(textsOf([], 4)).toEqual([]);
});
