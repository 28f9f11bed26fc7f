/** docs/curriculum.md lists exactly the catalog, and the paths through the course are consistent. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DRILLS, LESSONS, lessonAfter, lessonsOf, loadLesson, PATH_IDS, PATHS, SCENES } from '../../src/lessons/index.ts';
import { EXERCISE_KINDS } from '../../src/practice/index.ts';
import { ETCD_SWITCHES, PAPER_SWITCHES } from '../../src/sim/index.ts';
import { CLUSTER_PRESETS } from '../../src/sim/run/clusterKind.ts';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';

const read = (doc: string) => readFileSync(new URL(`../../docs/${doc}`, import.meta.url), 'utf8');
const PAGE = read('curriculum.md');
const SWITCHES_PAGE = read('unsafe-switches.md');
const PRACTICE_LINK = new RegExp(`\\?practice=((${EXERCISE_KINDS.join('|')}),)*\\d\\)`);
const linkTo = (kind: string, id: string, text: string) => `[${text}](http://localhost:23823/?${kind}=${id})`;
const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

/** The cells of the table rows below a heading, without the header. */
function rowsOf(heading: string, page = PAGE): readonly (readonly string[])[] {
  const section = page.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`)) ?? '';
  return [...section.matchAll(/^\| (.*) \|$/gm)].slice(2).map(([, row = '']) => row.split(' | '));
}

it('lists the lessons, the drills, the scenes and the switches', () => {
  expect(rowsOf('Lessons')).toEqual(
    LESSONS.map(({ id, title, minutes }) => [linkTo('lesson', id, title.en), title.zh, `${minutes}`]),
  );
  expect(rowsOf('Incident drills').map((row) => row.slice(0, -1))).toEqual(
    DRILLS.map(({ id, title, minutes }) => [linkTo('drill', id, title.en), title.zh, `${minutes}`]),
  );
  expect(PAGE.match(/(?<=^- ).*/gm)).toEqual(SCENES.map(({ id, title }) => linkTo('scene', id, title.en)));
  expect(SWITCHES_PAGE.match(/(?<=^\| )\[\S+/gm)).toEqual(
    [...ETCD_SWITCHES, ...PAPER_SWITCHES].map((id) => linkTo('lab', id, `\`${id}\``)),
  );
});

it('lists each path with its lessons and minutes', () => {
  expect(rowsOf('Paths').map(([, lessons, minutes]) => [lessons, minutes])).toEqual(
    PATH_IDS.map(lessonsOf).map((lessons) => [
      lessons.map(({ title }) => title.en).join('; '),
      `${sum(lessons.map(({ minutes }) => minutes))}`,
    ]),
  );
  for (const path of PATH_IDS) expect(lessonsOf(path).map(({ id }) => id)).toEqual(PATHS[path].lessons);
});

it.each([
  ['Lecture 1: Raft', '第一讲：Raft'],
  ['Lecture 2: etcd', '第二讲：etcd'],
])('fills 90 minutes with what the catalog has, in both languages: %s', async (heading, chineseHeading) => {
  const rows = rowsOf(heading, read('guide/lectures.md'));
  const planOf = (table: typeof rows) =>
    table.map(([minutes, content, votes]) => [minutes, content?.match(/http[^)]+/g), votes?.match(/\d+/g)]);
  expect(planOf(rowsOf(chineseHeading, read('guide/lectures.zh-CN.md')))).toEqual(planOf(rows));
  expect(sum(rows.map(([minutes]) => Number(minutes)))).toBe(90);
  const presets = CLUSTER_PRESETS.map((id) => linkTo('preset', id, id));
  const catalog = [PAGE, SWITCHES_PAGE, ...presets].join('\n');
  for (const [minutes, content = '', votes = ''] of rows) {
    for (const [i, id] of (content.match(/(?<=lesson=)\w+/g) ?? []).entries()) {
      const step = Number(votes.split('; ')[i]) - 1;
      expect(stepsOf(await loadLesson(id))[step]?.type, `the vote in ${id}`).toBe('ask');
    }
    for (const [url] of content.matchAll(/\(http[^)]+\)/g)) if (!PRACTICE_LINK.test(url)) expect(catalog).toContain(url);
    const timed = [...LESSONS, ...DRILLS].filter(({ id }) => content.includes(`=${id})`));
    expect(Number(minutes), content).toBeGreaterThanOrEqual(sum(timed.map((each) => each.minutes)));
  }
});

it('continues on the path, or by chapter from a lesson that is not on it', () => {
  const after = [lessonAfter('L02'), lessonAfter('L02', 'class'), lessonAfter('L18', 'class'), lessonAfter('L05', 'operators')];
  expect(after.map((lesson) => lesson?.id)).toEqual(['L04', 'L05', undefined, 'L06']);
});
