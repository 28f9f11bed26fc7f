/** Starting a class reveals no earlier answers, and needs no storage. */

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createOverlayStore } from '../../../../src/ui/core/stores/overlay.ts';
import { createPageState } from '../../../../src/ui/core/stores/pageState.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { beginClass } from '../../../../src/ui/learn/classroom/classroomController.ts';
import { loadClass, saveClass } from '../../../../src/ui/learn/classroom/storedClass.ts';
import { WEB_STORAGE } from '../../../../src/ui/persistence/storage.ts';
import type { Mark } from '../../../../src/workers/index.ts';
import { stubWebStorage } from '../../persistence/stubWebStorage.ts';

const question: Mark = { type: 'question', at: 20, text: 'really?', answers: [{ text: 'yes', isRight: true, why: '' }] };

beforeEach(() => void stubWebStorage('sessionStorage'));

it('clears the answers of another class, and keeps those of the same class', () => {
  const app = { overlay: createOverlayStore(), pageState: createPageState(), settings: createSettings(undefined) };
  const answered = () => app.pageState.getState().answered.get(question);
  app.pageState.getState().answer(question, 0);
  const first = beginClass(app, 45);
  expect(answered()).toBeUndefined();

  app.pageState.getState().answer(question, 0);
  expect(beginClass(app, 60)).toBe(first);
  expect(answered()).toEqual([0]);

  saveClass(undefined);
  expect(beginClass(app, 45)).not.toBe(first);
  expect(answered()).toBeUndefined();
});

it('keeps a class that storage refuses', () => {
  vi.spyOn(WEB_STORAGE.classroom, 'write').mockReturnValue(false);
  onTestFinished(() => saveClass(undefined));
  const name = beginClass({ overlay: createOverlayStore(), pageState: createPageState(), settings: createSettings(undefined) }, 45);
  expect(loadClass()?.name).toBe(name);
});
