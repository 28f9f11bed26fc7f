/** Generates the exercise of a kind and a seed. */
import { assert, createPrng } from '../base/index.ts';
import { type Exercise, type ExerciseKind, isStoreKind } from './exercise.ts';
import { findFigureExercise } from './figureExercise.ts';
import { findHistoryExercise } from './historyExercise.ts';
import { findRaftExercise } from './raftExercise.ts';
import { findStoreExercise } from './store/storeExercise.ts';

/** The search is bounded, and could in theory find nothing. It finds something for this seed, which the tests pin. */
const FALLBACK_SEED = 0;

/** @param seed any safe integer */
export function generateExercise(kind: ExerciseKind, seed: number): Exercise {
  const exercise = findExercise(kind, seed) ?? findExercise(kind, FALLBACK_SEED);
  assert(exercise !== undefined, 'the fallback seed has an exercise', { kind });
  return { ...exercise, seed };
}

function findExercise(kind: ExerciseKind, seed: number): Exercise | undefined {
  const prng = createPrng(seed, `exercise ${kind}`);
  if (kind === 'possible' || kind === 'electable' || kind === 'safe') return findFigureExercise(kind, seed, prng);
  if (kind === 'history') return findHistoryExercise(seed, prng);
  const found = isStoreKind(kind) ? findStoreExercise(kind, prng) : findRaftExercise(kind, prng);
  return found && ({ kind, seed, ...found } as Exercise); // `found` is of this kind
}
