/** `npm run mutate` is too slow for CI, so this test notices a change to the engine that invalidates a mutant. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applyEdit } from '../../scripts/mutate/mutant.ts';
import { DETECTED } from '../../scripts/mutate/mutantsCaughtUpstream.ts';
import { UNDETECTED } from '../../scripts/mutate/mutantsMissedUpstream.ts';

test('every mutant applies to the source', () => {
  for (const { id, edits } of [...DETECTED, ...UNDETECTED]) {
    const texts = new Map<string, string>();
    for (const edit of edits) {
      const apply = () => texts.set(edit.file, applyEdit(texts.get(edit.file) ?? readFileSync(edit.file, 'utf8'), edit));
      expect.soft(apply, id).not.toThrow();
    }
  }
});
