/** Public API of the exercises. */
export * from './exercise.ts';
export { generateExercise } from './generateExercise.ts';
export { missedRules } from './missedRules.ts';
export { assignedExercises, type ExerciseResult, nextExercise } from './selection.ts';
