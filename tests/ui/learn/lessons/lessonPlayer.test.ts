// @vitest-environment happy-dom
/**
 * The lesson player's commands and effects on a page with real runs.
 *
 * @module-tag long
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { lessonItem } from '../../../../src/assignments/index.ts';
import { loadLesson } from '../../../../src/lessons/index.ts';
import { stopsOf } from '../../../../src/runs/index.ts';
import { enterAssignment, leaveAssignment } from '../../../../src/ui/learn/assignments/currentAssignment.ts';
import { challengeSessionOf } from '../../../../src/ui/learn/challenge/challengeSession.ts';
import { lessonPlayerOf } from '../../../../src/ui/learn/lessons/lessonPlayer.ts';
import { resumeLesson } from '../../../../src/ui/learn/lessons/openLesson.ts';
import { stateAt, withEarlierAnswers } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { performEffect } from '../../../../src/ui/learn/lessons/player/performEffect.ts';
import { questionSteps, stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { readProgress } from '../../../../src/ui/persistence/courseProgress.ts';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { resetCluster, returnToPreviousRun } from '../../../../src/ui/session/replaceRun.ts';
import { ASSIGNMENT } from '../../../assignments/support.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

const LESSON = await loadLesson('L03');
const [FIRST_QUESTION = 0, SECOND_QUESTION = 0] = questionSteps(stepsOf(LESSON));

function openPage() {
  const app = createInlineApp(false);
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  const player = lessonPlayerOf(app);
  const shown = () => player.store.getState().current;
  const reach = (where: string) => vi.waitUntil(() => shown()?.where === where, { interval: 1, timeout: WAIT_TIMEOUT_MS });
  return { app, player, shown, reach, run: () => app.runs.getState().run, press: app.pageState.getState().navigateLesson };
}

test('homework opens no further than its first open question, records each answer, and continues there', async () => {
  const { app, player, shown, reach, run } = openPage();
  onTestFinished(() => leaveAssignment(app));
  const session = await enterAssignment(app, { ...ASSIGNMENT, items: [lessonItem(LESSON)] });
  for (const [answer, question] of [FIRST_QUESTION, SECOND_QUESTION].entries()) {
    await player.open('L03', { step: Infinity });
    expect(shown()?.at).toBe(question);
    const time = run().playhead();
    await run().advanceTo(time + 1_000);
    await reach('step');
    expect(run().playhead()).toBe(time);
    expect(JSON.stringify(run().state().annotations)).not.toContain('isRight');
    player.choose(answer);
  }
  expect(session?.store.getState().progress.items[0]?.answers.slice(0, 2)).toEqual([0, 1]);
  await player.leave();
  await session?.openItem(0);
  expect([shown()?.at, readProgress()]).toEqual([SECOND_QUESTION, {}]);
});

test('only a clicker or a class passes a question, and Play between steps is the page’s', async () => {
  const { app, player, shown, press } = openPage();
  await player.open('L03', { step: FIRST_QUESTION });
  expect([press('next'), press('play'), shown()?.where]).toEqual([true, true, 'step']);
  expect([press('forward'), press('play'), shown()?.where]).toEqual([true, false, 'between']);
  await player.open('L03', { step: FIRST_QUESTION });
  app.overlay.getState().open('projector');
  player.next();
  expect(shown()?.where).toBe('between');
});

test('a branch is stored as one, and the way back leads to the lesson’s own run', async () => {
  const { app, player, shown, reach, run, press } = openPage();
  await player.open('L03', { step: FIRST_QUESTION });
  const own = run();
  app.actions.inject({ type: 'pause', member: 2 });
  await vi.waitUntil(() => app.toasts.getState().current, { interval: 1, timeout: WAIT_TIMEOUT_MS });
  expect([shown()?.where, app.tab.getState().lesson?.isAway, press('next')]).toEqual(['branch', true, false]);
  expect(stopsOf(run().state().annotations.marks).at(-1)?.at, 'playback has no later stop').toBe(own.playhead());
  expect(app.branches.getState().tree?.branches[0]?.name).toBe(LESSON.title.en);
  player.returnToLesson();
  await reach('step');
  expect([run() === own, app.toasts.getState().current]).toEqual([true, undefined]);
  await player.startChallenge();
  expect(app.runs.getState().activity).toMatchObject({ where: 'challenge' });
  const { store } = challengeSessionOf(app);
  expect(store.getState().owner?.next?.id).toBe('nextLesson');
  await player.leave();
  expect(store.getState().owner).toBeUndefined();
});

test('Reset wins over a return to the lesson’s branch that is under way', async () => {
  const { app, player, reach, run } = openPage();
  await player.open('L03', { step: FIRST_QUESTION });
  app.actions.inject({ type: 'pause', member: 2 });
  await reach('branch');
  vi.spyOn(run(), 'whenIdle').mockImplementationOnce(async () => resetCluster(app, 1));
  player.returnToLesson();
  await new Promise((resolve) => setImmediate(resolve));
  expect(run().scenario.members).toBe(1);
});

test('a scene plays up to its first step, except in a preview', async () => {
  const { player, shown, run } = openPage();
  await player.open('L01');
  expect([shown()?.where, run().state().playing]).toEqual(['between', true]);
  await player.open('L01', { step: 0, isPreview: true });
  expect([shown()?.where, run().state().playing]).toEqual(['step', false]);
});

test('Back returns from a cluster that was handed over, unless the user has worked in it; leaving keeps it', async () => {
  const { app, player, reach, run, press } = openPage();
  await player.open('intro', { step: Infinity });
  expect(press('back')).toBe(true);
  const { load } = player.store.getState();
  press('back');
  expect(player.store.getState().load).toBe(load);
  await reach('step');
  player.next();
  app.recent.getState().track(run(), { isEdited: true });
  expect(press('back')).toBe(false);
  await player.leave();
  expect([app.runs.getState().activity.type, readProgress().intro?.isDone]).toEqual(['free', true]);
  await player.open('intro', { step: 'stored' });
  expect(app.tab.getState().lesson?.step).toBe(0);
});

test('restoring an earlier run of the lesson keeps the answers given since', async () => {
  const { app, player, shown } = openPage();
  await player.open('L03', { step: FIRST_QUESTION });
  await player.open('L03', { step: SECOND_QUESTION });
  player.choose(1);
  returnToPreviousRun(app);
  await resumeLesson(app, 'restore');
  expect([shown()?.at, shown()?.chosen.get(SECOND_QUESTION)]).toEqual([FIRST_QUESTION, 1]);
});

test('discarding a run disposes of it, and not of the run on the page', () => {
  const { app, run } = openPage();
  const opened = { run: app.runs.getState().start(1), sessions: undefined };
  const disposals = [opened.run, run()].map((each) => vi.spyOn(each, 'dispose'));
  performEffect(app, { type: 'discardRun', opened }, vi.fn());
  expect(disposals.map(({ mock }) => mock.calls.length)).toEqual([1, 0]);
});

test('a restored position keeps its own answer to a question that another visit answered differently', () => {
  const answered = (answer: number) => stateAt(LESSON, undefined, FIRST_QUESTION, [[FIRST_QUESTION, answer]]);
  expect(withEarlierAnswers(answered(0), answered(1)).chosen.get(FIRST_QUESTION)).toBe(0);
});

test('a jump to another step wakes the scheduler', async () => {
  const { app, player } = openPage();
  await player.open('L03', { step: FIRST_QUESTION });
  const wake = vi.spyOn(app.scheduler, 'wake');
  player.back();
  expect(wake).toHaveBeenCalled();
});

test('Continue restores the answers after another lesson was opened', async () => {
  const { player, shown } = openPage();
  await player.open('L03', { step: FIRST_QUESTION });
  player.choose(1);
  await player.open('L01');
  await player.open('L03', { step: 'stored' });
  expect(shown()?.chosen).toEqual(new Map([[FIRST_QUESTION, 1]]));
});

test.each([
  ['L03', 'step'],
  ['intro', 'branch'],
])('the ending of %s leads to a missed question and back, and the lesson stays completed', async (id, whereAtEnd) => {
  const { player, shown, run } = openPage();
  const steps = stepsOf(await loadLesson(id));
  const [asked = 0] = questionSteps(steps);
  const explained = steps.findIndex(({ type }) => type === 'explain');
  const arrive = (at: number, where: string) =>
    vi.waitUntil(() => shown()?.at === at && shown()?.where === where, { interval: 1, timeout: WAIT_TIMEOUT_MS });
  await player.open(id, { step: Infinity });
  player.review(asked);
  await arrive(asked, 'step');
  player.choose(0);
  for (let at = asked + 1; at <= explained; at++) {
    if (run().state().playing) player.next();
    await arrive(at, 'step');
    player.next();
  }
  await arrive(steps.length - 1, whereAtEnd);
  expect([shown()?.chosen.get(asked), shown()?.reviewed, readProgress()[id]?.isDone]).toEqual([0, undefined, true]);
});
