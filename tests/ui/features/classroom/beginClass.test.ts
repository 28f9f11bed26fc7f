/** Starting a class reveals no earlier answers. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { beginClass } from '../../../../src/ui/features/classroom/classroomController.ts';
import { holdClass } from '../../../../src/ui/features/classroom/storedClass.ts';
import { createDesk } from '../../../../src/ui/core/stores/pageState.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import type { Mark } from '../../../../src/workers/index.ts';

const question: Mark = { type: 'question', at: 20, text: 'really?', answers: [{ text: 'yes', isRight: true, why: '' }] };

beforeEach(() => {
  const kept = new Map<string, string>();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
    removeItem: (key: string) => kept.delete(key),
  });
});
afterEach(() => vi.unstubAllGlobals());

it('clears the answers of another class, and keeps those of the same class', () => {
  const app = { desk: createDesk(), settings: createSettings(undefined) };
  const answered = () => app.desk.getState().answered.get(question);
  app.desk.getState().answer(question, 0);
  const first = beginClass(app, 45);
  expect(answered()).toBeUndefined();

  app.desk.getState().answer(question, 0);
  expect(beginClass(app, 60)).toBe(first);
  expect(answered()).toEqual([0]);

  holdClass(undefined);
  expect(beginClass(app, 45)).not.toBe(first);
  expect(answered()).toBeUndefined();
});
