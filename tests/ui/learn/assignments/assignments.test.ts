/** The draft, the stored assignments, and the rules of a student's progress. */
import { expect, test } from 'vitest';
import { type Assignment, digestOf, lessonItem, type SubmittedAttempt } from '../../../../src/assignments/index.ts';
import { LESSONS, loadLesson, type Outcome } from '../../../../src/lessons/index.ts';
import { draftOf } from '../../../../src/ui/core/run/annotationDraft.ts';
import { buildAssignment, ownChallengeOf, sizeOf } from '../../../../src/ui/learn/assignments/assignmentDraft.ts';
import { type ItemProgress, withAnswer, withAttempt } from '../../../../src/ui/learn/assignments/progress.ts';
import { loadProgress, progressRecord } from '../../../../src/ui/learn/assignments/storedProgress.ts';
import { type AssignedLesson, committedAnswers, lastAllowedStep } from '../../../../src/ui/learn/lessons/player/assignedLesson.ts';
import { stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { loadAssignment, storeAssignment, storedAssignments } from '../../../../src/ui/persistence/storedAssignments.ts';
import { type AssignmentDraft, EMPTY_DRAFT, loadDraft, saveDraft } from '../../../../src/ui/persistence/storedDraft.ts';
import { withChallenge } from '../../../lessons/withChallenge.ts';
import { fillWebStorage, stubWebStorage } from '../../persistence/stubWebStorage.ts';

const answers = [
  { text: 'Yes', isRight: false, why: '' },
  { text: '不是', isRight: true, why: '' },
];
const QUIZ: Assignment = { title: '第 3 周', items: [{ type: 'question', text: 'Two of four?', answers }] };

const attemptUntil = (end: number): SubmittedAttempt => ({
  journal: [{ at: 1, order: 0, action: { type: 'crash', member: 1 } }],
  end,
});

test('an assignment stores the answers of a lesson in the order in which the page shows them', async () => {
  const { items } = await buildAssignment({ ...EMPTY_DRAFT, picks: { lesson: ['L20'], challenge: [], drill: [] } });
  const shown = (await loadLesson('L20')).scenes.map(({ marks }) => marks);
  expect(items.flatMap((item) => (item.type === 'lesson' ? item.scenes.map(({ marks }) => marks) : []))).toEqual(shown);
});

test('a draft survives a reload, and builds the same assignment in the order of the course', async () => {
  stubWebStorage('localStorage');
  const own = ownChallengeOf(withChallenge(await loadLesson('L01')).challenge, 'Mine');
  const draft: AssignmentDraft = {
    ...EMPTY_DRAFT,
    title: ' Week 3 ',
    picks: { lesson: ['L05', 'removed', 'L01'], challenge: ['L01'], drill: [] },
    challenges: own ? [own] : [],
    questions: [draftOf({ type: 'question', at: 0, text: 'Two of four?', answers }, 'zh')],
  };
  saveDraft(draft);
  const built = await buildAssignment(loadDraft());
  expect(
    built.items.map((item) => ('title' in item ? `${item.type} ${item.id ?? item.title.en}` : 'text' in item && item.text)),
  ).toEqual(['lesson L01', 'challenge L01', 'lesson L05', 'challenge Mine', 'Two of four?']);
  expect(sizeOf(draft).count).toBe(5);
  // Students read it from a link or from storage, and their submissions name its digest.
  storeAssignment(built, true);
  expect(digestOf(loadAssignment(digestOf(built)) ?? QUIZ)).toBe(digestOf(built));
});

test('opening an own assignment keeps it own, and full storage is reported', () => {
  stubWebStorage('localStorage');
  expect([storeAssignment(QUIZ, false), storeAssignment(QUIZ, true), storeAssignment(QUIZ, false)]).toEqual([true, true, true]);
  expect(storedAssignments()).toMatchObject([{ title: QUIZ.title, isOwn: true }]);
  fillWebStorage('localStorage');
  const another = { ...QUIZ, title: 'Another' };
  expect([storeAssignment(another, true), storeAssignment(another, false)]).toEqual([false, false]);
});

test('progress is stored for each assignment, also without a name', () => {
  stubWebStorage('localStorage');
  const progress = { name: '', items: [{ answers: [1], attempt: attemptUntil(5), outcome: 'timeout', step: 2 } as const] };
  expect(progressRecord.write(progress, digestOf(QUIZ))).toBe(true);
  expect(loadProgress(digestOf(QUIZ), QUIZ)).toMatchObject(progress);
  expect(loadProgress('0'.repeat(16), QUIZ)).toBeUndefined();
});

test('the first answer and the best attempt count', () => {
  expect(withAnswer(withAnswer({ answers: [undefined, undefined] }, 1, 0, 5), 1, 2, 4).answers).toEqual([undefined, 0]);
  const storedAttempt = (...outcomes: readonly Outcome[]) =>
    outcomes.reduce<ItemProgress>((item, outcome, i) => withAttempt(item, attemptUntil(i), outcome, i), { answers: [] }).attempt
      ?.end;
  expect(storedAttempt('unfinished', 'unfinished')).toBe(1);
  expect(storedAttempt('timeout', 'forbidden', 'unfinished')).toBe(1);
  expect(storedAttempt('timeout', 'impossible', 'timeout', 'solved')).toBe(1);
  const tried = withAttempt({ answers: [] }, attemptUntil(1), 'unfinished', 1);
  expect(withAttempt(tried, { journal: [], end: 9 }, 'timeout', 2)).toBe(tried);
  const idle = withAttempt({ answers: [] }, { journal: [], end: 9 }, 'timeout', 1);
  expect(withAttempt(idle, attemptUntil(1), 'unfinished', 2).outcome).toBe('unfinished');
});

test('in every lesson, a committed answer unlocks the steps up to the next question', async () => {
  for (const { id } of LESSONS) {
    const lesson = { ...lessonItem(await loadLesson(id)), id };
    const givenAnswers: number[] = [];
    const assigned: AssignedLesson = {
      lesson,
      copyOf: id,
      backToTasks: { id: 'backToTasks', label: () => '', run: undefined },
      answers: () => givenAnswers,
      commit: () => {},
      storedStep: () => 0,
      onStep: () => {},
    };
    const steps = stepsOf(lesson);
    for (const [at, step] of steps.entries()) {
      if (step.type !== 'ask') continue;
      expect(lastAllowedStep(steps, committedAnswers(assigned, steps))).toBe(at);
      const right = step.mark.answers.findIndex(({ isRight }) => isRight);
      givenAnswers.push(right);
      expect(committedAnswers(assigned, steps).get(at)).toBe(right);
    }
    const questions = lesson.scenes.flatMap(({ marks }) => marks.filter((mark) => mark.type === 'question'));
    expect(questions.every((question, i) => question.answers[givenAnswers[i] ?? -1]?.isRight)).toBe(true);
    expect(lastAllowedStep(steps, committedAnswers(assigned, steps))).toBe(steps.length - 1);
  }
});
