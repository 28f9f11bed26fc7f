/** Chooses which exercises a student gets, in free practice and in an assignment. */
import { createPrng, next, pick } from '../base/index.ts';
import { shuffled } from '../sim/index.ts';
import type { ExerciseId, ExerciseKind } from './exercise.ts';

export interface ExerciseResult {
  readonly kind: ExerciseKind;
  readonly isRight: boolean;
}

/** A missed kind comes back after this many other exercises. */
const RETRY_GAP = 2;

/**
 * The next exercise of free practice. A kind whose latest answer was wrong comes back after {@link RETRY_GAP} others, or as soon
 * after that as earlier misses allow. Otherwise it is one of the kinds that were asked least often. So is every third exercise, so
 * that misses cannot crowd out the other kinds.
 *
 * @param kinds not empty
 * @param results of all exercises so far, in order
 */
export function nextExercise(seed: number, kinds: readonly ExerciseKind[], results: readonly ExerciseResult[]): ExerciseId {
  const prng = createPrng(seed, `practice ${results.length}`);
  const latest = (kind: ExerciseKind) => results.findLastIndex((result) => result.kind === kind);
  const count = (kind: ExerciseKind) => results.filter((result) => result.kind === kind).length;
  const missed = kinds.filter((kind) => results[latest(kind)]?.isRight === false).sort((a, b) => latest(a) - latest(b));
  const due = results.length % 3 === 2 ? undefined : missed.find((kind) => latest(kind) < results.length - RETRY_GAP);
  const fewest = Math.min(...kinds.map(count));
  const leastAsked = kinds.filter((kind) => count(kind) === fewest);
  return { kind: due ?? pick(prng, leastAsked), seed: next(prng) };
}

/**
 * A student's exercises for one item of an assignment. Each kind comes up equally often, give or take one. Names that differ only
 * in case, character width, white space or invisible characters get the same exercises.
 */
export function assignedExercises(
  assignmentDigest: string,
  item: number,
  name: string,
  kinds: readonly ExerciseKind[],
  count: number,
): readonly ExerciseId[] {
  const visible = name.normalize('NFKC').replace(/[\s\p{Cf}]/gu, '');
  // Lower case alone would keep ß apart from SS, and a final ς from σ.
  const student = visible.toLowerCase().toUpperCase().toLowerCase();
  const prng = createPrng(item, `${assignmentDigest} ${student}`);
  // The same kinds for every student, so that their grades can be compared.
  const rounds = Array.from({ length: Math.ceil(count / kinds.length) }, () => kinds);
  return shuffled(prng, rounds.flat().slice(0, count)).map((kind) => ({ kind, seed: next(prng) }));
}
