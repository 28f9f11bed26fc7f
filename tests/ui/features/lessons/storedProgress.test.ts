/** Lesson progress is persisted, and invalid stored data is ignored. */
import { expect, test } from 'vitest';
import { readProgress, saveProgress } from '../../../../src/ui/features/lessons/storedProgress.ts';

function shelfWith(kept: string | null) {
  let value = kept;
  return {
    getItem: () => value,
    setItem: (_: string, next: string) => {
      value = next;
    },
  };
}

test('completion is never reset, and each lesson has its own position', () => {
  const shelf = shelfWith(null);
  saveProgress(shelf, 'L01', { step: 4, isDone: true });
  saveProgress(shelf, 'L01', { step: 0 });
  saveProgress(shelf, 'L02', { step: 2, isMet: true });
  expect(readProgress(shelf)).toEqual({
    L01: { step: 0, isDone: true, isMet: false },
    L02: { step: 2, isDone: false, isMet: true },
  });
});

test('ignores unreadable records', () => {
  for (const kept of ['{', 'null', '7', '{"L01": {"step": -1, "isDone": false, "isMet": false}}', '{"L01": 3}'])
    expect(readProgress(shelfWith(kept))).toEqual({});
  expect(readProgress(undefined)).toEqual({});
  const full = {
    getItem: () => null,
    setItem: () => {
      throw new Error('full');
    },
  };
  expect(() => saveProgress(full, 'L01', { step: 1 })).not.toThrow();
});
