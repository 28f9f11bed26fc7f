// @vitest-environment happy-dom
/** A teacher's compiled lesson: its format, its storage, the player, class votes and homework. */
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { versionOf as formatVersionOf, readDocument, writeDocument } from '../../../../src/assignments/format.ts';
import {
  type Assignment,
  documentOfLesson,
  encodeDocumentLink,
  lessonItem,
  type OwnLesson,
  writeDocumentFile,
} from '../../../../src/assignments/index.ts';
import { assert, type Result, utf8Decode } from '../../../../src/base/index.ts';
import { loadLesson } from '../../../../src/lessons/index.ts';
import type { Mark } from '../../../../src/runs/index.ts';
import { buildAssignment } from '../../../../src/ui/learn/assignments/assignmentDraft.ts';
import { enterAssignment, leaveAssignment } from '../../../../src/ui/learn/assignments/currentAssignment.ts';
import { openDocumentLink, resumeAssignment } from '../../../../src/ui/learn/assignments/openDocument.ts';
import { lessonQuestionKey } from '../../../../src/ui/learn/classroom/presentationPosition.ts';
import { lessonPlayerOf } from '../../../../src/ui/learn/lessons/lessonPlayer.ts';
import { resumeLesson } from '../../../../src/ui/learn/lessons/openLesson.ts';
import { playOwnLesson, removeOwnLesson } from '../../../../src/ui/learn/lessons/ownLessons.ts';
import { placeOf, stateAt } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { migratePlace } from '../../../../src/ui/learn/lessons/player/lessonVersion.ts';
import { questionSteps, stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { readProgress } from '../../../../src/ui/persistence/courseProgress.ts';
import { EMPTY_DRAFT } from '../../../../src/ui/persistence/storedDraft.ts';
import { normalizeLesson, ownLessons } from '../../../../src/ui/persistence/storedLessons.ts';
import { beginOpenRequest } from '../../../../src/ui/session/openRequests.ts';
import { resetCluster, returnToPreviousRun } from '../../../../src/ui/session/replaceRun.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { fillWebStorage, stubWebStorage } from '../../persistence/stubWebStorage.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

const ID = 'own:x';
const LESSON = {
  ...(await loadLesson('L03')),
  id: ID,
  summary: { en: 'Old', zh: '旧' },
  try: [{ en: 'Crash n1', zh: '让 n1 宕机', done: 'false' }],
};
const EDITED = { ...LESSON, summary: { en: 'New', zh: '新' } };
const SHARED = documentOfLesson(LESSON);
const DRAFT = { ...EMPTY_DRAFT, picks: { lesson: [ID], challenge: [ID], drill: [] } };

afterEach(() => removeOwnLesson(ID));

function unwrap<T>(result: Result<T, unknown>): T {
  assert(result.ok, 'it can be written');
  return result.value;
}

function openPage() {
  const app = createInlineApp(false);
  const player = lessonPlayerOf(app);
  const shown = () => player.store.getState().current;
  const reachStep = () => vi.waitUntil(() => shown()?.where === 'step', { interval: 1, timeout: WAIT_TIMEOUT_MS });
  async function resetAndUndo(): Promise<void> {
    resetCluster(app, 3);
    returnToPreviousRun(app);
    await resumeLesson(app, 'restore');
  }
  return { app, player, shown, reachStep, resetAndUndo, run: () => app.runs.getState().run };
}

/** @param questions each as its text and its answers, separated by spaces */
function quiz(...questions: readonly string[]): OwnLesson {
  const marks = questions.map((words, at): Mark => {
    const [text = '', ...answers] = words.split(' ');
    return { type: 'question', at, text, answers: answers.map((answer) => ({ text: answer, isRight: answer === 'yes', why: '' })) };
  });
  return { ...LESSON, scenes: LESSON.scenes.slice(0, 1).map((scene) => ({ ...scene, marks })) };
}

function voteKeys(lesson: OwnLesson, stored: readonly string[] = []): readonly string[] {
  const steps = stepsOf(lesson);
  return questionSteps(steps).map((at) => lessonQuestionKey({ lesson, steps, at }, stored));
}

test('its file keeps the ending and the challenge, and only an ending makes homework version 4', () => {
  const read = normalizeLesson(LESSON);
  expect(read).not.toBe(LESSON);
  expect(read).toMatchObject({ summary: LESSON.summary, try: LESSON.try, challenge: { goal: LESSON.challenge?.goal } });
  expect(normalizeLesson(read)).toEqual(read);
  const plain = quiz('A yes no');
  const lessons = [plain, { ...plain, summary: undefined, try: undefined }, { ...plain, id: 'L03' }];
  expect(lessons.map((lesson) => formatVersionOf({ title: '', items: [lessonItem(lesson)] }) === 4)).toEqual([true, false, false]);
});

test.each<[string, Assignment]>([
  ['a built-in id', documentOfLesson({ ...LESSON, id: 'L03' })],
  ['no step', documentOfLesson(quiz())],
  ['two lessons', { ...SHARED, items: [lessonItem(LESSON), lessonItem(LESSON)] }],
  ['only a challenge', { ...SHARED, items: SHARED.items.slice(1) }],
])('a shared lesson with %s is refused', (_, shared) => {
  expect(readDocument(writeDocument(shared))).toEqual({ ok: false, error: { code: 'invalidLesson' } });
});

test('a preview lands paused on its step, seeks in the same run, and is no progress; the latest call wins', async () => {
  const { app, shown, reachStep, run } = openPage();
  const preview = (lesson: OwnLesson, step: number) => playOwnLesson(app, lesson, { step, isPreview: true });
  await preview(LESSON, 0);
  const first = run();
  expect([first.state().playing, first.playhead()]).toEqual([false, stepsOf(LESSON)[0]?.at]);
  await preview(LESSON, 2);
  await reachStep();
  expect([run() === first, shown()?.at]).toEqual([true, 2]);
  await Promise.all([preview(LESSON, stepsOf(LESSON).length - 2), preview(EDITED, 1)]);
  await reachStep();
  expect([shown()?.lesson.summary, shown()?.at, readProgress()]).toEqual([EDITED.summary, 1, {}]);
});

test('an older link plays its own version, also after Undo, and homework keeps the newer one', async () => {
  const { app, shown, resetAndUndo } = openPage();
  await playOwnLesson(app, EDITED);
  await openDocumentLink(app, unwrap(encodeDocumentLink(SHARED)), beginOpenRequest(app));
  await resetAndUndo();
  expect([shown()?.lesson.summary, app.runs.getState().isInAssignment]).toEqual([LESSON.summary, false]);
  onTestFinished(() => leaveAssignment(app));
  const homework = await buildAssignment({ ...DRAFT, language: 'zh' });
  expect(homework.items.map(({ type }) => type)).toEqual(['lesson', 'challenge']);
  await (await enterAssignment(app, homework))?.openItem(0);
  expect(shown()?.lesson).toMatchObject({ summary: { en: '新' }, try: [{ en: '让 n1 宕机', done: 'false' }] });
});

test('an HTML file opens on its lesson, and a reload does not restart it', async () => {
  const { app, player, shown } = openPage();
  const load = () => resumeAssignment(app, undefined, beginOpenRequest(app), utf8Decode(unwrap(writeDocumentFile(SHARED))));
  await load();
  await player.startChallenge();
  await load();
  expect([shown()?.where, ownLessons.all()]).toEqual(['challenge', []]);
});

test('without storage, Undo and homework still have the lesson', async () => {
  const { app, shown, resetAndUndo } = openPage();
  stubWebStorage('localStorage');
  fillWebStorage('localStorage');
  await playOwnLesson(app, LESSON, { step: 1 });
  await resetAndUndo();
  expect([shown()?.at, ownLessons.isStored(), (await buildAssignment(DRAFT)).items.length]).toEqual([1, false, 2]);
});

test('votes and answers follow their question through an edit, and are dropped if it changes or is ambiguous', () => {
  const before = quiz('A yes no', 'B yes no', 'C yes no', 'C yes no');
  const after = quiz('B no yes', 'C yes no', 'A yes no');
  expect(voteKeys(after).map((key) => voteKeys(before).indexOf(key))).toEqual([-1, -1, 0]);
  expect(new Set([...voteKeys(before), ...voteKeys({ ...before, id: 'own:y' })]).size).toBe(8);
  const answers = questionSteps(stepsOf(before)).map((step) => [step, 1] as const);
  expect(migratePlace(after, placeOf(stateAt(before, undefined, 7, answers)))).toMatchObject({ step: 4, chosen: [[4, 1]] });
});

test('two run files have their own votes, and those of a class in progress stay', () => {
  const file = (question: string) => ({ ...quiz(question), id: 'file' });
  expect(voteKeys(file('A yes no'))).not.toEqual(voteKeys(file('B yes no')));
  expect(voteKeys(file('A yes no'), ['file 0'])).toEqual(['file 0']);
});
