/**
 * Several tabs work on one assignment, in seeded orders, with storage that fills up and writes that overwrite each other.
 *
 * @module-tag long
 */
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { type Assignment, digestOf, type SubmittedAttempt } from '../../../../src/assignments/index.ts';
import { below, createPrng } from '../../../../src/base/index.ts';
import type { Outcome } from '../../../../src/lessons/index.ts';
import {
  type AssignmentProgress,
  emptyProgress,
  type ItemProgress,
  merge,
  resetProgress,
  withAnswer,
  withAttempt,
  withExerciseAnswer,
  withFixedName,
  withName,
} from '../../../../src/ui/learn/assignments/progress.ts';
import { createProgressStore, type ProgressStore } from '../../../../src/ui/learn/assignments/progressStore.ts';
import { seedsOf } from '../../../scale.ts';
import { stubWebStorage } from '../../persistence/stubWebStorage.ts';

const KEY = 'etcdscope.assignments.progress.1';
const answers = ['A', 'B', 'C'].map((text) => ({ text, isRight: text === 'A', why: '' }));
const QUIZ: Assignment = { title: 'Quiz', items: ['1', '2', '3'].map((text) => ({ type: 'question', text, answers })) };
const DIGEST = digestOf(QUIZ);
const OUTCOMES: readonly Outcome[] = ['unfinished', 'unfinished', 'timeout', 'forbidden', 'solved'];

const attemptUntil = (end: number): SubmittedAttempt => ({
  journal: [{ at: 0, order: 0, action: { type: 'crash', member: 1 } }],
  end,
});
const inItem = (index: number, update: (item: ItemProgress) => ItemProgress) => (progress: AssignmentProgress) => ({
  ...progress,
  items: progress.items.map((item, i) => (i === index ? update(item) : item)),
});
const summaryOf = ({ name, items }: AssignmentProgress) => ({
  name,
  answers: items.map((item) => item.answers[0]),
  end: items[0]?.attempt?.end,
});

beforeEach(() => void vi.stubGlobal('window', new EventTarget()));

test('every tab ends with the last name, the first answers and the best attempt', () => {
  for (const seed of seedsOf(40)) {
    const prng = createPrng(seed, 'tabs');
    const items = stubWebStorage('localStorage');
    let isFull = false;
    vi.spyOn(localStorage, 'setItem').mockImplementation((key, value) => {
      if (isFull) throw new Error('full');
      items.set(key, value);
    });
    const messages: { readonly to: number; readonly progress: AssignmentProgress }[] = [];
    const open = (from: number) =>
      createProgressStore(DIGEST, QUIZ, (progress) =>
        messages.push(...[0, 1, 2].flatMap((to) => (to === from ? [] : { to, progress }))),
      );
    const tabs = [0, 1, 2].map(open);
    const deliver = (index: number) => {
      for (const { to, progress } of messages.splice(index, 1)) tabs[to]?.receive(progress);
    };
    /** Delivers the storage events and the messages. */
    const settle = () => {
      for (const tab of [...tabs, ...tabs]) tab.sync();
      for (let count = 0; messages.length > 0; count++) {
        expect(count, `seed ${seed}: the tabs keep sending`).toBeLessThan(1_000);
        deliver(below(prng, messages.length));
      }
    };
    let name = '';
    const firsts: (number | undefined)[] = [undefined, undefined, undefined];
    const attempts: { readonly end: number; readonly outcome: Outcome }[] = [];

    for (let now = 1; now <= 20; now++) {
      const at = below(prng, tabs.length);
      const tab = tabs[at] as ProgressStore; // an index into `tabs`
      const step = below(prng, 8);
      const before = items.get(KEY);
      if (step === 0) {
        name = below(prng, 4) === 0 ? '' : `李 ${now}`;
        tab.change((progress) => withName(progress, name, now));
      } else if (step <= 2) {
        const question = below(prng, 3);
        const answer = below(prng, 3);
        firsts[question] ??= answer;
        tab.change(inItem(question, (item) => withAnswer(item, 0, answer, now)));
      } else if (step <= 4) {
        const outcome = OUTCOMES[below(prng, OUTCOMES.length)] ?? 'solved';
        attempts.push({ end: now, outcome });
        tab.change(inItem(0, (item) => withAttempt(item, attemptUntil(now), outcome, now)));
      } else if (step === 5) isFull = !isFull;
      else if (step === 6) deliver(below(prng, messages.length + 1));
      else {
        settle();
        tabs[at] = open(at); // a reload
      }
      // Another process has written at the same moment, from what it had read before.
      if (step <= 4 && !isFull && before !== undefined && below(prng, 4) === 0) items.set(KEY, before);
    }

    const best =
      attempts.find(({ outcome }) => outcome === 'solved') ??
      attempts.findLast(({ outcome }) => outcome !== 'unfinished') ??
      attempts.at(-1);
    const expected = { name, answers: firsts, end: best?.end };
    settle();
    for (const { store } of tabs) expect(summaryOf(store.getState().progress), `seed ${seed}`).toEqual(expected);
    isFull = false;
    tabs[0]?.sync();
    expect(summaryOf(open(0).sync()), `seed ${seed}, after all tabs have closed`).toEqual(expected);
  }
});

test('a change that could not be stored is reported until it is, even if it is only the name', () => {
  stubWebStorage('localStorage');
  const tab = createProgressStore(DIGEST, QUIZ, () => {});
  const setItem = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  tab.change((progress) => withName(progress, 'Li', 1));
  expect(tab.store.getState()).toMatchObject({ isStored: false, progress: { name: 'Li' } });
  setItem.mockRestore();
  tab.sync();
  expect(tab.store.getState().isStored).toBe(true);
});

test('a record of version 0.2, which has no times, opens unchanged, and its answers count as the first', () => {
  const items = stubWebStorage('localStorage');
  createProgressStore(DIGEST, QUIZ, () => {}).change(
    inItem(0, (item) => withAttempt(withAnswer(item, 0, 2, 9), attemptUntil(5), 'timeout', 9)),
  );
  const { file } = JSON.parse(items.get(KEY) ?? '')[DIGEST];
  const released = JSON.stringify({
    [DIGEST]: { name: 'Li', file, items: [{ outcome: 'timeout', step: 3, hasEnded: true }, {}, {}] },
  });
  items.set(KEY, released);
  const tab = createProgressStore(DIGEST, QUIZ, () => {});
  expect(items.get(KEY)).toBe(released);
  tab.receive({
    name: '',
    items: [{ answers: [1], answeredAt: [1] }, { answers: [1], answeredAt: [1] }, { answers: [undefined] }],
  });
  expect(summaryOf(tab.sync())).toEqual({ name: 'Li', answers: [2, 1, undefined], end: 5 });
  expect(tab.sync().items[0]).toMatchObject({ outcome: 'timeout', step: 3, hasEnded: true });
});

describe('the name that exercises are drawn from', () => {
  const PRACTICE: Assignment = { title: '', items: [{ type: 'practice', kinds: ['vote'], count: 2, generator: 1 }, ...QUIZ.items] };
  const open = () => createProgressStore(digestOf(PRACTICE), PRACTICE, () => {});
  const workOf = ({ name, items }: AssignmentProgress) => [name, items[0]?.answers, items[1]?.answers];

  test('is fixed in every tab and after a reload, as are the first answers', () => {
    stubWebStorage('localStorage');
    const first = open();
    const second = open();
    first.change((progress) => withFixedName(progress, ' ', 1));
    first.change((progress) => withFixedName(progress, ' Ann ', 2));
    first.change((progress) => withExerciseAnswer(progress, 'Ann', 0, 0, 1, 3));
    for (const tab of [second, open()]) {
      tab.change((progress) => withName(progress, 'Bo', 4));
      tab.change((progress) => withFixedName(progress, 'Bo', 1));
      tab.change((progress) => withExerciseAnswer(progress, 'Ann', 0, 0, 0, 5));
      tab.change((progress) => withExerciseAnswer(progress, 'Bo', 0, 1, 0, 6));
      tab.receive(withName(emptyProgress(PRACTICE), 'Bo', 7));
      expect(workOf(tab.sync())).toEqual(['Ann', [1, undefined], [undefined]]);
    }
  });

  test('is discarded with all work by starting over, and no other tab brings them back', () => {
    stubWebStorage('localStorage');
    const first = open();
    const second = open();
    // The clock is set back in between.
    for (const [name, now] of [
      ['Ann', 9],
      ['Bo', 5],
    ] as const) {
      first.change((progress) => withExerciseAnswer(withFixedName(progress, name, now), name, 0, 0, 1, now));
      const discarded = second.sync();
      expect(workOf(discarded)).toEqual([name, [1, undefined], [undefined]]);
      first.change((progress) => resetProgress(progress, PRACTICE, now));
      second.change(inItem(1, (item) => withAnswer(item, 0, 2, now)));
      first.receive(discarded);
      for (const tab of [first, second, open()]) expect(workOf(tab.sync())).toEqual(['', [undefined, undefined], [undefined]]);
    }
  });

  test.each([1, 2])('is the same in two tabs that fixed their own, and only the answers for it stay: %i', (boNamedAt) => {
    const started = (name: string, at: number, exercise: number) =>
      withExerciseAnswer(withFixedName(emptyProgress(PRACTICE), name, at), name, 0, exercise, 1, at);
    const ann = started('Ann', 1, 0);
    const bo = inItem(1, (item) => withAnswer(item, 0, 2, 3))(started('Bo', boNamedAt, 1));
    for (const merged of [merge(ann, bo), merge(bo, ann)]) expect(workOf(merged)).toEqual(['Ann', [1, undefined], [2]]);
  });
});
