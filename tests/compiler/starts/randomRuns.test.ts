/**
 * Any run of the page becomes a lesson that compiles, with only the documented omissions.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { compileOwnLesson, writeRunAsLesson } from '../../../src/compiler/index.ts';
import { seedsOf } from '../../scale.ts';
import { drawRun } from './randomPage.ts';

/** A lesson cannot have a `replace` that etcd refuses. */
const DOCUMENTED = /sent no request|a single message|“replace n\d n\d”/;

/** A replacement after a refused add, whose member starts late; an interrupted txn. */
const REGRESSIONS = [5357, 7163];

test.each(seedsOf(2, REGRESSIONS))('the run of seed %i', async (seed) => {
  const { text, remarks } = await writeRunAsLesson(await drawRun(seed), 'abc', 'en');
  expect((await compileOwnLesson(text)).problems, text).toEqual([]);
  // Without the restore, its members are missing too.
  if (text.includes('snapshot restore')) return;
  expect(
    remarks.filter((remark) => remark.startsWith('Left out') && !DOCUMENTED.test(remark)),
    text,
  ).toEqual([]);
});
