/**
 * The lesson player's state machine under random events, with loads that finish late, out of order or never.
 *
 * @module-tag long
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LOAD_TIMEOUT_MS } from '../../../../src/ui/learn/lessons/player/transition.ts';
import { scaled } from '../../../scale.ts';
import { type LessonName, SimulatedPage } from './simulatedPage.ts';

const NEXT = { type: 'next', isPresenter: false } as const;
const CLICKER = { type: 'next', isPresenter: true } as const;
const BACK = { type: 'back' } as const;
const AUTOPLAY = { type: 'setAutoplay', isAutoplay: true } as const;
const NAMES = ['course', 'intro', 'homework'] as const;

const ACTIONS: Record<string, (page: SimulatedPage, n: number) => unknown> = {
  open: (page, n) => page.open(NAMES[n % 3] ?? 'course', { step: ([undefined, 'stored', n % 11, 3] as const)[n % 4] }),
  next: (page) => page.send(NEXT),
  clicker: (page) => page.send(CLICKER),
  back: (page) => page.send(BACK),
  choose: (page, n) => page.choose(n % 4),
  autoplay: (page, n) => page.send({ ...AUTOPLAY, isAutoplay: n % 3 > 0 }),
  takeOver: (page) => page.send({ type: 'takeOver' }),
  challenge: (page) => page.send({ type: 'startChallenge' }),
  branch: (page, n) => page.showBranch(n % 2 === 0),
  return: (page, n) => page.send({ type: 'returnToLesson', hasLessonBranch: n % 2 === 0 }),
  close: (page, n) => n % 4 === 0 && page.send({ type: 'close' }),
  scrub: (page, n) => page.moveTo(5 * (n % 10)),
  passTime: (page) => page.passTime(),
  wait: (page) => page.wait(LOAD_TIMEOUT_MS / 2),
  finishLatestLoad: (page) => page.finishLoad(),
  finishAnyLoad: (page, n) => page.finishLoad(n % 3),
  abortLoad: (page, n) => page.loads[n % 3] && page.send({ type: 'loadAborted', load: page.loads[n % 3] as never }), // just checked
};
const FREQUENT = ['next', 'clicker', 'choose', 'passTime', 'passTime', 'finishLatestLoad', 'return'];
const actions = fc.array(fc.tuple(fc.constantFrom(...Object.keys(ACTIONS), ...FREQUENT), fc.nat(131)), {
  minLength: 5,
  maxLength: 80,
  size: 'max',
});

function pageAt(name: LessonName, step: number): SimulatedPage {
  const page = new SimulatedPage();
  page.open(name, { step });
  page.finishLoad();
  return page;
}

const placeOf = ({ state: { current } }: SimulatedPage) => `${current?.lesson.id} ${current?.where} ${current?.at}`;

function actAndCheck(page: SimulatedPage, action: string, n: number): void {
  const before = page.state.current;
  const effectCount = page.effects.length;
  const loadCount = page.loads.length;
  const committed = [...page.committed];
  const progress = [...page.progress];
  const latest = page.effects.findLast((effect) => effect.type === 'load')?.load;
  ACTIONS[action]?.(page, n);
  const { current } = page.state;
  const effects = page.effects.slice(effectCount);
  const shown = effects.find((effect) => effect.type === 'showRun');

  if (shown)
    assert.ok(latest && !page.loads.includes(latest) && shown.state.steps === latest.target.steps, 'the latest request wins');
  if (page.loads.length < loadCount)
    assert.ok(shown ?? effects.some(({ type }) => type === 'discardRun'), 'no run is left running');
  assert.equal(page.saved, current, 'the stored position is the current one');
  for (const [step, answer] of committed) assert.equal(page.committed.get(step), answer, 'a first answer is final');
  if (current === undefined) return;

  const { lesson, steps, at, where, chosen, assigned, isAutoplay } = current;
  const isOpened = shown !== undefined && latest?.start !== undefined;
  assert.ok(isOpened || before?.lesson === lesson, 'only a request opens a lesson');
  for (const [step, answer] of isOpened ? [] : (before?.chosen ?? []))
    assert.ok(chosen.get(step) === answer || (action === 'choose' && step === before?.at && !assigned), 'no answer is lost');
  if (isOpened ? latest.start?.step !== undefined : at !== before?.at)
    assert.equal(page.progress.get(lesson.id), at, 'progress is saved');
  else if (isOpened) assert.deepEqual([...page.progress], progress, 'a link overwrites no progress');
  if (assigned) for (const [step, { type }] of steps.slice(0, at).entries()) assert.ok(type !== 'ask' || page.committed.has(step));
  if (assigned && where === 'between' && page.skip === undefined) {
    const open = steps.find(({ type, scene }, step) => type === 'ask' && scene === steps[at]?.scene && !page.committed.has(step));
    assert.ok(page.playback.playhead <= (open?.at ?? Infinity), 'the picture does not pass an open question');
  }
  assert.equal(steps[at]?.scene, steps[page.shown?.at ?? -1]?.scene, 'the step is in the scene on the page');
  assert.equal(where === 'challenge', page.shown?.where === 'challenge');
  if (where === 'step') assert.deepEqual([page.playback.playhead, page.playback.playing], [steps[at]?.at, false]);
  if (where === 'branch' || where === 'challenge') assert.ok(!isAutoplay && !current.isTakenOver);
}

/** The loads that are under way never finish. */
function checkNextLeadsOn(page: SimulatedPage): void {
  const settle = () => {
    page.finishLoad();
    page.passTime();
    page.passTime();
  };
  page.loads.length = 0;
  page.wait(LOAD_TIMEOUT_MS);
  page.send({ type: 'returnToLesson', hasLessonBranch: false });
  settle();
  if (page.state.current?.where === 'between') page.send(NEXT);
  settle();
  for (let now = page.state.current; now && now.at < now.steps.length - 1; now = page.state.current) {
    assert.equal(now.where, 'step');
    if (now.steps[now.at]?.type === 'ask' && !now.chosen.has(now.at)) page.choose(0);
    else page.send(NEXT);
    settle();
    assert.equal(page.state.current?.at, now.at + 1, 'Next leads on');
  }
}

test('the latest request wins, nothing is lost, homework passes no open question, and Next leads on', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...NAMES), fc.nat(8), actions, (name, step, list) => {
      const page = pageAt(name, step);
      for (const [action, n] of list) actAndCheck(page, action, n);
      checkNextLeadsOn(page);
    }),
    { numRuns: scaled(2_000) },
  );
});

test('Next plays, a second Next skips, and a third waits for the skip', () => {
  const page = pageAt('intro', 0);
  page.send(NEXT);
  expect([placeOf(page), page.playback.playing]).toEqual(['intro between 0', true]);
  page.send(NEXT);
  page.send(NEXT);
  expect([page.skip?.step, page.playback.playing]).toEqual([1, false]);
  page.passTime();
  expect(placeOf(page)).toBe('intro step 1');
});

test('taking over during playback stops autoplay, at the step that it approaches', () => {
  const page = pageAt('intro', 0);
  for (const event of [AUTOPLAY, NEXT, { type: 'takeOver' } as const]) page.send(event);
  page.passTime();
  expect(page.state.current).toMatchObject({ at: 1, where: 'step', isTakenOver: true, isAutoplay: false });
});

test('Back during a skip returns to the step before', () => {
  const page = pageAt('intro', 1);
  for (const event of [NEXT, NEXT, BACK]) page.send(event);
  page.passTime();
  expect(placeOf(page)).toBe('intro step 1');
});

test.each([3, 4])('Back from step %i stops autoplay', (step) => {
  const page = pageAt('course', step);
  for (const event of [AUTOPLAY, BACK]) page.send(event);
  page.finishLoad();
  expect(page.state.current).toMatchObject({ at: step - 1, where: 'step', isAutoplay: false });
});

test('autoplay continues in the next scene, and stopping it pauses', () => {
  const page = pageAt('course', 4);
  for (const event of [AUTOPLAY, NEXT]) page.send(event);
  page.finishLoad();
  page.send(NEXT);
  expect([placeOf(page), page.playback.playing]).toEqual(['course between 5', true]);
  page.send({ ...AUTOPLAY, isAutoplay: false });
  expect(page.playback.playing).toBe(false);
});

test.each([
  ['course', NEXT, 'focusAnswers'],
  ['course', CLICKER, 'play'],
  ['homework', CLICKER, 'focusAnswers'],
] as const)('at an open question of %s, %j does %s', (name, event, effect) => {
  const page = pageAt(name, 1);
  page.effects.length = 0;
  page.choose(3); // there is no such answer
  page.send(event);
  expect(page.effects[0]?.type).toBe(effect);
});

test('an answer may be changed, except in homework, where that of another tab counts too', () => {
  const course = pageAt('course', 1);
  const homework = pageAt('homework', 1);
  course.choose(1);
  course.moveTo(20);
  homework.committed.set(1, 1);
  for (const page of [course, homework]) page.choose(2);
  expect([course, homework].map(({ state }) => state.current?.chosen.get(1))).toEqual([2, 1]);
});

test('a repeated Next waits for the scene that is starting, and Back or an action cancels it', () => {
  for (const [cancel, place] of [
    [BACK, 'course step 2'],
    [{ type: 'branchShown', isLessonBranch: false }, 'course branch 3'],
  ] as const) {
    const page = pageAt('course', 3);
    for (const event of [NEXT, NEXT, cancel]) page.send(event);
    expect(page.loads).toHaveLength(1);
    page.finishLoad();
    expect(placeOf(page)).toBe(place);
  }
});

test('a lesson or a challenge that is starting survives keys, and the end of an earlier load', () => {
  const page = pageAt('course', 3);
  for (const event of [NEXT, { type: 'startChallenge' } as const, BACK]) page.send(event);
  page.finishLoad();
  expect(placeOf(page)).toBe('course challenge 3');
  page.open('intro');
  for (const load of page.loads.slice(0, 1)) page.send({ type: 'loadAborted', load });
  page.send({ type: 'close' });
  page.finishLoad();
  page.open('course');
  page.send(NEXT);
  expect(placeOf(page)).toBe('intro step 0');
  page.finishLoad();
  expect(placeOf(page)).toBe('course step 0');
});

test('Next waits for a run that is replaying, and replaces one that has failed', () => {
  const page = pageAt('intro', 0);
  for (const [phase, place] of [
    ['starting', 'intro step 0'],
    ['failed', 'intro step 1'],
  ] as const) {
    page.playback = { ...page.playback, phase };
    page.send(NEXT);
    page.finishLoad();
    expect(placeOf(page)).toBe(place);
  }
});

test('an ending with things to try hands over a playing cluster, and the way back leads to the last stop', () => {
  const page = pageAt('intro', 2);
  page.send(NEXT);
  expect([placeOf(page), page.playback.playing]).toEqual(['intro branch 3', true]);
  page.send({ type: 'returnToLesson', hasLessonBranch: true });
  page.finishLoad();
  expect(placeOf(page)).toBe('intro step 2');
});

test('the first branch names the lesson’s, and returning to that loads nothing', () => {
  const page = pageAt('course', 2);
  page.showBranch(false);
  page.showBranch(false);
  page.send({ type: 'returnToLesson', hasLessonBranch: true });
  expect(page.effects.filter(({ type }) => type === 'nameLessonBranch')).toHaveLength(1);
  expect([placeOf(page), page.loads]).toEqual(['course step 2', []]);
});

test('Continue keeps the answers, and neither a preview nor a reload overwrites the progress', () => {
  const page = pageAt('course', 1);
  const target = page.state.current;
  page.choose(2);
  page.passTime();
  page.send({ type: 'close' });
  page.open('course', { step: 'stored' });
  page.finishLoad();
  expect(page.state.current).toMatchObject({ at: 2, chosen: new Map([[1, 2]]) });
  page.open('course', { step: 1, isPreview: true });
  page.finishLoad();
  page.send({ type: 'close' });
  if (target) page.send({ type: 'enter', target, seeks: false });
  expect([placeOf(page), page.progress.get('course')]).toEqual(['course step 1', 2]);
});

test('a review forgets its question’s answer only once its scene has loaded', () => {
  const page = pageAt('course', 1);
  page.choose(2);
  page.send({ type: 'review', step: 1 });
  expect(page.state.current?.chosen.get(1)).toBe(2);
  page.finishLoad();
  expect(page.state.current?.chosen.has(1)).toBe(false);
});

test.each([
  [{ type: 'review', step: 1 }, 1],
  [{ type: 'returnToLesson', hasLessonBranch: false }, 0],
] as const)('after one task, %j leaves %i done', (event, doneTaskCount) => {
  const page = pageAt('intro', 3);
  page.send({ type: 'taskDone' });
  page.send(event);
  page.finishLoad();
  expect(page.state.current?.doneTaskCount).toBe(doneTaskCount);
});
