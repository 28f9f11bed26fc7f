/**
 * Practice items: their format, each student's exercises, and grading them on the page and in `grade`.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import {
  type Assignment,
  type Choice,
  collect,
  digestOf,
  encodeDocumentLink,
  exercisesOf,
  type Grader,
  gradeClass,
  judgeSubmission,
  type PracticeItem,
  type Received,
  type Submission,
  writeDocumentFile,
} from '../../src/assignments/index.ts';
import { ok } from '../../src/base/index.ts';
import { GRADE_OPTIONS, gradeCommand } from '../../src/cli/grade/gradeCommand.ts';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { csvRows, ENGLISH, formatDocumentError } from '../../src/i18n/index.ts';
import { GENERATOR_1_KINDS, generateExercise, STORE_KINDS } from '../../src/practice/index.ts';
import { practiceFromDraft } from '../../src/ui/learn/assignments/assignmentDraft.ts';
import { createGradingSession } from '../../src/ui/learn/assignments/grading/gradingSession.ts';
import { EMPTY_DRAFT } from '../../src/ui/persistence/storedDraft.ts';
import { startGrader } from '../../src/workers/graderClient.ts';
import { createRequestClient } from '../../src/workers/requestClient.ts';
import { startInlineService } from '../workers/inlineService.ts';
import { assignmentIn, bytesOf, pathOf, readOne, submissionIn, ASSIGNMENT as WITH_CHALLENGE } from './support.ts';

const ITEM: PracticeItem = { type: 'practice', kinds: GENERATOR_1_KINDS, count: 10, generator: 1 };
/** Only `ITEM`. */
const ASSIGNMENT = assignmentIn(bytesOf('assignment-exercises.json'));
const SUBMISSION = submissionIn(bytesOf('submission-exercises.json'));

const received = (...submissions: Submission[]): Received[] =>
  submissions.map((submission) => ({ source: submission.name, read: ok({ type: 'submission', submission }) }));

function grade(assignment: Assignment, ...submissions: Submission[]) {
  const { accepted, rejected } = collect(assignment, received(...submissions));
  const results = gradeClass(assignment, accepted, ({ submission }) => judgeSubmission({ assignment, submission }));
  return { graded: results.graded, causes: [...rejected, ...results.rejected].map(({ cause }) => cause) };
}

describe('a stored submission keeps its grade', () => {
  it('in the CSV', () => {
    expect(csvRows(ENGLISH, 'en', ASSIGNMENT, grade(ASSIGNMENT, SUBMISSION).graded).map((row) => row.slice(2, 7))).toEqual([
      [
        'Questions right (self-reported), of 10',
        '1. Practice: 10 exercises (self-reported, of 10)',
        '1. First answers',
        '1. Right answers',
        '1. Kinds',
      ],
      [
        7,
        7,
        'D D A B F A B BCDE B ?',
        'D D A B F A A BCDE A ?',
        'append append commit vote safe commit vote electable possible termAndRole',
      ],
    ]);
  });

  it('in `grade`', async () => {
    const args = [pathOf('assignment-exercises.json'), pathOf('submission-exercises.json'), '--json'];
    const { lines } = await gradeCommand(parseCommandLine(args, GRADE_OPTIONS));
    const [{ questions, items }] = JSON.parse(lines.join('')).graded;
    expect(questions).toEqual({ count: 7, of: 10 });
    expect(items[0].exercises[0]).toEqual({ kind: 'append', seed: 2216787037, rightAnswer: 3, isRight: true });
  });

  it('on the page, which also lists a submission with an invalid choice', async () => {
    const graders: Grader[] = [startGrader(createRequestClient('grader', startInlineService)).grader];
    const { add, store } = createGradingSession(async () => ({ graders, stop() {} }));
    add(received(SUBMISSION, { ...SUBMISSION, name: 'Bo', items: [{ answers: [[9]] }] }), [ASSIGNMENT]);
    await new Promise<void>((resolve) => store.subscribe(({ progress }) => progress ?? resolve()));
    expect(store.getState()).toMatchObject({
      graded: [{ right: { count: 7, of: 10 } }],
      rejected: [{ source: 'Bo', cause: { code: 'exerciseChoice' } }],
    });
  });
});

it('grades exercises on the store', () => {
  const item = { ...ITEM, kinds: STORE_KINDS, count: 4, generator: 2 };
  const assignment = assignmentIn(JSON.stringify({ format: 'etcdscope assignment 2', items: [item] }));
  const digest = digestOf(assignment);
  const exercises = exercisesOf(digest, 0, item, SUBMISSION.name).map(({ kind, seed }) => generateExercise(kind, seed));
  const answers = exercises.map(({ kind, answer }) => (kind === 'watch' ? Number(answer === 0) : answer));
  const { graded } = grade(assignment, { ...SUBMISSION, assignment: digest, items: [{ answers }] });
  expect(graded).toMatchObject([{ right: { count: 3, of: 4 } }]);
  expect(csvRows(ENGLISH, 'en', assignment, graded)[1]).toContain(exercises.map(({ kind }) => kind).join(' '));
});

describe('the format', () => {
  it('is version 2, as a file and as a link', () => {
    expect(ASSIGNMENT.items).toEqual([ITEM]);
    expect(writeDocumentFile(ASSIGNMENT)).toEqual(ok(bytesOf('assignment-exercises.json')));
    const link = encodeDocumentLink(ASSIGNMENT);
    expect(link.ok && [link.value.slice(0, 13), digestOf(assignmentIn(link.value))]).toEqual([
      '#assignment=2',
      SUBMISSION.assignment,
    ]);
  });

  it.each<[object[], RegExp]>([
    [[{ count: 0 }], /50.*count/],
    [[{ count: 51 }], /50.*count/],
    [[{ count: 2.5 }], /count/],
    [[{ count: 30 }, { count: 21 }], /Too many exercises.* 50/],
    [[{ kinds: [] }], /kinds/],
    [[{ kinds: ['vote', 'snapshot'] }], /termAndRole.*kinds/],
    [[{ generator: undefined }], /generator/],
    [[{ generator: 3, kinds: ['snapshot'], level: 3 }], /newer etcdscope.*generator 3/],
    [[{ kinds: ['vote', 'get'] }], /2.*generator/],
  ])('refuses %j', (changes, message) => {
    const items = changes.map((change) => ({ ...ITEM, ...change }));
    const read = readOne(JSON.stringify({ format: 'etcdscope assignment 2', items }));
    expect(read.ok || formatDocumentError(ENGLISH, read.error)).toMatch(message);
  });

  it('has generator 2 only with a kind that needs it', () => {
    expect(practiceFromDraft({ ...EMPTY_DRAFT, exerciseKinds: GENERATOR_1_KINDS, exerciseCount: '10' })).toEqual(ITEM);
    for (const kind of STORE_KINDS) expect(practiceFromDraft({ ...EMPTY_DRAFT, exerciseKinds: ['vote', kind] })?.generator).toBe(2);
  });

  it('takes a whole number from the form, with at least one exercise of each kind', () => {
    const countOf = (exerciseCount: string) =>
      practiceFromDraft({ ...EMPTY_DRAFT, exerciseKinds: ['safe', 'vote'], exerciseCount })?.count;
    expect(['2', ' １２ ', '50'].map(countOf)).toEqual([2, 12, 50]);
    expect(['', '1', '51', '2.5', '1e1', '-3'].flatMap((text) => countOf(text) ?? [])).toEqual([]);
  });
});

describe("a student's exercises", () => {
  const drawn = (name: string, digest = SUBMISSION.assignment, index = 0) => exercisesOf(digest, index, ITEM, name);

  it.each([
    ['Li Lei', ' ＬＩ\u3000ｌｅｉ\u200b'],
    ['张三', '张 三'],
    ['José', 'JOSE\u0301'],
    ['Strauß', 'STRAUSS'],
    ['Νίκος Π', 'ΝΊΚΟΣΠ'],
  ])('are the same for %s and %s', (a, b) => {
    expect(drawn(a)).toEqual(drawn(b));
  });

  it('differ by name, assignment and item', () => {
    const all = [drawn('张三'), drawn('张四'), drawn('张三', '0123456789abcdef'), drawn('张三', undefined, 1)];
    expect(new Set(all.flat().map(({ seed }) => seed)).size).toBe(40);
  });
});

describe('grading', () => {
  const kinds = exercisesOf(SUBMISSION.assignment, 0, ITEM, SUBMISSION.name).map(({ kind }) => kind);

  it.each<[(typeof kinds)[number], Choice]>([
    ['vote', 2],
    ['vote', [0]],
    ['electable', 0],
    ['electable', [0, 9]],
  ])('refuses %s answered with %j, and names the exercise', (kind, choice) => {
    const answers = kinds.map((each) => (each === kind ? choice : undefined));
    expect(grade(ASSIGNMENT, { ...SUBMISSION, items: [{ answers }] })).toEqual({
      graded: [],
      causes: [{ code: 'exerciseChoice', item: 1, exercise: kinds.indexOf(kind) + 1 }],
    });
  });

  it('counts a client history only if exactly its possible values are chosen', () => {
    const item: PracticeItem = { ...ITEM, kinds: ['history'], count: 4, generator: 2 };
    const assignment = { ...ASSIGNMENT, items: [item] };
    const answers = exercisesOf(digestOf(assignment), 0, item, SUBMISSION.name)
      .map(({ kind, seed }) => generateExercise(kind, seed).answer)
      .with(0, [0]);
    const { graded } = grade(assignment, { ...SUBMISSION, assignment: digestOf(assignment), items: [{ answers }] });
    expect(graded).toMatchObject([{ right: { count: 3, of: 4 } }]);
  });

  it('refuses more answers than exercises', () => {
    const answers = [...kinds.map(() => undefined), 0];
    expect(grade(ASSIGNMENT, { ...SUBMISSION, items: [{ answers }] }).causes).toEqual([{ code: 'mismatch' }]);
  });

  it('flags equal answers only together with equal timed actions', () => {
    const assignment = { title: '', items: [ITEM, ...WITH_CHALLENGE.items] };
    const timed = submissionIn(bytesOf('submission-1.json')).items;
    const untimed = timed.map(({ answers }) => ({ answers }));
    const flags = (rest: Submission['items'], ...choices: number[]) => {
      const submissions = choices.map((choice, i) => ({
        ...SUBMISSION,
        assignment: digestOf(assignment),
        name: `Li ${i}`,
        items: [{ answers: [choice] }, ...rest],
      }));
      return collect(assignment, received(...submissions)).accepted.map(({ identicalTo }) => identicalTo);
    };
    expect(flags(untimed, 0, 0)).toEqual([[], []]);
    expect(flags(timed, 0, 0, 1)).toEqual([['Li 1'], ['Li 0'], []]);
  });
});
