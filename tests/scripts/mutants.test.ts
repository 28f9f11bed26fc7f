/** `npm run mutate` is too slow for CI, so this test notices a change to the engine that invalidates a mutant. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applyEdit } from '../../scripts/mutate/mutant.ts';
import { allMutants, selectMutants } from '../../scripts/mutate/selectMutants.ts';

test('every mutant applies to the source', () => {
  for (const { id, edits } of allMutants([])) {
    const texts = new Map<string, string>();
    for (const edit of edits) {
      const apply = () => texts.set(edit.file, applyEdit(texts.get(edit.file) ?? readFileSync(edit.file, 'utf8'), edit));
      expect.soft(apply, id).not.toThrow();
    }
  }
});

test('the ids are unique', () => {
  const ids = allMutants([]).map(({ id }) => id);
  expect(ids).toEqual([...new Set(ids)]);
});

test('a prefix selects mutants by their id', () => {
  const all = allMutants(['5', '6', '50'].map((number) => ({ number, description: '', edits: [] })));
  const select = (...prefixes: string[]) => selectMutants(all, prefixes).map(({ id }) => id);
  expect(select('caught-upstream/3', 'drawn/5')).toEqual(expect.arrayContaining(['caught-upstream/3a', 'drawn/5', 'drawn/50']));
  expect(select('missed-upstream/24')).toHaveLength(30);
  expect(() => select('drawn/7')).toThrow('drawn/7');
});
