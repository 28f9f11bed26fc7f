/** The tutorial's table: its texts, its references to lessons, its search, and the stored progress. rows.test.ts opens the rows. */
import { expect, it, test } from 'vitest';
import { LESSONS } from '../../../../src/lessons/index.ts';
import { matchesSearch, numberOf } from '../../../../src/ui/learn/tutorial/filterRowsByQuery.ts';
import type { TutorialRow } from '../../../../src/ui/learn/tutorial/rows/row.ts';
import { ROWS, rowWithId, SECTIONS } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { readProgress, saveVisit } from '../../../../src/ui/learn/tutorial/storedProgress.ts';
import { stubWebStorage } from '../../persistence/stubWebStorage.ts';

it('has each of the 56 released rows once, and each text in both languages', () => {
  expect(ROWS.flatMap(({ ids }) => ids).toSorted((a, b) => a - b)).toEqual(Array.from({ length: 56 }, (_, i) => i + 1));
  const texts = [
    ...SECTIONS.map(({ title }) => title),
    ...ROWS.flatMap(({ claim, task, correction }) => [claim, task, correction ?? claim]),
  ];
  for (const text of texts) expect(text).toEqual({ en: expect.stringMatching(/\S/), zh: expect.stringMatching(/\S/) });
});

it('links to existing lessons, and has no pipelines or loops', () => {
  for (const { opens, related } of ROWS) {
    expect(opens.commands?.join() ?? '').not.toMatch(/[|;$]/);
    if (related !== undefined) expect(LESSONS.map(({ id }) => id)).toContain(related);
  }
});

test('a search finds rows by words of both languages, by commands and by numbers', () => {
  const found = (search: string) => ROWS.filter((row: TutorialRow) => matchesSearch(row, search)).map(numberOf);
  expect(found('')).toHaveLength(ROWS.length);
  expect(found('Kubernetes')).toEqual([5]);
  expect(found('抽屉')).toEqual([8]);
  expect(found('watch --prefix 终端')).toEqual([41]);
  expect(found('#42')).toEqual([42]);
  expect(found('zebra')).toEqual([]);
});

test.each([
  ['service discovery', 'L25'],
  ['配置中心', 'L25'],
  ['k8s', 'L26'],
])('the row on %s leads to %s', (search, id) => {
  const rows = ROWS.filter((row) => matchesSearch(row, search));
  expect(rows.map(({ related }) => related)).toEqual([id]);
});

test('stored visits keep their meaning after rows were merged', () => {
  stubWebStorage('localStorage');
  expect(readProgress()).toEqual({ visited: [], last: undefined, isLastUnfinished: false });
  localStorage.setItem('etcdscope.tutorial', JSON.stringify({ visited: [19, 51, 52, 99], last: 52 }));
  expect(readProgress()).toMatchObject({ visited: [{ ids: [19] }, { ids: [50, 51, 52] }], last: { ids: [50, 51, 52] } });
  saveVisit(rowWithId(34) ?? expect.unreachable());
  expect(JSON.parse(localStorage.getItem('etcdscope.tutorial') ?? '')).toEqual({
    visited: [19, 33, 34, 51, 52, 99],
    last: 33,
    isLastUnfinished: true,
  });
});
