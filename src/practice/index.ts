/** Public API of the exercises. */
export * from './exercise.ts';
export { generateExercise } from './generateExercise.ts';
export { judgeValues, type ValueVerdict } from './history/judgeValues.ts';
export type { HistoryMisconception } from './history/misconceptions.ts';
export { askedGet, type KeyOperation } from './history/operations.ts';
export { mistakesOf } from './mistakes.ts';
export type { Mistakes, Unchanged } from './raftKind.ts';
export { assignedExercises, type ExerciseResult, nextExercise } from './selection.ts';
export type { StoreMisconception } from './store/misconceptions.ts';
export { commandLine, type StoreOutcome, type TxnCommand, txnLines } from './store/storeQuestion.ts';
