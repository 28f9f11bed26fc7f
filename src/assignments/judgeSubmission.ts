/**
 * Grades a submission. Challenges are replayed from the assignment's own start, and exercises are generated again. Answers can only
 * be taken as reported.
 */
import type { Challenge } from '../lessons/challenges/challenge.ts';
import { replayChallenge } from '../lessons/challenges/judgeChallenge.ts';
import { type ChallengeVerdict, isPassed } from '../lessons/challenges/verdict.ts';
import { type Exercise, type ExerciseId, generateExercise } from '../practice/index.ts';
import { exercisesOf, journalOf } from './items.ts';
import type { Assignment, Submission, SubmittedAttempt } from './model.ts';

/** One for each item: the verdict of a challenge with an attempt, the solutions of exercises, or else undefined. */
export type Verdicts = readonly (ChallengeVerdict | Solutions | undefined)[];

export interface Solutions {
  readonly solutions: readonly Solution[];
}

export interface Solution extends ExerciseId {
  readonly optionCount: number;
  readonly answer: Exercise['answer'];
}

export interface GradingTask {
  readonly assignment: Assignment;
  readonly submission: Submission;
}

export interface AttemptTask {
  readonly challenge: Challenge;
  readonly attempt: SubmittedAttempt;
}

export interface ExercisesTask {
  readonly exercises: readonly ExerciseId[];
}

export type ItemTask = AttemptTask | ExercisesTask;

/** Pure, and the only expensive part of grading. By default it has no limit of real time. */
export function judgeSubmission(task: GradingTask, replay = judgeAttempt): Verdicts {
  return itemTasksOf(task).map((each) => each && ('exercises' in each ? solveExercises(each) : replay(each)));
}

function judgeAttempt(task: AttemptTask): ChallengeVerdict {
  const replay = replayAttempt(task);
  let step = replay.next();
  while (step.done !== true) step = replay.next();
  return step.value;
}

/** It needs no limit of real time: a student chooses only the seeds. */
export function solveExercises({ exercises }: ExercisesTask): Solutions {
  const solutions = exercises.map(({ kind, seed }) => {
    const { options, answer } = generateExercise(kind, seed);
    return { kind, seed, optionCount: options.length, answer };
  });
  return { solutions };
}

/** In the order of {@link Verdicts}. */
export function itemTasksOf({ assignment, submission }: GradingTask): readonly (ItemTask | undefined)[] {
  return assignment.items.map((item, i) => {
    if (item.type === 'practice') return { exercises: exercisesOf(submission.assignment, i, item, submission.name) };
    const attempt = submission.items[i]?.attempt;
    return item.type === 'challenge' && attempt !== undefined ? { challenge: item.challenge, attempt } : undefined;
  });
}

/**
 * The limit on rows does not bound the work for one row, such as hashing megabytes of values or a password. So a replay also has a
 * limit of real time, which grows with its rows: many times what they usually take, so that a slow machine does not reach it.
 */
const BASE_TIME_MS = 10_000;
const TIME_PER_ROW_MS = 0.25;

/**
 * Replays an attempt in slices. Before each, it yields the real time in ms that the replay as a whole may have taken by the slice's
 * end. The caller keeps the time, and interrupts a slice that takes longer: the verdict is then {@link tooSlowVerdict}.
 *
 * A submission does not say which release it was made with. So an attempt that forces a new cluster also passes if it does with
 * the members of earlier releases (`Scenario.dialsEveryPeer`).
 */
export function* replayAttempt({ challenge, attempt }: AttemptTask): Generator<number, ChallengeVerdict> {
  const journal = journalOf(challenge, attempt);
  const { verdict, limitMs } = yield* withTimeLimits(replayChallenge(challenge, journal, attempt.end), 0);
  if (isPassed(verdict) || !journal.some(({ action }) => action.type === 'forceNewCluster')) return verdict;
  const run = { ...challenge.run, scenario: { ...challenge.run.scenario, dialsEveryPeer: true } };
  const earlier = yield* withTimeLimits(replayChallenge({ ...challenge, run }, journal, attempt.end), limitMs);
  return isPassed(earlier.verdict) ? earlier.verdict : verdict;
}

/** @param grantedMs the last limit of the attempt's previous replay */
function* withTimeLimits(
  replay: Generator<number, ChallengeVerdict>,
  grantedMs: number,
): Generator<number, { readonly verdict: ChallengeVerdict; readonly limitMs: number }> {
  for (let rows = 0; ;) {
    const limitMs = grantedMs + BASE_TIME_MS + rows * TIME_PER_ROW_MS;
    yield limitMs;
    const step = replay.next();
    if (step.done === true) return { verdict: step.value, limitMs };
    rows = step.value;
  }
}

export function tooSlowVerdict({ challenge: { run, limit }, attempt }: AttemptTask): ChallengeVerdict {
  return { outcome: 'tooSlow', at: Math.min(attempt.end, run.end + limit) };
}
