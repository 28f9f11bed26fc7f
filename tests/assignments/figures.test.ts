/** Version 2: "choose all that apply", and questions about figures of logs. */
import { describe, expect, it } from 'vitest';
import {
  type Choice,
  collect,
  digestOf,
  encodeDocumentLink,
  gradedOf,
  isRightChoice,
  type QuestionItem,
  writeDocumentFile,
} from '../../src/assignments/index.ts';
import { ok } from '../../src/base/index.ts';
import { analyzeFigure, FIGURE_7, FIGURE_8, type Figure, type FigureVerdict } from '../../src/figures/index.ts';
import { csvRows, ENGLISH, FIGURE_TOPICS, figureQuestions, loadMessages } from '../../src/i18n/index.ts';
import { drawFigure } from '../../src/ui/components/figure/drawFigure.ts';
import { toSvg } from '../../src/ui/components/image/svg.ts';
import { assignmentIn, bytesOf, readOne, submissionIn } from './support.ts';

const LANGUAGES = { en: ENGLISH, zh: await loadMessages('zh') };
/** Choose all of A, B and C, of which A and B are right; then a question that accepts A or B. */
const ASSIGNMENT = assignmentIn(bytesOf('assignment-2.json'));
const SUBMISSION = submissionIn(bytesOf('submission-2.json'));

describe('version 2', () => {
  it.each([
    ['assignment-2', ASSIGNMENT, assignmentIn],
    ['submission-2', SUBMISSION, submissionIn],
  ])('reads and writes the file and the link of %s, and refuses it as version 1', (name, content, read) => {
    const link = bytesOf(`${name}.txt`).trim();
    expect(link).toMatch(/#\w+=2/);
    expect(read(link)).toEqual(content);
    expect(writeDocumentFile(content)).toEqual(ok(bytesOf(`${name}.json`)));
    expect(encodeDocumentLink(content)).toEqual(ok(link.slice(link.indexOf('#'))));
    expect(readOne(bytesOf(`${name}.json`).replace(' 2"', ' 1"'))).toMatchObject({ error: { code: 'content', path: 'format' } });
  });

  it('keeps its digest', () => {
    expect(digestOf(ASSIGNMENT)).toBe(SUBMISSION.assignment);
  });

  it('is not written for content that version 1 can hold', () => {
    expect(writeDocumentFile({ ...ASSIGNMENT, items: ASSIGNMENT.items.slice(1) })).toEqual(
      ok(expect.stringContaining('assignment 1"')),
    );
  });
});

describe('grading', () => {
  function collected(choices: readonly (Choice | undefined)[]) {
    const submission = { ...SUBMISSION, items: choices.map((choice) => ({ answers: [choice] })) };
    return collect(ASSIGNMENT, [{ source: 'a', read: ok({ type: 'submission', submission }) }]);
  }

  it.each<[(Choice | undefined)[], (string | number)[]]>([
    [
      [[0, 1], 0],
      [1, 'AB', 1, 'A'],
    ],
    [
      [[0], 1],
      [0, 'A', 1, 'B'],
    ],
    [
      [[0, 1, 2], 2],
      [0, 'ABC', 0, 'C'],
    ],
    [
      [undefined, undefined],
      [0, '?', 0, '?'],
    ],
  ])('scores %j', (choices, cells) => {
    const graded = collected(choices).accepted.map((accepted) => gradedOf(ASSIGNMENT, accepted, []));
    expect(csvRows(ENGLISH, 'en', ASSIGNMENT, graded)[1]?.slice(3, 7)).toEqual(cells);
  });

  it.each<{ choices: Choice[] }>([
    { choices: [0, 0] },
    {
      choices: [
        [0, 1],
        [0, 1],
      ],
    },
    { choices: [[0, 3], 0] },
  ])('refuses $choices', ({ choices }) => {
    expect(collected(choices).rejected).toMatchObject([{ cause: { code: 'mismatch' } }]);
  });
});

describe('the questions about a figure', () => {
  const questionsAbout = (figure: Figure, verdict: FigureVerdict = analyzeFigure(figure)) =>
    figureQuestions(figure, verdict, FIGURE_TOPICS, LANGUAGES);
  const rightAnswers = ({ answers }: QuestionItem) =>
    answers.filter(({ isRight }) => isRight).map(({ text }) => (typeof text === 'string' ? text : text.en));
  const ones = (length: number) => Array.from({ length }, () => 1);

  it.each<[Figure, string[][]]>([
    [{ logs: [[1, 1], [1], []], names: ['a', 'b', 'c'] }, [['Yes'], ['a', 'b'], ['1']]],
    [{ logs: [[1], [1], [3]], term: 3 }, [['No']]],
    [{ logs: [[]] }, [['Yes'], ['S1'], ['0 (no entry is safe)']]],
    [{ logs: [ones(30), ones(14), ones(2)] }, [['Yes'], ['S1', 'S2'], ['14']]],
    [{ logs: [ones(30)] }, [['Yes'], ['S1'], ['30']]],
  ])('have the right answers, and can be stored: %#', (figure, expected) => {
    const items = questionsAbout(figure);
    expect(items.map(rightAnswers)).toEqual(expected);
    expect(writeDocumentFile({ title: '', items }).ok).toBe(true);
  });

  const offered = (figure: Figure) =>
    questionsAbout(figure)[2]?.answers.map(({ text }) => Number.parseInt(typeof text === 'string' ? text : text.en, 10));

  it.each<[string, Figure, number[]]>([
    ['Figure 7: on all members, each end of a log', FIGURE_7, [3, 4, 7, 8, 9, 10, 11, 12]],
    ['Figure 8: every index', FIGURE_8, [0, 1, 2, 3]],
    [
      'on a majority, but not safe',
      { logs: FIGURE_8.logs.map((log) => [...ones(15), ...log.flatMap((term) => [term, term])]) },
      [16, 17, 19, 21],
    ],
  ])('offer the indexes that mistakes lead to (%s)', (_, figure, tempting) => {
    expect(offered(figure)).toEqual(expect.arrayContaining(tempting));
  });

  it('offer indexes on both sides of the safe one, wherever it is', () => {
    for (let safe = 1; safe < 30; safe++) {
      const indexes = offered({ logs: [ones(30), ones(safe), []] });
      expect(indexes).toEqual(expect.arrayContaining([0, safe - 1, safe, safe + 1, 30]));
      expect(indexes).toEqual([...new Set(indexes)].sort((a, b) => a - b));
      expect(indexes).toHaveLength(10);
    }
  });

  it('need every member that can win', () => {
    const [, win] = questionsAbout({ logs: [[1, 1], [1], []] });
    expect([[0], [0, 1]].map((choice) => win && isRightChoice(win, choice))).toEqual([false, true]);
  });

  it('are not made if a log is unknown', () => {
    expect(questionsAbout({ logs: [[1], []], unknown: [false, true] })).toEqual([]);
    expect(questionsAbout({ logs: [[2, 1], []], unknown: [false, true] })).toEqual([]);
  });

  it('are not made without a verdict', () => {
    expect(questionsAbout({ logs: [[1]] }, { possible: undefined })).toEqual([]);
  });
});

describe('an exported figure', () => {
  const figure: Figure = { logs: [[1, 1], [1], []], names: ['<b>', 'b', 'c'], commands: [['x=3', 'y=4'], ['x=3'], []] };
  const svgOf = (verdict?: FigureVerdict) =>
    toSvg(
      drawFigure(ENGLISH, (text) => 8 * text.length, figure, verdict),
      [],
      100,
    );

  it('has terms only, and names as text', () => {
    expect(svgOf()).toContain('>&lt;b&gt;</text>');
    expect(svgOf()).not.toMatch(/<b>|x=3|safe|stroke-width="3.5"/);
  });

  it('shows an unknown log, and the size of the cluster in the solution', () => {
    const partial: Figure = { logs: [[1], []], unknown: [false, true] };
    const image = drawFigure(ENGLISH, (text) => text.length, partial, analyzeFigure(partial));
    expect(toSvg(image, [], 100)).toContain('>?</text>');
    expect(image.title).toContain('S2: unknown. These logs can occur. This assumes a cluster of 2 members, with 1 unknown log.');
  });

  it('marks the safe entries in the solution', () => {
    const svg = svgOf(analyzeFigure(figure));
    expect(svg.match(/stroke-width="3.5"/g)).toHaveLength(2);
    expect(svg).toContain('>Can win the next election: &lt;b&gt;, b.<');
  });

  it('gives the votes, and a future that loses an entry, in the solution', () => {
    const svg = svgOf(analyzeFigure(figure));
    expect(svg).toContain('>b: 2 of 3 would vote for it: b, c.<');
    expect(svg).toContain('>The entry of term 1 at index 2 can be lost');
  });
});
