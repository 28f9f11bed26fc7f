/** The tutorial's table: its texts, its references to lessons, its search, and the stored progress. rows.test.ts opens the rows. */
import { expect, it, test } from 'vitest';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import { stepsOf, stepWithId } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { matchesSearch, numberOf } from '../../../../src/ui/learn/tutorial/filterRowsByQuery.ts';
import type { TutorialRow } from '../../../../src/ui/learn/tutorial/rows/row.ts';
import { ROWS, SECTIONS } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { readProgress, saveVisit } from '../../../../src/ui/learn/tutorial/storedProgress.ts';
import { stubWebStorage } from '../../persistence/stubWebStorage.ts';

it('has 56 rows, and each text in both languages', () => {
  expect(ROWS).toHaveLength(56);
  const texts = [
    ...SECTIONS.map(({ title }) => title),
    ...ROWS.flatMap(({ claim, task, correction }) => [claim, task, correction ?? claim]),
  ];
  for (const text of texts) expect(text).toEqual({ en: expect.stringMatching(/\S/), zh: expect.stringMatching(/\S/) });
});

it('names each lesson step by an id that its lesson has', async () => {
  for (const { opens, related } of ROWS) {
    if (opens.type === 'lesson')
      expect(stepWithId(stepsOf(await loadLesson(opens.id)), opens.step ?? ''), `${opens.id}: ${opens.step}`).not.toBe(-1);
    if (related !== undefined) expect(LESSONS.map(({ id }) => id)).toContain(related);
  }
});

test('a search finds rows by words of both languages, by commands and by numbers', () => {
  const found = (search: string) => ROWS.filter((row: TutorialRow) => matchesSearch(row, search)).map(numberOf);
  expect(found('')).toHaveLength(56);
  expect(found('Kubernetes')).toEqual([5]);
  expect(found('抽屉')).toEqual([8]);
  expect(found('watch --prefix 终端')).toEqual([53]);
  expect(found('#56')).toEqual([56]);
  expect(found('zebra')).toEqual([]);
});

test.each([
  ['service discovery', 'L25'],
  ['配置中心', 'L25'],
  ['k8s', 'L26'],
])('the row on %s leads to %s', (search, id) => {
  const rows = ROWS.filter((row) => matchesSearch(row, search));
  expect(rows.map(({ opens, related }) => (opens.type === 'lesson' ? opens.id : related))).toEqual([id]);
});

test('visits are persisted, and those beyond the last row are ignored', () => {
  stubWebStorage('localStorage');
  expect(readProgress(56)).toEqual({ visited: [], last: 0 });
  for (const row of [3, 1, 3]) saveVisit(56, row);
  expect(readProgress(56)).toEqual({ visited: [1, 3], last: 3 });
  expect(readProgress(2)).toEqual({ visited: [1], last: 0 });
});
