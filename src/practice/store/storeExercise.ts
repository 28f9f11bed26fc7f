/** Draws a case, then commands until they have it. The engine gives the right option, and misconceptions the three wrong ones. */
import { assert, chance, deepEqual, type Prng, pick } from '../../base/index.ts';
import { shuffled } from '../../sim/index.ts';
import { MISCONCEPTIONS, type StoreMisconception } from './misconceptions.ts';
import { predictOutcomes } from './mistakenStore.ts';
import { getCommands, metadataCommands, txnCommands, watchCommands } from './randomCommands.ts';
import { runCommands, type SolvedStore } from './runCommands.ts';
import type { StoreCommand, StoreOutcome, StoreOutcomes, StoreQuestion } from './storeQuestion.ts';

export type StoreExerciseKind = keyof StoreOutcomes;

export interface StoreSource {
  readonly store: SolvedStore;
  /** For each option, those that lead to it together; none for the right one. */
  readonly misconceptions: readonly (readonly StoreMisconception[])[];
}

interface FoundStoreExercise extends StoreSource {
  readonly question: StoreQuestion;
  readonly options: readonly StoreOutcome[];
  readonly answer: number;
}

interface ExplainedOption {
  readonly outcome: StoreOutcome;
  readonly misconceptions: readonly StoreMisconception[];
}

const MAX_ATTEMPTS = 5_000;
const OPTION_COUNT = 4;
/** Keys or events in one option. */
const MAX_ITEMS = 3;

const COMMANDS = { keyMetadata: metadataCommands, get: getCommands, watch: watchCommands, txn: txnCommands };
const BRANCHES = [true, false].flatMap((a) => [true, false].map((b): StoreOutcome => ({ type: 'branches', succeeded: [a, b] })));
/** The usual outcome, that only the first succeeds, is asked twice as often as each other. */
const RACE_CASES: readonly StoreOutcome[] = [...BRANCHES, { type: 'branches', succeeded: [true, false] }];

/** The case of a race is its outcome, and that of another kind a misconception. Undefined if no commands had the case. */
export function findStoreExercise(kind: StoreExerciseKind, prng: Prng): FoundStoreExercise | undefined {
  const wanted = kind === 'txn' ? pick(prng, RACE_CASES) : pick(prng, MISCONCEPTIONS[kind]);
  // Most misconceptions lose keys, events or revisions, which would make the largest option a good guess.
  // Ruling it out more often would make the second largest a good guess.
  const mayBeLargest = kind === 'keyMetadata' ? chance(prng, 2, 3) : chance(prng, 1, 2);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const commands = COMMANDS[kind](prng);
    const options = typeof wanted === 'string' ? optionsWith(prng, kind, commands, wanted) : raceOptions(commands, wanted);
    if (options.length < OPTION_COUNT || (!mayBeLargest && isRightLargest(options))) continue;
    const store = runCommands(commands);
    const answer = options.findIndex(({ outcome }) => deepEqual(outcome, store.outcomes[kind]));
    assert(options[answer]?.misconceptions.length === 0, "the engine's outcome is the option without a misconception", { kind });
    const revisions = store.revisions.filter((_, i) => kind !== 'keyMetadata' && commands[i]?.type !== 'txn');
    return {
      question: { commands, revisions },
      options: options.map(({ outcome }) => outcome),
      answer,
      store,
      misconceptions: options.map(({ misconceptions }) => misconceptions),
    };
  }
  return undefined;
}

/**
 * The outcomes with neither, either and both of two misconceptions. If each wrong option had one mistake, the right one would be
 * the one that is most like the others. An error or an empty result hides a second mistake, so it stands beside single ones.
 */
function optionsWith(
  prng: Prng,
  kind: StoreExerciseKind,
  commands: readonly StoreCommand[],
  first: StoreMisconception,
): readonly ExplainedOption[] {
  const pair = distinctOptions(kind, commands, [[], [first]]);
  if (pair.length < 2) return [];
  const hidesMistakes = pair.some(
    ({ outcome }) => outcome.type === 'compacted' || ('items' in outcome && outcome.items.length === 0),
  );
  const others = shuffled<StoreMisconception>(prng, MISCONCEPTIONS[kind]);
  const singles = others.map((second) => [second]);
  const plans = others.map((second) => [[second], [first, second]]);
  if (hidesMistakes) plans.push([...singles, ...others.map((second) => [first, second])]);
  for (const plan of plans) {
    const options = distinctOptions(kind, commands, [[], [first], ...plan]);
    // Only the case itself may lead to an impossible option, or too few would be left to guess from.
    if (options.length < OPTION_COUNT || isImpossible(options[2]?.outcome)) continue;
    // If one misconception explains an option, it is named instead of two.
    const simple = distinctOptions(kind, commands, [[], [first], ...singles]);
    return shuffled(prng, options.slice(0, OPTION_COUNT)).map(
      (option) => simple.find(({ outcome }) => deepEqual(outcome, option.outcome)) ?? option,
    );
  }
  return [];
}

/** Always in the same order. */
function raceOptions(commands: readonly StoreCommand[], right: StoreOutcome): readonly ExplainedOption[] {
  if (!deepEqual(predictOutcomes(commands, []).txn, right)) return [];
  const options = distinctOptions('txn', commands, [[], ...MISCONCEPTIONS.txn.map((each) => [each])]);
  return BRANCHES.flatMap((branches) => options.filter(({ outcome }) => deepEqual(outcome, branches)));
}

/** The outcome of each set of misconceptions, unless it is too long or an earlier set has it. */
function distinctOptions(
  kind: StoreExerciseKind,
  commands: readonly StoreCommand[],
  sets: readonly (readonly StoreMisconception[])[],
): readonly ExplainedOption[] {
  const options: ExplainedOption[] = [];
  for (const misconceptions of sets) {
    const outcome = predictOutcomes(commands, misconceptions)[kind];
    if (outcome === undefined || itemCountOf(outcome) > MAX_ITEMS) continue;
    if (!options.some((option) => deepEqual(option.outcome, outcome))) options.push({ outcome, misconceptions });
  }
  return options;
}

function isRightLargest(options: readonly ExplainedOption[]): boolean {
  const most = Math.max(...options.map(({ outcome }) => magnitudeOf(outcome)));
  return options.every(({ outcome, misconceptions }) => misconceptions.length === 0 || magnitudeOf(outcome) < most);
}

/** The number of items, or the sum of the metadata if that is possible. */
function magnitudeOf(outcome: StoreOutcome): number {
  if (outcome.type !== 'metadata') return itemCountOf(outcome);
  return isImpossible(outcome) ? 0 : outcome.version + outcome.createRevision + outcome.modRevision;
}

/** Whether no key can have this metadata, so that a student can discard it without reading the commands. */
function isImpossible(outcome: StoreOutcome | undefined): boolean {
  if (outcome?.type !== 'metadata') return false;
  const { version, createRevision, modRevision } = outcome;
  const span = modRevision - createRevision;
  return span === 0 ? version !== 1 : version < 2 || version > span + 1;
}

function itemCountOf(outcome: StoreOutcome): number {
  return 'items' in outcome ? outcome.items.length : 0;
}
