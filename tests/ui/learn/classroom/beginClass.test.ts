/** Starting a class reveals no earlier answers. */

import { beforeEach, expect, it } from 'vitest';
import { createOverlayStore } from '../../../../src/ui/core/stores/overlay.ts';
import { createPageState } from '../../../../src/ui/core/stores/pageState.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { beginClass } from '../../../../src/ui/learn/classroom/classroomController.ts';
import { classRecord } from '../../../../src/ui/learn/classroom/storedClass.ts';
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

  classRecord.write(undefined);
  expect(beginClass(app, 45)).not.toBe(first);
  expect(answered()).toBeUndefined();
});
