import { expect, test } from 'vitest';
import { addEntryTexts, entryTextOn } from '../../src/view/frame/entryTexts.ts';
import type { EntryText } from '../../src/view/index.ts';

test('an index that two leaders of one term have used has a text only on those leaders', () => {
  const texts = new Map<string, EntryText>();
  const put = (leader: number, value: string) => ({
    term: 1,
    index: 2,
    kind: 'put' as const,
    key: 'x',
    value,
    call: leader,
    leader,
  });
  const values = () => [1, 2, 3].map((member) => entryTextOn(texts, 1, 2, member)?.value);
  addEntryTexts(texts, [put(2, 'A')]);
  expect(values()).toEqual(['A', 'A', 'A']);
  addEntryTexts(texts, [put(3, 'B')]);
  expect(values()).toEqual([undefined, 'A', 'B']);
});
