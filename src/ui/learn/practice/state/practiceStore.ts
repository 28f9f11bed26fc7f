/** The place in free practice: the current exercise and the results so far. It outlives the dialog, and a reload of the tab. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import {
  type Choice,
  EXERCISE_KINDS,
  type ExerciseKind,
  type ExerciseResult,
  GENERATOR_1_KINDS,
  nextExercise,
} from '../../../../practice/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { perApp } from '../../../core/perApp.ts';
import { array, arrayOf, boolean, integer, mismatch, objectOf, oneOf, optional } from '../../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../../persistence/storage.ts';
import { showPractice } from '../../../session/openRequests.ts';

/** Every such number is a safe integer. */
export const MAX_SEED_DIGITS = 15;

const parseKind = oneOf(EXERCISE_KINDS);
const parsePosition = objectOf({
  seed: integer,
  /** Not empty. */
  kinds: (json) => (array(json).length > 0 ? arrayOf(parseKind)(json) : mismatch()),
  /** Includes that of the current exercise once it is answered. */
  results: arrayOf(objectOf({ kind: parseKind, isRight: boolean })),
  current: objectOf({ kind: parseKind, seed: integer }),
  choice: optional((json): Choice => (Array.isArray(json) ? json.map(integer) : integer(json))),
});
type Position = Omit<ReturnType<typeof parsePosition>, 'choice'> & { readonly choice?: Choice | undefined };

const record = WEB_STORAGE.practice.open<Position>(parsePosition);

interface Practice extends Position {
  /** The text of an invalid link. It lasts until the next change. */
  readonly badLink: string | undefined;
  /** Starts over with the kinds and the seed of a link, such as `get,watch,7`. If it is empty or invalid, practice continues. */
  start(link: string): void;
  /** Only the first answer counts. */
  answer(choice: Choice, isRight: boolean): void;
  next(): void;
  /**
   * Replaces the current exercise, unless it is unanswered and of one of these kinds.
   * @param kinds not empty
   */
  chooseKinds(kinds: readonly ExerciseKind[]): void;
}

export function scoreOf(results: readonly ExerciseResult[]): readonly [right: number, answered: number] {
  return [results.filter(({ isRight }) => isRight).length, results.length];
}

/** @param freshSeed is used if nothing is stored, and for a link without a seed */
export function createPractice(freshSeed: number): StoreApi<Practice> {
  return createStore<Practice>()((set, get) => {
    function save(changes: Partial<Position>): void {
      set({ ...changes, badLink: undefined });
      const { seed, kinds, results, current, choice } = get();
      record.write({ seed, kinds, results, current, choice });
    }
    return {
      ...(record.read() ?? firstPosition(freshSeed)),
      badLink: undefined,
      start(text) {
        const words: readonly string[] =
          text
            .normalize('NFKC')
            .toLowerCase()
            .match(/[^\s,]+/g) ?? [];
        const seed = words.find((word) => /^\d+$/.test(word) && word.length <= MAX_SEED_DIGITS);
        const kinds = EXERCISE_KINDS.filter((kind) => words.includes(kind.toLowerCase()));
        if (words.some((word) => word !== seed && !kinds.some((kind) => kind.toLowerCase() === word))) set({ badLink: text });
        else if (words.length > 0) save(firstPosition(Number(seed ?? freshSeed), kinds.length > 0 ? kinds : undefined));
      },
      answer(choice, isRight) {
        const { results, current, choice: first } = get();
        if (first === undefined) save({ choice, results: [...results, { kind: current.kind, isRight }] });
      },
      next() {
        const { seed, kinds, results } = get();
        save({ current: nextExercise(seed, kinds, results), choice: undefined });
      },
      chooseKinds(kinds) {
        const { current, choice, next } = get();
        save({ kinds });
        if (choice !== undefined || !kinds.includes(current.kind)) next();
      },
    };
  });
}

function firstPosition(seed: number, kinds: readonly ExerciseKind[] = GENERATOR_1_KINDS): Position {
  return { seed, kinds, results: [], current: nextExercise(seed, kinds, []), choice: undefined };
}

export const practiceOf = perApp(() => createPractice(Math.floor(Math.random() * 1e9)));

export function openPractice(app: AppServices, kinds: readonly ExerciseKind[]): void {
  practiceOf(app).getState().chooseKinds(kinds);
  showPractice(app);
}

/** Opens practice with the value of `?practice=`. */
export function openLinkedPractice(app: AppServices, link: string): void {
  practiceOf(app).getState().start(link);
  showPractice(app);
}
