/** `npm run mutate` is too slow for CI, so this test notices a change to the engine that invalidates a mutant. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applyEdit } from '../../scripts/mutate/mutant.ts';
import { CAUGHT_UPSTREAM } from '../../scripts/mutate/mutantsCaughtUpstream.ts';
import { MISSED_UPSTREAM } from '../../scripts/mutate/mutantsMissedUpstream.ts';

test('every mutant applies to the source', () => {
  for (const { description, edits } of [...CAUGHT_UPSTREAM, ...MISSED_UPSTREAM]) {
    const texts = new Map<string, string>();
    for (const edit of edits) {
      const apply = () => texts.set(edit.file, applyEdit(texts.get(edit.file) ?? readFileSync(edit.file, 'utf8'), edit));
      expect.soft(apply, description).not.toThrow();
    }
  }
});

test('a description identifies its mutant within the group', () => {
  for (const group of [CAUGHT_UPSTREAM, MISSED_UPSTREAM]) {
    const descriptions = group.map(({ description }) => description);
    expect(descriptions).toEqual([...new Set(descriptions)]);
  }
});
