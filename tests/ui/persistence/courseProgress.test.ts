/** Lesson progress is persisted. */
import { expect, test } from 'vitest';
import { readProgress, saveProgress } from '../../../src/ui/persistence/courseProgress.ts';
import { stubWebStorage } from './stubWebStorage.ts';

test('completion is never reset, and each lesson has its own position', () => {
  stubWebStorage('localStorage');
  saveProgress('L01', { step: 4, isDone: true });
  saveProgress('L01', { step: 0 });
  saveProgress('L02', { step: 2, isMet: true });
  expect(readProgress()).toEqual({
    L01: { step: 0, isDone: true, isMet: false },
    L02: { step: 2, isDone: false, isMet: true },
  });
});
