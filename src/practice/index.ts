/** Public API of the exercises. */
export * from './exercise.ts';
export { generateExercise } from './generateExercise.ts';
export { mistakesOf } from './mistakes.ts';
export type { Mistakes, Unchanged } from './raftKind.ts';
export { assignedExercises, type ExerciseResult, nextExercise } from './selection.ts';
