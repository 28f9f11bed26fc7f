/** `npm test` skips the tests tagged `long`, and must still cover every layer of `src`. */
import { expect, test } from 'vitest';
import { LAYERS } from '../../../scripts/checks/layers.ts';
import { testFiles } from '../../../scripts/test/steps.ts';

test('the quick tests come from every folder of src', () => {
  expect(LAYERS.map(({ folder }) => folder).filter((folder) => testFiles(`tests/${folder}`, false).length === 0)).toEqual([]);
});
