/** Which exercises a student gets. */
import { expect, it } from 'vitest';
import {
  assignedExercises,
  EXERCISE_KINDS,
  type ExerciseKind,
  type ExerciseResult,
  nextExercise,
} from '../../src/practice/index.ts';

function practice(count: number, isRight: (kind: ExerciseKind, position: number) => boolean): readonly ExerciseKind[] {
  const results: ExerciseResult[] = [];
  for (let position = 0; position < count; position++) {
    const { kind } = nextExercise(7, EXERCISE_KINDS, results);
    results.push({ kind, isRight: isRight(kind, position) });
  }
  return results.map(({ kind }) => kind);
}

it('asks every kind before it repeats one', () => {
  expect(new Set(practice(EXERCISE_KINDS.length, () => true))).toEqual(new Set(EXERCISE_KINDS));
});

it('brings a missed kind back after two others, until it is answered', () => {
  const kinds = practice(10, (_, position) => position !== 0 && position !== 3);
  expect(kinds.flatMap((kind, position) => (kind === kinds[0] ? [position] : []))).toEqual([0, 3, 6]);
});

it('still reaches every kind if all answers are wrong', () => {
  expect(new Set(practice(30, () => false))).toEqual(new Set(EXERCISE_KINDS));
});

it('draws the same exercises for one name however it is typed, and others for another name, item or assignment', () => {
  const draw = (digest: string, item: number, name: string) => assignedExercises(digest, item, name, ['vote', 'safe'], 5);
  const own = draw('abc', 0, 'Li Wei');
  expect(draw('abc', 0, ' ｌｉ\u3000 WEI')).toEqual(own);
  expect(own.map(({ kind }) => kind).sort()).toEqual(['safe', 'safe', 'vote', 'vote', 'vote']);
  const all = [own, draw('abc', 0, 'Li Wen'), draw('abc', 1, 'Li Wei'), draw('abd', 0, 'Li Wei')].flat();
  expect(new Set(all.map(({ seed }) => seed)).size).toBe(20);
});
